#!/bin/sh
# SPDX-License-Identifier: MIT
#
# unprinted_test.sh: the store wins over the log. A stale change is judged although no printed line reports it.
# Slow: it plays PostgreSQL and Redis.
# shellcheck disable=SC2016 # backticks are part of the messages
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"
use_examples
cp "$tree"/scenarios/tests/real/unprinted/* .
export COLUMNS=900

plays() { # NAME STATUS TEXT LINE...
    what=$1 status=$2 text=$3
    shift 3
    printf '%s\n' 'fencepost 2' "$@" >p.fence
    check "$what" "$status" run --real p.fence
    cat err >>out
    says "$text"
}

# --- shared files --------------------------------------------------------------------------------------------------

write='line "wrote" means write by "data"' claim='line "mine" means claim by "lock"'
b='node b runs "sleep 3; echo >>lock; echo mine 2; echo >>data; echo wrote 2"'
silent() { # NAME STATUS TEXT STEPS-OF-A LINE...
    what=$1 status=$2 text=$3 steps=$4
    shift 4
    plays "$what" "$status" "$text" "$write" "$claim" "$b" "node a runs \"echo >>lock; echo mine 1; $steps\"" "$@"
}
silent 'a late write without a line is stale' 1 'a printed no line for its write, so the token is that of "mine 1"' \
    'sleep 5; echo >>data'
check 'explain marks that write' 0 explain --real p.fence
says 'a writes data   <-'
silent 'one in time is not' 0 'no harm' 'echo >>data; sleep 5'
silent 'nor a late change that `by` does not name' 0 'no harm' 'sleep 5; echo >>log'
silent 'a newer claim gives it a newer token' 0 'no harm' 'sleep 5; echo >>lock; echo mine 3; echo >>data'
silent 'also if that is printed after the write' 0 'no harm' 'sleep 5; echo >>lock; echo >>data; echo mine 3'
silent 'a claim that is never printed leaves the token open' 4 'no line reports its later change "data"' \
    'sleep 5; echo >>lock; echo >>data'
says_not 'ignore change'
silent 'a newer write without a line makes a printed one stale' 1 'a wrote with token 1, after b had written with token 2' \
    'sleep 5; echo >>data; echo wrote 1' 'before b prints "wrote": crash b'
plays 'without a declared claim, an old owner is undecided' 4 'Declare the line with which a node gets its token' \
    "$write" 'node a runs "echo got 1; sleep 5; echo >>data"' 'at 1500ms: pause a for 1s' \
    'node b runs "sleep 3; echo got 2; echo >>data; echo wrote 2"'

refused='line "fenced" means refused by "data"'
silent 'a change after a refusal is a question' 4 'add `ignore change "log"`' 'sleep 5; echo fenced 1; echo >>log' "$refused"
silent 'the offered text is never empty' 4 'add `ignore change "1.log"`' 'sleep 5; echo fenced 1; echo >>1.log' "$refused"
silent 'a refused write that has happened is stale' 1 'but the store shows a change' \
    'sleep 5; echo >>data; echo fenced 1' "$refused"
says_not 'ignore change'
silent 'the next claim is none' 0 'no harm' 'sleep 5; echo fenced 1; echo >>lock; echo mine 3; echo >>log' "$refused"

keys() { # NAME STATUS TEXT STEPS-OF-A
    plays "$1" "$2" "$3" "$write per key" "$claim per key" "node a runs \"$4; sleep 5; echo >>data\"" \
        'node b runs "sleep 3; echo >>lock; echo mine 2 x; echo >>data; echo wrote 2 x"'
}
keys 'it has the key of its claim' 1 'a wrote with token 1 (x)' 'echo >>lock; echo mine 1 x'
keys 'so another key is no harm' 0 'no harm' 'echo >>lock; echo mine 1 y'
keys 'of two open keys, it may have either' 4 'may be out of order' 'echo >>lock; echo mine 1 x; echo >>lock; echo mine 1 y'
keys 'but not one whose write was reported' 0 'no harm' \
    'echo >>lock; echo mine 1 x; echo >>data; echo wrote 1 x; echo >>lock; echo mine 1 y'

any_key() { # NAME STATUS TEXT STEPS-OF-A
    plays "$1" "$2" "$3" "$write per key" "$claim" "node a runs \"echo >>lock; echo mine 1; $4\"" \
        'node b runs "sleep 3; echo >>lock; echo mine 2; echo >>data; echo wrote 2 x"'
}
any_key 'after a claim without a key, it may have any' 4 'may be out of order' 'sleep 5; echo >>data'
any_key 'which does not matter if it is in time' 0 'no harm' 'echo >>data; sleep 5'

plays 'an empty text' 2 'p.fence:2:15: error: this text is empty' 'ignore change ""' "$write" "$b"
plays 'a text of spaces' 2 'this text is empty' 'ignore change " "' "$write" "$b"
plays 'a missing text' 2 'p.fence:2:15: error: expected a part of the statement in quotes' 'ignore change log' "$write" "$b"
plays 'a misspelt word' 2 "did you mean 'change'" 'ignore chnage "log"' "$write" "$b"

# --- Redis ---------------------------------------------------------------------------------------------------------

name=Redis
if has_packages_for deposit; then
    set -- 'server db runs redis' 'node n1 n2 runs "/usr/bin/python3 locked.py"' 'line "got token" means claim by "INCR"' \
        'line "wrote with token" means write by "SET state"'
    plays 'a lock that raises hides no stale write' 1 'n1 wrote with token 1, after n2 had written with token 2' "$@" \
        'before n1 sends "SET state": pause n1 for 30s'
    plays 'a short pause is no harm' 0 'no harm' "$@" 'before n1 sends "SET state": pause n1 for 1s'

    late() { # NAME STATUS TEXT COMMAND: a sends it after b has, and prints no line for it
        plays "$1" "$2" "$3" 'server db runs redis' 'line "mine" means claim' "line \"wrote\" means write by \"${4%% *}\"" \
            "node a runs \"echo mine 1; sleep 5; redis-cli -h db $4\"" \
            "node b runs \"sleep 3; echo mine 2; redis-cli -h db $4; echo wrote 2\""
    }
    for command in 'hset h field 1' 'zadd z 1 member' 'getset x 1'; do
        late "$command writes, although it adds nothing" 1 'a printed no line for its write' "$command"
    done
    late 'a script without a line may have written' 4 'declare the line with `means refused`' "eval 'return 1' 0"

    scripted() { # NAME STATUS TEXT ARGUMENT ENDING FAULT
        plays "$1" "$2" "$3" 'server db runs redis' "node n1 n2 runs \"/usr/bin/python3 scripted.py $4\"" \
            'line "got token" means claim by last change' "line \"wrote with token\" means write $5" \
            'line "refused with token" means refused' "$6"
    }
    pause='after n1 prints "got token": pause n1 for 30s'
    scripted 'a script that checks first has refused' 0 'no harm' check-first '' "$pause"
    scripted 'one that writes first has not' 1 'the store shows a change' write-first '' "$pause"
    scripted 'one that has another write first may not have' 4 'its script may write and still refuse' count-first \
        '' "$pause"
    sed -n 's/.*add `\(ignore change .*\)`.*/\1/p' out >>p.fence
    check 'the offered line answers that' 0 run --real p.fence
    scripted 'so may one that writes where it refuses' 4 'may write and still refuse' write-in-refusal '' "$pause"
    scripted 'or behind the end of its check' 4 'may write and still refuse' write-behind-check '' "$pause"
    scripted 'or between two checks' 4 'may write and still refuse' write-between-checks '' "$pause"
    scripted 'one condition for all writes is believed' 0 'no harm' answer-is-condition '' "$pause"
    scripted 'and so are two branches that write and succeed' 0 'no harm' two-successes '' "$pause"
    plays 'a renewal beside an event loop is not the write' 1 'n1 wrote with token 1' 'server db runs redis' \
        'node n1 n2 runs "/usr/bin/python3 renewing.py"' 'line "got token" means claim by last change' \
        'line "wrote with token" means write' 'before n1 sends "SET state": pause n1 for 30s'
    pause='after n1 sends "FCALL write": pause n1 for 30s'
    scripted 'a function that only reads is not the write' 0 'no harm' function 'by last change' "$pause"
    scripted 'unless it may call a helper' 4 'was not judged' helper 'by last change' "$pause"
