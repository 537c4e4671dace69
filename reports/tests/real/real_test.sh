#!/bin/sh
# The commands with --real, and without it. The programs are shell scripts, so it needs no package.
# Slow: it makes several searches.
# shellcheck disable=SC2016 # the nodes expand their own commands
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"

# A lease of 10 seconds in a file. Its holder never looks at the clock again.
cat >lead.sh <<'END'
while [ "$(date +%s)" -lt "$(cat lease 2>/dev/null || echo 0)" ]; do sleep 1; done
echo $(($(date +%s) + 10)) >lease
echo 'leading <b>'
sleep 2
echo 'not leading'
END
cat >lead.fence <<'END'
fencepost 2
scenario "A lease <in> a file"
node w1 runs "sh lead.sh"
node w2 runs "sleep 1; sh lead.sh"
line "leading" means holding
line "not leading" means not holding
END
pause='after w1 prints "leading": pause w1 for 15s'

# --- nothing starts without --real ---------------------------------------------------------------------------------

mkdir -m 777 "$work/marks"
mkdir class
one_node "touch $work/marks/started; echo passed" 'writable "../marks"'
cp w.fence class/student.fence
"$fencepost" new balance -o class/model.fence
for command in run trace explain check fuzz exhaust shrink gates 'report -o pages' 'run --grade' upgrade; do
    # shellcheck disable=SC2086 # a command and its options
    check "$command refuses a file with runs" 2 $command w.fence
    if grep -q 'starts real programs' out err; then good; else bad 'does not say why'; fi
done
check 'a folder skips such a file, also with --real' 0 run --real class
complains 'note: skipped class/student.fence'
check '--dry only reads it' 0 run --dry w.fence
check 'exhaust has no --real' 2 exhaust --real w.fence
name='no program was started'
is_not_there "$work/marks/started"
check 'with --real it starts' 0 run --real w.fence
if [ -e "$work/marks/started" ]; then good; else bad 'it did not'; fi
printf 'fencepost 2\nnode a runs redis\na, runs, redis:\n  wait 1s\n' >model.fence
check 'a model may call a node runs' 0 run model.fence

# --- the commands --------------------------------------------------------------------------------------------------

check 'no fault, no harm' 0 run --real lead.fence
check 'a pause makes two holders' 1 run --real --only "$pause" lead.fence
says 'single-holder: w2 printed "leading <b>" at 11.000s, while w1 had been holding since 1.000s'
check 'a crash ends a hold' 0 run --real --only 'after w1 prints "leading": crash w1' lead.fence
check 'run as JSON' 1 run --real --json --only "$pause" lead.fence
says '"verdict":"harm"'
check 'run as JUnit' 1 run --real --format junit --only "$pause" lead.fence
says 'failures="1"'
says 'leading &lt;b&gt;'
check 'trace as JSON' 0 trace --real --json lead.fence
says '"actor":"w1","verb":"prints","text":"not leading"}'
check 'explain' 0 explain --real --only "$pause" --only 'at 12s: wall w1 jumps 1s' lead.fence
says 'w2 prints: leading <b>   <- the violation'
says "  needed: $pause"
says '  not needed: at 12s'
check 'report' 1 report --real -o pages --only "$pause" lead.fence
holds pages/lead.html '<title>w1 is paused from 1.000s to 16.000s</title>'
holds pages/lead.html '<title>w2 holds from 11.000s to 13.000s</title>'
holds pages/lead.html '<strong>11.000s</strong> w2 prints: leading &lt;b&gt;'
holds_not pages/lead.html '<b>'
holds pages/index.html 'A lease &lt;in&gt; a file'
check 'a fault that never happens' 2 run --real --only 'after w1 prints "leeding": crash w1' lead.fence
says 'w1 printed only these: "leading", "not leading".'

