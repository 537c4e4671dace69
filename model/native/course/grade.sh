#!/bin/sh
# SPDX-License-Identifier: MIT
#
# grade.sh STAGE SCHEDULES LONG_SCHEDULES LONG_OPTIONS SCENARIO...: grades ./my-sim on one stage, for `make grade`.
#
# FAILED names the stages that have failed so far, so that one bug is described once.
# It plays the stage without added faults, then its `test` lines, then two searches. The simulator must report each
# result. Its exit status is not enough, because the server's code can end the process too.
# shellcheck disable=SC2086 # $long is a list of options
stage=$1 schedules=$2 long_schedules=$3 long=$4
shift 4
found=found/$stage
export COLUMNS=74

sim() { ./my-sim "$@" --case "$stage" </dev/null; }
indent() { awk '{ print "      " $0 }' "$@"; }

# The faults of each `test` of this stage, on one line.
fixed_runs() {
    awk -v stage="$stage" '
        { sub(/(^|[ \t])#([^0-9].*)?$/, "") }
        !NF { next }
        /^[^ \t]/ { if (faults) print faults; faults = "" }
        match($0, /^[ \t]*\[[^]]*\]/) {
            cases = substr($0, 1, RLENGTH)
            $0 = substr($0, RLENGTH + 1)
            gsub(/[][,\t]/, " ", cases)
            if (!index(cases, " " stage " ")) next
        }
        $1 == "test" { sub(/^ *test +/, ""); faults = $0; next }
        faults { $1 = $1; faults = faults "; " $0 }
        END { if (faults) print faults }' "$scenario"
}

# Names a kind of request that never succeeds without faults, and shows one. It fails if there is no such kind.
tell_unserved() {
    sim trace "$scenario" --json --only none 2>/dev/null | awk '
        function field(name,    text) {
            if (!match($0, "\"" name "\":[^,}]*")) return ""
            text = substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3)
            gsub(/"/, "", text)
            return text
        }
        function detail(words, name) { return field(name) == "" ? "" : words field(name) }
        function event(words) { return sprintf("\n  %.3fs  %s %s", field("at_ns") / 1e9, field("node"), words) }
        field("verb") != "sends" || (id = field("message.id")) == "" { next }
        { message = field("value") }
        message ~ /^(acquire|fence|read|write|renew)$/ && !(id in kind) {
            kind[id] = message
            request[id] = event("sends \"" message "\"" detail(" for ", "message.key") detail(" with token ", "message.token"))
            if (!(message in example)) { example[message] = request[id]; kinds[++n] = message }
        }
        message == "answer" { served[kind[id]] = 1 }
        message == "refusal" {
            k = kind[id]; why = detail(" with ", "message.error")
            if (!(k in error)) { error[k] = why; example[k] = request[id] event("refuses it" why) }
            if (error[k] != why) error[k] = ""
        }
        END {
            for (i = 1; i <= n; i++) {
                if ((k = kinds[i]) in served) continue
                print "Your server " (k in error ? "refused every " k error[k] : "answered no " k) ", even without a fault." example[k]
                exit 0
            }
            exit 1
        }'
}

what_it_did() { # RULE
    case $1 in
    assertion) echo 'crashed, hung, or made a call that is not allowed' ;;
    single-grant) echo "granted the lock while another client's lease was running" ;;
    token-order) echo 'granted a token that was not higher than all before it' ;;
    no-stale-write) echo 'accepted a write with an old token' ;;
    no-lost-update) echo 'let a client overwrite a write that it had not read' ;;
    no-lost-ack) echo 'lost a write, repeated one, or gave it a wrong version' ;;
    linearizable) echo 'gave answers that fit no order of the reads and writes' ;;
    one-leader-per-term) echo 'elected two leaders in one term' ;;
    leases-end | renewals-work) echo 'went too long without renewing any lease' ;;
    work-gets-done) echo 'let no worker finish a round in time' ;;
    reads-work) echo 'did not give the reader its keys in time' ;;
    *) echo "broke the rule $1" ;;
    esac
}

# words_of STAGE: what the simulator said, without the name of the stage.
words_of() { cat "found/$1.err" "found/$1.txt" | tr -s '\n ' ' ' | sed "s/ase $1//g; s|found/$1||g"; }

# Prints the stage of $FAILED that has failed with the same words. It fails if there is none.
same_failure() {
    for other in ${FAILED-}; do
        [ -n "$(words_of "$stage")" ] && [ "$(words_of "$stage")" = "$(words_of "$other")" ] && echo "$other" && return
    done
    return 1
}

# fail STATUS: says what the server did, then what the simulator said, and ends the stage.
fail() {
    rule=$(cat "$found.err" "$found.txt" | tr -s '\n ' ' ' | grep -o ' violates [A-Za-z0-9_-]*' | sed 's/.* //; q')
    echo "FAIL  $stage"
    {
        if other=$(same_failure); then echo "It fails in the same way as the stage $other." && exit; fi
        [ "$rule" = assertion ] || ! tell_unserved || exit
        if [ -n "$rule" ]; then
            echo "Your server $(what_it_did "$rule")."
        elif grep -q '^Nothing found' "$found.txt"; then
            echo 'Your server broke no rule, but the search could not judge it in full.'
        elif [ "$1" -eq 0 ] || { [ ! -s "$found.txt" ] && [ ! -s "$found.err" ]; }; then
            echo 'Your server ended the simulator early, so nothing was judged.'
        elif [ "$1" -eq 1 ]; then
            echo 'Your server did not do what this stage expects.'
        else
            echo 'Your server could not be judged, for the reason below.'
        fi
        cat "$found.err" "$found.txt"
    } | indent
    exit 1
}

# Writes a failed run as a finding. `shrink` has no --only, so it gets the text with these faults in place of its own.
save_finding() { # [FAULTS]
    {
        if [ -n "$1" ]; then sed -E '/expect/!s/^(\[.*\] *)?(at|before|after) [^"]*:.*//' "$scenario"; else cat "$scenario"; fi
        printf '\n%s\n' "$1" | tr ';' '\n' | sed "/./s/^ */[$stage] /"
    } | ./my-sim shrink - --case "$stage" $long -o "$found.fence" >"$found.txt" 2>"$found.err" && [ -f "$found.fence" ]
}

play() { # [FAULTS]
    sim run "$scenario" $long ${1:+--only "$1"} --json >"$found.txt" 2>/dev/null
    status=$?
    if [ $status -ne 1 ] && grep -q '"verdict":"holds","as_expected":true' "$found.txt"; then
        # A correct server may give the lock to the other worker, so that a fault never gets its moment.
        [ $status -eq 0 ] || echo "This fixed run was not played or judged in full: ${1:-no added fault}" >>"$found.err"
        return
    fi
    save_finding "$1" || sim run "$scenario" $long ${1:+--only "$1"} >"$found.txt" 2>"$found.err"
    fail $status
}

search() { # SCHEDULES OPTION...
    count=$1
    set -- fuzz "$scenario" --seed 1 -n "$@"
    sim "$@" --json >"$found.txt" 2>>"$found.err" &&
        grep -q "\"end\":\"nothing found\".*\"schedules\":$count," "$found.txt" && return
    sim "$@" -o "$found.fence" >"$found.txt" 2>"$found.err" # again, for the words
    fail $?
}

: >"$found.err"
for scenario; do
    play
    fixed_runs | while IFS= read -r faults; do play "$faults"; done || exit
    search "$schedules"
    search "$long_schedules" $long
done
echo "pass  $stage"
indent "$found.err"
