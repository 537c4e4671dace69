#!/bin/sh
# SPDX-License-Identifier: MIT
#
# evidence_test.sh: a run of real programs is judged on all that happened, and its answer tells what was left out.
# Slow: it plays Redis, Sentinel and PostgreSQL.
#
# The files are in evidence/. A twin is such a file with one change, and shows that the check beside it can fail.
# shellcheck disable=SC2016 # the nodes expand their own commands
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"
use_examples
cp "$tree"/scenarios/tests/real/evidence/* .

name='the clients'
if ! has_packages_for counter || ! has_packages_for job_queue; then
    conclude
    exit
fi

twin() { sed_lines "$2" "$1.real" >twin.real; } # FILE SCRIPT
plays() {                                       # NAME STATUS TEXT LINE...
    what=$1 status=$2 text=$3
    shift 3
    printf '%s\n' 'fencepost 2' "$@" >p.real
    check "$what" "$status" run --real p.real
    says "$text"
}
stale='violates no-stale-write'

# --- a run that would end inside a fault -------------------------------------------------------------------------------

check 'a run plays on past a fault that is at work at its end' 1 run --real pasted-finding-passes.real
says "$stale"
twin pasted-finding-passes 's/for 11s/for 1h/'
check 'a fault that outlasts the extra time is undecided' 4 run --real twin.real
says 'the run ended before this fault did'
twin pasted-finding-passes 's/ for 11s//'
check 'a fault without an end is named' 0 run --real twin.real
says 'the run ended during this fault, so nothing after it was tested: before w1 sends "set result": pause w1'
check 'also in JSON' 0 run --real twin.real --json
says 'which ended during a fault'
twin pasted-finding-passes 's/for 11s/for 1s/'
check 'a fault that is over changes neither the end nor the answer' 0 run --real twin.real
says 'ended at 10.000s'
says_not 'during this fault'

# The harm comes 3s after the pause, so this pause is over at `until`, and only a later `until` shows the harm.
printf '%s\n' 'fencepost 2' 'line "on" means holding' 'line "off" means not holding' 'may pause a up to 3s' 'until 7s' \
    'node a runs "echo on; sleep 5; echo off; sleep 99"' 'node b runs "sleep 7; echo on; sleep 99"' >late.real
check 'a finding shows the end that it needs' 1 check --real late.real -j 1
sed -n '2,3s/^  //p' out >finding
holds finding 'until '
cat late.real finding >pasted.real
check 'it fails when it is pasted' 1 run --real pasted.real
grep -v '^until' finding | cat late.real - >pasted.real
check 'which it would not without that line' 0 run --real pasted.real

# --- printed lines -----------------------------------------------------------------------------------------------------

check 'a message behind a large field is read' 1 run --real long-line-hides-stale-write.real
says "$stale"
twin long-line-hides-stale-write 's/"5000"/"2000000"/'
check 'a line that is too long to read is undecided' 4 run --real twin.real
says 'w1 printed a line of more than 1 MB'
long='$(printf %05000d 0)'
plays 'long keys that differ at their ends are two effects' 0 'no harm' 'line "sent" means effect' \
    "node a runs \"echo sent ${long}1; echo sent ${long}2\""
plays 'equal ones are one' 1 'violates effect-once' 'line "sent" means effect' \
    "node a runs \"echo sent ${long}1; echo sent ${long}1\""
plays 'a key of a write that does not fit is an error' 2 'a key of at most 4095 bytes' \
    'line "wrote" means write per key field "job"' "node a runs \"echo >>data; echo wrote 1 job=$long\""

check 'an error says that an indented line is ignored' 2 run --real leading-space-error-misleads.real
says 'lines that begin with a space or a tab are ignored'
says_not 'no node printed'
twin leading-space-error-misleads 's/ INFO/INFO/'
check 'the same line counts without its space' 0 run --real twin.real
plays 'so does the note on a release' 0 'a printed "off" only in an indented line' 'line "on" means holding' \
    'line "off" means not holding' "node a runs \"echo on; sleep 1; echo ' off'\""
plays 'an indented line among judged ones gets a note' 0 'was not judged, because it is indented:  INFO sent 1' \
    'line "sent" means effect' "node a runs \"echo 'ERROR sent 1'; echo ' INFO sent 1'\""

check 'a text that only a fault brings out is not misspelt' 1 check --real spelling-note-is-false.real -j 1
says_not 'check its spelling'
sed 's/line "off"/line "of course"/' late.real >twin.real
check 'a text that no run prints may be' 1 check --real twin.real -j 1
says 'no node printed "of course"; check its spelling'

# --- the requests that handed out a token ------------------------------------------------------------------------------

check 'both claims of one token are shown in full' 0 explain --real explain-cuts-the-claim.real
says "'token', 10) return token 0  => 1   <- handed out the token"
says "'token', 10) return token 0  => 1   <- handed out the same token"
sed '/got token/d; s/r.eval(CLAIM, 0)/r.register_script(CLAIM)()/' expiring_token.py >by_hash.py
twin explain-cuts-the-claim 's/expiring_token/by_hash/'
check 'also without a line for the claim, and with the script behind a hash' 0 explain --real twin.real
says '=> 1   <- handed out the token'
says '=> 1   <- handed out the same token'
says "'EXPIRE', 'token', 10) return token  => "

# --- heartbeats --------------------------------------------------------------------------------------------------------

name='a heartbeat in Ruby is no write'
if ruby -e 'require "redis"' 2>/dev/null; then
    check "$name" 1 run --real ruby-heartbeat-not-recognised.real
    says "$stale"
    twin ruby-heartbeat-not-recognised 's/^before w1 sends "set result"/before w1 prints "completed"/'
    check 'so it does not make a timely write late' 0 run --real twin.real
else
    skip 'a package is missing (make deps)'
fi

# The flusher makes the write in time. The printing thread polls for it, and later counts it.
cat >flusher.py <<'END'
import redis, threading, time
r, flushed = redis.Redis("db"), threading.Event()
def flush():
    time.sleep(1.5); r.set("result", 1); flushed.set(); time.sleep(1.5)
print("got token 1")
threading.Thread(target=flush).start()
while not flushed.wait(1): pass
redis.Redis("db").incr("stats")
print("wrote 1")
END
plays 'a thread that polls for another one has not slept' 4 'which was the write' 'server db runs redis' \
    'line "wrote" means write' 'node a runs "python3 flusher.py"' 'before a sends "INCRBY": pause a for 9s' \
    'node b runs "sleep 3; redis-cli -h db SET result 2; echo wrote 2"'

# --- the times of a schema ---------------------------------------------------------------------------------------------

check 'now() in a schema is before the start' 0 run --real schema-time-is-in-the-future.real
{ echo 'SELECT pg_sleep(20);' && cat jobs.sql; } >slow.sql
twin schema-time-is-in-the-future 's/jobs.sql/slow.sql/; s/until <= now()/extract(epoch from now() - until) between 0 and 5/'
check 'also in a slow one, and only just before' 0 run --real twin.real

# --- requests that change nothing, and late answers --------------------------------------------------------------------

check 'a message after the write is no stale write' 4 run --real last-change-publish.real
for request in 'DEL missing' 'ZPOPMIN missing' 'SORT missing'; do
    twin last-change-publish "s/PUBLISH events done/$request/"
    check "nor is $request" 0 run --real twin.real
done
for request in 'DEL d' 'DECRBY zero 0'; do
    twin last-change-publish "s/PUBLISH events done/$request/"
    check "but $request is" 1 run --real twin.real
    says "$stale"
done

after_update() { # NAME STATUS TEXT SQL
    plays "$1" "$2" "$3" 'server db runs postgres with "jobs.sql"' 'line "wrote" means write by last change' \
        "node a runs \"echo got token 1; psql -c 'UPDATE jobs SET result = 1'; sleep 6; psql -c '$4'; echo wrote 1\"" \
        "node b runs \"sleep 3; psql -c 'UPDATE jobs SET result = 2'; echo wrote 2\""
}
update='UPDATE jobs SET result = 1'
after_update 'these statements change nothing' 0 'no harm' \
    "COPY jobs TO STDOUT; PREPARE p AS $update; SELECT count(*) AS update FROM jobs"
after_update 'a write inside WITH is unknown' 4 'which was the write' \
    "WITH u AS ($update WHERE false RETURNING 1) SELECT count(*) FROM u"
after_update 'so is one that an outer savepoint may have undone' 4 'which was the write' \
    "BEGIN; SAVEPOINT a; $update; SAVEPOINT b; ROLLBACK TO a; COMMIT"
after_update 'one that commits is the last change' 1 "$stale" "BEGIN; SAVEPOINT a; $update; COMMIT"

check 'a write does not wait for a slow reader' 0 run --real redis-slow-reader.real
twin redis-slow-reader "s/\.set('d', 1)/.blpop('none', 5)&/"
check 'but it waits for a command that blocks' 1 run --real twin.real
says 'the output is 1'
says_not 'holds'

check 'a script that was sent with EVAL, and only reads, is no write' 0 run --real sentinel-read-script.real
twin sentinel-read-script "s/'exists'/'incr'/"
check 'one that writes is' 1 run --real twin.real
says 'violates single-primary'
twin sentinel-read-script "s/time.sleep(20); r\./r2 = redis.Redis('cache1'); &sort('x'); r.publish('e', 1); r./
    s/r.eval(s, 0); \(r2 = [^;]*;\)/r.ping(); \1 r2.eval(s, 0);/"
check 'nor are SORT, PUBLISH, or a script that a later connection sent' 0 run --real twin.real
conclude