check 'check finds the pause' 1 check --real -o table lead.fence
says 'NOT SAFE: one pause of a worker can make two holders at once.'
says 'before w1 does "create lease": pause w1 for 2s'
says 'TWO HOLDERS 1.100s to 3s'
says 'not tried: no program uses the network'
says 'The finding repeated 3 times in 3.'
holds table/index.html '<a href="worker-pauses.html">'
holds table/index.html 'is true of one node at a time'
cp out first
again=$(sed -n 's/^Next: fencepost explain/run/p' out)
eval "check 'its finding replays' 1 $again"
check 'the number of cores changes nothing' 1 check --real -j 1 -o table lead.fence
same first out
check 'fuzz finds it too, and shrinks it' 1 fuzz --real -o found.fence lead.fence
says 'Found a violation: one fault can make two holders at once.'
says 'The finding repeated 3 times in 3.'
cp out first
check 'its scenario replays' 1 run --real found.fence
check 'the number of cores changes no fuzzing, and -o replaces a finding' 1 fuzz --real -j 1 -o found.fence lead.fence
same first out
check 'but not the scenario' 2 fuzz --real -o lead.fence lead.fence
{ echo 'Last night:' && cat found.fence; } >notes
check 'nor notes that quote a finding' 2 fuzz --real -o notes lead.fence
holds notes 'Last night:'
check 'fuzz for a rule that the file lacks' 2 fuzz --real --find effect-once lead.fence
check 'fuzz for an unknown rule' 2 fuzz --real --find effect-onc lead.fence
echo 'may crash' >>lead.fence
check 'fuzz in shards' 0 fuzz --real --json -n 9 --shard 2/2 lead.fence
says '"schedules":4,'
says '"answer":"NO HARM FOUND in'
check 'check never says safe' 0 check --real lead.fence
says 'NO HARM FOUND in'
if grep -Eqi 'safe|complete' out; then bad 'it does'; else good; fi
check 'check as JSON' 0 check --real --json lead.fence
says '"row":"worker-crashes","result":"no-harm-found"'
check 'check as JUnit' 0 check --real --format junit lead.fence
says 'name="a worker crashes"'
check 'out of time is not harmless' 4 check --real --time 1ms lead.fence
says 'UNDECIDED'

one_node "echo passed; test ! -e $work/marks/before || echo passed; touch $work/marks/before" 'writable "../marks"'
check 'harm in only the second run without faults counts' 1 fuzz --real -n 1 w.fence
says 'a run with no fault at all'

# --- a search that may have seen too little ------------------------------------------------------------------------

searches() { # NAME STATUS TEXT LINE...
    what=$1 status=$2 text=$3
    shift 3
    printf '%s\n' 'fencepost 2' "$@" >little.fence
    check "$what" "$status" check --real little.fence
    says "$text"
}
holding='line "leading" means holding
line "not leading" means not holding
may crash w1'
sed '/leading/d; s/^sleep 2$/n=$(cat n || echo 0); sleep 2; echo $((n + 1)) >n; echo added/' lead.sh >add.sh
searches 'a pause between a read and a write of a file' 1 'one pause of a worker can lose an update' \
    'node w1 runs "sh add.sh"' 'node w2 runs "sleep 1; sh add.sh"' 'may pause w1' \
    'at end: expect output "cat n" >= count prints "added"'
searches 'only one node ever holds' 4 'only w1 ever printed a line that means holding' \
    'node w1 runs "sh lead.sh"' 'node w2 runs "echo Leading"' "$holding"
searches 'buffered output' 0 'every hold ended in the instant in which it began' \
    'node w1 w2 runs "(echo leading; sleep 5; echo not leading) >$NAME; cat $NAME"' "$holding"
says 'It may have tested too little: see the notes.'
searches "a key with the node's name" 0 'the key "7 by w1" has the name of w1 in it' \
    'node w1 w2 runs "echo paid 7 by $NAME"' 'line "paid" means effect' 'may crash w1'
searches 'a lock that is never freed' 0 'but a node hung in' 'line "paid" means effect' 'may crash w1' \
    'node w1 w2 runs "until mkdir lock; do sleep 30; done; echo paid $NAME; rmdir lock"'
says_not 'tested too little'
one_node "echo >>$work/marks/runs; echo passed \$(wc -l <$work/marks/runs)" 'writable "../marks"'
check 'keys that differ from run to run are no repetition' 4 run --real --repeat 2 w.fence
says 'w prints: passed 2'

# --- rules ---------------------------------------------------------------------------------------------------------