fi

# --- PostgreSQL ----------------------------------------------------------------------------------------------------

name=PostgreSQL
if has_packages_for job_queue; then
    fields='token field "token" per key field "job"'
    paying() { # NAME STATUS TEXT ARGUMENT TEXT-OF-A-REFUSAL LINE...
        what=$1 status=$2 text=$3 worker="/usr/bin/python3 paying.py $4" refusal=$5
        shift 5
        plays "$what" "$status" "$text" 'server db runs postgres with "paying.sql"' "node w1 runs \"$worker\"" \
            "node w2 runs \"sleep 1; $worker\"" "line \"claimed\" means claim $fields by \"token + 1\"" \
            "line \"completed\" means write $fields by \"SET done\"" \
            "line \"$refusal\" means refused $fields by \"SET done\"" 'require rule no-zombie-write' \
            'after w1 prints "claimed": pause w1 for 30s' "$@"
    }
    audit='ignore change "INSERT INTO audit"'
    paying 'a misspelt refusal hides no payment' 4 'no line reports its later change "INSERT INTO payments' pays fecned
    paying 'a payment in a transaction of its own is a question' 4 'add `ignore change "INSERT INTO payments VALUES"`' \
        pays-apart fenced
    paying 'an audit row is named' 1 'the store shows a change: w1 -> db: INSERT INTO audit' audits fenced
    paying 'and can be accepted' 0 'no harm' audits fenced "$audit"
    paying 'which accepts no payment beside it' 1 'INSERT INTO payments' pays-and-audits fenced "$audit"
fi
conclude
