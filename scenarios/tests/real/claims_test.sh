#!/bin/sh
# SPDX-License-Identifier: MIT
#
# claims_test.sh: a declared claim replaces the guess, a zombie's write is harm on request, and the store wins over a
# declared refusal.
# Slow: it plays PostgreSQL and Redis.
# shellcheck disable=SC2016 # backticks are part of the messages
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"
use_examples
cp "$tree"/scenarios/tests/real/claims/* .
export COLUMNS=900
echo 'fencepost 2' >empty.real

adds() { # FILE NAME STATUS TEXT LINE...: plays the file with these further lines
    file=$1 what=$2 status=$3 text=$4
    shift 4
    { cat "$file.real" && printf '%s\n' "$@"; } >p.fence
    check "$what" "$status" run --real p.fence
    cat err >>out
    says "$text"
}
plays() { adds empty "$@"; }
write='line "wrote" means write' claim='line "mine" means claim' refused='line "fenced" means refused'
zombie='require rule no-zombie-write' fields='token field "token" per key field "job"'
stale='a wrote with token 1, after b had written with token 2'

# --- claims ----------------------------------------------------------------------------------------------------------

a='node a runs "echo >>lock; echo mine 1; sleep 5; echo >>data; echo wrote 1"'
b='node b runs "sleep 3; echo >>lock; echo mine 2; echo >>data; echo wrote 2"'
plays 'without its line, the claim may be the write' 4 'declare that with `means claim`' "$write" "$a" "$b"
plays 'a declared claim is not the write' 1 "$stale" "$write" "$claim" "$a" "$b"
says_not 'assumes'
guessed='node a runs "echo >>lock; echo got 1; sleep 5; echo >>data; echo wrote 1"'
plays 'a violation names the guess that it rests on' 1 'when it printed "got 1"' "$write" "$guessed" "$b"
plays 'a declared claim switches the guess off' 4 'which was the write' "$write" "$claim" "$guessed" "$b"
plays 'a run that holds names the guess too' 0 'Note: the answer assumes that b' "$write" \
    'node a runs "sleep 1; echo >>data; echo wrote 1"' \
    'node b runs "echo >>lock; sleep 3; echo got 2; echo >>data; echo wrote 2"'
plays 'a guess that changes nothing is not named' 0 'no harm' "$write" "$guessed"
says_not 'Note'
plays 'a misspelt claim' 2 'no node printed "mien"' "$write" 'line "mien" means claim' "$a"
plays 'a claim without its token' 2 'line 3 needs a token' "$write" "$claim" 'node a runs "echo mine; echo wrote 1"'

# --- zombies ---------------------------------------------------------------------------------------------------------

b='node b runs "sleep 3; echo >>lock; echo mine 2; sleep 5; echo >>data; echo wrote 2"'
late='a wrote with token 1, after b had claimed token 2'
plays 'a lease may accept an old token before the first write of its new holder' 0 "Note: $late" "$write" "$claim" \
    "$a" "$b"
plays 'a file can say that it accepts this' 0 'no harm' "$write" "$claim" "$a" "$b" 'ignore rule no-zombie-write'
says_not 'Note'
zombies() { plays "$@" "$write" "$claim" "$zombie"; }
zombies 'or that it is harm' 1 "violates no-zombie-write: $late" "$a" "$b"
check 'explain marks the claim' 0 explain --real p.fence
says 'b writes lock   <- the newer claim'
zombies 'a late print of the claim hides nothing' 1 "$late" "$a" "$b" 'before b prints "mine": pause b for 9s'
zombies 'a claim without a print gets a note' 0 'b writes lock' "$a" "$b" 'before b prints "mine": crash b' \
    'node c runs "sleep 20; echo >>lock; echo mine 3; echo >>data; echo wrote 3"'
zombies 'a write without a print is no pass' 4 'no line reports its later change "data"' "$a" "$b" 'before a prints "wrote": crash a'
early='node a runs "echo >>lock; echo mine 1; sleep 1; echo >>data; echo wrote 1"'
zombies 'a late print of the write is no harm' 0 'no harm' "$early" "$b" 'before a prints "wrote": pause a for 9s'
zombies 'a claim with two possible times' 4 'which was the claim' "$early" \
    'node b runs "echo >>log; sleep 3; echo >>lock; echo mine 2"'
zombies 'a claim that was not seen came before its line' 1 "$late" "$a" 'node b runs "sleep 3; echo mine 2"'
zombies 'but perhaps long before' 4 'the time of the claim is unknown' "$early" 'node b runs "sleep 3; echo mine 2"'
zombies 'a short pause is no harm' 0 'no harm' "$early" "$b" 'may pause a up to 500ms'
check 'a search lists both rules' 0 check --real p.fence
says 'no write commits after a newer claim'
keys() { # NAME STATUS TEXT KEY-OF-A'S-CLAIM KEY-OF-B'S-CLAIM
    plays "$1" "$2" "$3" "$write per key" "$claim per key" "$zombie" \
        "node a runs \"echo >>lock; echo mine 1 $4; sleep 5; echo >>data; echo wrote 1 x\"" \
        "node b runs \"sleep 3; echo >>lock; echo mine 2 $5\""
}
keys 'a claim of the same key' 1 'token 1 (x), after b had claimed' x x
keys 'a claim of another key' 0 'no harm' x y
keys 'claims that spell the key differently' 4 'Print the key alike' 'job x' 'job x'

# --- refusals --------------------------------------------------------------------------------------------------------

b='node b runs "sleep 3; echo >>lock; echo mine 2; echo >>data; echo wrote 2"'
refusal() { # NAME STATUS TEXT STEPS-OF-A ENDING
    plays "$1" "$2" "$3" "$write" "$claim" "$refused $5" "$b" "node a runs \"echo >>lock; echo mine 1; $4\""
}
refusal 'a refusal without a change' 0 'no harm' 'sleep 5; echo fenced 1' ''
refusal 'a refusal after changes in time' 0 'no harm' 'echo >>data; sleep 5; echo fenced 1' ''
refusal 'a refused write that has changed a file' 1 "$stale. a printed \"fenced 1\", but the store shows a change" \
    'sleep 5; echo >>data; echo fenced 1' ''
refusal 'a change that may be the refused write' 4 'name that one with `by "TEXT"`' \
    'echo >>data; sleep 5; echo >>log; echo fenced 1' ''
refusal 'a later change is a question' 4 'add `ignore change "log"`' 'echo >>data; sleep 5; echo >>log; echo fenced 1' 'by "data"'
echo 'ignore change "log"' >>p.fence
check 'which that line answers' 0 run --real p.fence
refusal 'a misspelt `by` hides no change' 4 'may be out of order' 'sleep 5; echo >>data; echo fenced 1' 'by "dta"'

# --- mistakes in the file --------------------------------------------------------------------------------------------

plays 'a misspelt meaning' 2 "did you mean 'claim'" 'line "mine" means claims' "$a"
plays 'a claim without writes' 2 'p.fence:2:6: error: no line reports the writes' "$claim" "$a"
plays 'the rule without claims' 2 'p.fence:2:14: error: this rule compares writes with claims' "$zombie" "$write" "$a"
plays 'the rule both required and ignored' 2 'p.fence:2:14: error: the file also ignores this rule' "$zombie" "$write" \
    "$claim" 'ignore rule no-zombie-write' "$a"
plays 'a misspelt rule' 2 "did you mean 'no-zombie-write'" 'require rule no-zombie-writes' "$write" "$a"
plays 'a refusal without the key' 2 'p.fence:3:6: error: expected the same `per key` as in line 2' "$write per key" \
    "$refused" "$a"
plays 'a claim without the key' 2 'expected the same `per key`' "$write per key" "$claim" "$zombie" "$a"

check 'new asks for the rule in a job queue' 0 new real -- python3 state_guard.py
says "line \"claimed\" means claim $fields"
says "$zombie"
check 'but not for a lease' 0 new real -- python3 lua_leader.py
says 'line "got token" means claim'
says_not "$zombie"

# --- Redis -----------------------------------------------------------------------------------------------------------

name=Redis
if has_packages_for deposit; then
    adds snake_case_claim 'a claim in snake_case' 1 'w1 wrote with token 1, after w2' \
        'line "job_claimed" means claim token field "token"'
    adds acquired_word 'a later line with the token is not taken for the claim' 4 'which was the write'
    adds acquired_word 'nor beside a declared claim' 4 'which was the write' \
        'line "job started" means claim token field "token"'
    adds lua_fence 'a script is not said to have committed' 4 'it is unknown whether it changed data'
    says_not 'committed'
    adds lua_fence 'a refusal settles a script' 0 'no harm' 'line "refused with token" means refused'
    says_not 'Note'
    adds lua_fence 'a fenced leader has no zombie' 0 'no harm' 'line "refused with token" means refused' \
        'line "got token" means claim by last change' "$zombie"

    redis() { # NAME STATUS TEXT STEPS-OF-A LINE...: b writes with the same script after 3s
        what=$1 status=$2 text=$3 steps=$4
        shift 4
        plays "$what" "$status" "$text" "$write" 'server db runs redis' "$@" \
            'env S "return redis.call([[SET]], [[x]], 1)"' "node a runs \"$steps; echo fenced 1; sleep 12\"" \
            'node b runs "sleep 3; redis-cli -h db eval \"$S\" 0; echo wrote 2"'
    }
    script='redis-cli -h db eval \"$S\" 0' delay='before a sends "eval": delay a -> db by 9s'
    redis 'a refusal does not settle a SET' 1 "$stale" 'sleep 5; redis-cli -h db set x 0' "$refused"
    redis 'nor a change in the transaction of its script' 1 "$stale" \
        'sleep 5; (echo multi; echo eval 1 0; echo set x 0; echo exec) | redis-cli -h db' "$refused by \"eval\""
    redis 'nor a script that has no answer yet' 4 'a delayed request of a' "timeout 2 $script" "$refused" "$delay"
    redis 'nor the first of two tries' 4 'a delayed request of a' "timeout 2 $script; $script" "$refused" "$delay"
fi

# --- PostgreSQL ------------------------------------------------------------------------------------------------------

name=PostgreSQL
if has_packages_for job_queue; then
    claim="line \"claimed\" means claim $fields" refused="$refused $fields"
    adds old_owner 'the old owner completes a job' 1 'w1 wrote with token 1 (job=1), after w2 had claimed token 2' \
        "$claim" "$refused" "$zombie"
    adds commit_after_fence 'without claims, a transaction without a line gets a note' 0 'UPDATE invoices SET token = 1'
    adds commit_after_fence 'a refused statement whose transaction commits a change' 1 'but the store shows a change' \
        "$claim" "$refused by \"SET done\""
    sed -i 's/return sql(\(.*\)\.rowcount$/& or db.rollback()/' unlogged_write.py
    adds commit_after_fence 'and one whose transaction is rolled back' 0 'no harm' "$claim" "$refused" "$zombie"
    says_not 'Note'
fi
conclude