judges() { # STATUS TEXT COMMAND LINE...
    status=$1 text=$2
    printf 'fencepost 2\nnode w runs "%s"\n' "$3" >rule.fence
    shift 3
    printf '%s\n' "$@" >>rule.fence
    check "$*" "$status" run --real rule.fence
    says "$text"
}
judges 1 'effect-once' 'echo paid 1; echo paid 2; echo paid 1 >&2' 'line "paid" means effect'
judges 0 'no harm' "echo paid 1; echo '  paid 1'" 'line "paid" means effect'
judges 1 'printed "queued 2"' 'echo queued 1; echo queued 2; echo paid 1' 'line "queued" means job' 'line "paid" means effect'
judges 0 'no harm' 'echo 20.00 >n; echo a; printf a' 'at end: expect output "cat n" = 2 * (count prints "a" + 8)'
judges 1 'is "b"' 'echo b >n' 'at end: expect output "cat n" = "a"'
judges 2 'needs a number' 'echo b >n' 'at end: expect output "cat n" >= 1'
judges 2 'nothing to judge' 'echo other' 'line "paid" means effect'
judges 2 'no node printed "payd"' 'echo paid; sleep 9' 'line "payd" means effect' 'at 2s: pause w for 1s'
judges 0 'no harm' 'sleep 9; echo paid' 'line "paid" means effect' 'at 2s: crash w'
judges 2 'no node printed "qeued"' 'echo queued; echo paid' 'line "qeued" means job' 'line "paid" means effect'
judges 2 'printed the time there' "date '+paid 1 at %T'" 'line "paid" means effect'
jobs='line "queued" means job
line "paid" means effect
at 2s: crash w
until 1m'
judges 4 'no node was left to do it' 'echo queued 1; sleep 5; echo paid 1' "$jobs"
judges 0 'no harm' 'echo queued 1' "$jobs" 'node v runs "test -e n || exec touch n; echo paid 1; sleep 99" restart after 9s'
judges 0 'no harm' 'printenv WORD' 'env WORD "paid"' 'line "paid" means effect'

# --- bad input -----------------------------------------------------------------------------------------------------

refuses() {
    one_node true "$1"
    check "$1" 2 run --real w.fence
    complains "$2"
}
refuses 'before v sends "x": pause w' "w.fence:4:8: error: unknown node or server 'v'"
refuses 'at 1s: puase w for 1s' "did you mean 'pause'"
refuses 'at 1s: reorder w -> w' 'TCP never reorders messages'
refuses 'server db runs reddis' "did you mean 'redis'"
refuses 'writeable "logs"' "did you mean 'writable'"
refuses 'writable logs' 'w.fence:4:10: error: expected a folder in quotes'
refuses 'writable "~/logs"' 'no shell expands this path'
refuses 'writable "w.fence"' 'line 4: writable "w.fence": expected a folder, but this is a file'
refuses 'writable "no/such"' 'the folder above it does not exist'
refuses 'node v' 'either real nodes or modelled ones'
refuses 'lock l redis ttl 1s' 'expected a line for real programs'
refuses 'at end: expect 1 = 1' 'the same in every run'
printf 'fencepost 2\nnode w runs "true"\n' >w.fence
check 'no rule' 2 run --real w.fence
complains 'nothing says what harm is'
printf 'fencepost 2\nnode w run "true"\n' >w.fence
check 'a misspelt runs' 2 run --real w.fence
complains "or 'runs' if it is the command of a real program"
check 'an option for models' 2 check --real --vary ttl=1s lead.fence
complains '--vary is for models'
check 'a bad --only' 2 run --real --only 'at 1s: pause w9' lead.fence
complains "unknown node or server 'w9'"
{ printf '\357\273\277' && awk '{ sub(/ runs/, "\truns"); print $0 "\r" }' lead.fence; } >saved.fence
check 'a file with a BOM, CRLF and tabs' 0 run --real saved.fence

# --- clusters, with a script in the place of etcd ------------------------------------------------------------------

mkdir bin
printf 'fencepost 2\nserver db runs etcd members 2\nnode w runs "true"\n' >cluster.fence
cluster_with() { # NAME STATUS TEXT SCRIPT
    printf '#!/bin/sh\n%s\n' "$4" >bin/etcd
    chmod 755 bin/etcd
    PATH=$PWD/bin:$PATH check "$1" "$2" fuzz --real cluster.fence
    says "$3"
}
cluster_with 'a cluster that never elects' 2 'db never had a primary' 'sleep 1000'
PATH=$PWD/bin:$PATH check 'a staged fault does not hide that' 2 run --real --only 'at 0s: pause w for 1s' cluster.fence
cluster_with 'a version with other options' 2 'does not have that option' 'echo flag provided but not defined; exit 2'
cluster_with 'a missing server' 2 'The command is not installed' 'no-such-server'
cluster_with 'a cluster that nobody uses' 2 'no node sent a request to db' \
    'env | grep -q NAME=db1 && echo became leader at term 2; sleep 1000'
cluster_with 'two leaders of one term' 1 'db2 became the primary of term 2' 'echo became leader at term 2; sleep 1000'
cat >bin/redis-server <<'END'
#!/bin/sh
case $NAME in c1) echo '1:M up' ;; c2) sleep 1 && echo '1:M up' && sleep 5 && echo '1:S down' ;; esac
sleep 1000
END
chmod 755 bin/redis-server
echo 'sleep 2; : </dev/tcp/c/6379' >connect.sh
printf 'fencepost 2\nserver c runs sentinel\nnode w runs "bash connect.sh"\n' >back.fence
PATH=$PWD/bin:$PATH check 'the name of a cluster leads back to the primary that remains' 2 trace --real back.fence
says 'c2 is no longer a primary'
says 'refused at port 6379 of c1'
refuses 'server db runs etcd member 3' "did you mean 'members'"
refuses 'server db runs etcd members 0' 'expected from 1 to 9 members'
refuses 'server db runs sentinel down-after 5' 'expected a duration'
refuses 'server pg runs patroni synchronous strct' "did you mean 'strict'"
refuses 'server pg runs patroni synchronous' 'setting'
refuses 'server pg runs patroni loop-wait 1500ms' 'expected whole seconds'
refuses 'server pg runs patroni ttl 0s' 'at least 1s'
refuses 'server pg runs patroni replicas 0' 'expected from 1 to 9 replicas'
refuses 'server pg runs patroni with schema' 'expected a text in quotes'
refuses 'server a b runs etcd' 'a cluster has one name'

printf 'fencepost 2\nserver web runs "echo paid; sleep 9"\nnode w runs "true"\nline "paid" means effect\n' >web.fence
check 'an application that is declared as a server' 2 run --real web.fence
says 'The server web did, but only the lines of nodes are judged'

# --- new real ------------------------------------------------------------------------------------------------------

check 'new real' 0 new real -o new.fence -- sh lead.sh
holds new.fence 'node w1 w2 runs "sh lead.sh"'
check 'its file loads' 0 run --dry new.fence
check 'it guesses the rule of a counter' 0 new real -- python3 "$tree/scenarios/real/examples/deposit.py"
says 'at end: expect output "redis-cli -h db get balance" >= 10 * (count prints "deposited")'
check 'it guesses the server' 0 new real -- python3 "$tree/scenarios/real/examples/lease.py"
says 'server db runs postgres'
says "output \"psql -XAt -c 'select sum(balance) from account'\" >= 10 * (count prints \"deposited\")"
check 'peers need no server' 0 new real -o peers.fence -- python3 "$tree/scenarios/real/examples/election.py"
holds peers.fence 'line "won term" means leading in term'
holds_not peers.fence 'server'
check 'their file loads' 0 run --dry peers.fence
printf '%s\n' 'peers := []string{"node0:80", "node1:80"}; net.Listen()' 'fmt.Printf("%s is no longer the leader\n", me)' \
    'fmt.Printf("%s is the leader\n", me)' >main.go
check 'it guesses the names of peers, and a leader without terms' 0 new real -- go run main.go
says 'node node0 node1 runs'
says 'line "is the leader" means holding unless paused'
says 'line "is no longer the leader" means not holding'
printf '%s\n' 'import sqlite3' 'def beat(e): print("heartbeat failed:", e)' 'while True: print("handled job", 1)' >w.py
check 'SQLite needs no server, an error is no effect, and a loop gets an end' 0 new real -- python3 w.py
says_not 'server'
says 'line "handled job" means effect'
says 'until 1m'
check 'it guesses the rule of a token' 0 new real -- python3 "$tree/scenarios/real/examples/sqlite_lease.py"
says 'line "wrote with token" means write  # add'
echo 'import logging; logging.warning("saved token=%d", 7)' >w.py
check 'a logger prints too' 0 new real -- python3 w.py
says 'line "saved token=" means write'
check 'it needs a command' 2 new real
complains 'takes the command of your program'
conclude
