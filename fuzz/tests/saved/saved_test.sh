#!/bin/sh
# SPDX-License-Identifier: MIT
#
# saved_test.sh: searches that a released version saved still open, and mean the same. See scenarios/tests/released/README.md.
# Slow: it runs many searches.
. sim/tests/outside.sh

shards_merge() { # RELEASE FAULT-LINE
    check "two shards of $1 merge" 1 fuzz --merge first.shard second.shard
    says 'range 0 600'
    says "$2"
    check "the second shard, made again" 1 fuzz writers.fence -j 1 -n 600 --shard 2/2 -o again.shard
    check "merges with the first shard of $1" 1 fuzz --merge first.shard again.shard
    says 'range 0 600'
}

all='3 findings in findings: no-stale-write by restore, always, no-stale-write by w1'

# Works on a copy of what this release saved.
take() {
    released=$tree/fuzz/tests/released/$1 taken=$1
    rm -rf findings situation unfinished redis library election paxos mixes until
    cp -R "$tree/fuzz/tests/released/fbe1da6/writers.fence" "$released/." .
}

# Writes the release's library into this folder, with _ in place of each /.
unpack() {
    released_library "$taken" | awk '/^==> / { close(file); file = $2; gsub("/", "_", file); next } { print >file }'
}

# keeps_counts SCHEDULES ARGUMENT...: the search that has just answered in JSON gives the same counts from its folder.
keeps_counts() {
    counts_of_answer >counts.before
    schedules=$1
    shift
    check "and then keeps its counts" 0 "$@" -n 1
    says_not '"schedules":1,'
    check "its last round was cut short, and is played again" 0 "$@" -n "$schedules"
    says "\"schedules\":$schedules,"
    counts_of_answer >counts.after
    same counts.before counts.after
}
counts_of_answer() { grep -oE '"(runs|handovers|decided|other_first_decider|single|swarm|guided|branch|unseat)":[0-9]+' out; }

# opens NAME ARGUMENT...: whatever the search then finds or asks, it is not refused.
opens() {
    name=$1
    shift
    "$fencepost" "$@" --steps 1 --time 100ms >out 2>err
    case $? in 0 | 1 | 4) good ;; *) bad "it does not open" ;; esac
}

first_case() { awk '$1 == "case" { print $2; exit }' "$1"; }

for release in fbe1da6 f8255ad 4284c17; do
    take $release
    check "findings of $release keep their rules and nodes" 1 fuzz writers.fence -j 1 -n 160 -k --state findings
    says "$all"
    complains 'may have missed failures. Its findings are played again, and its counts begin again'
    for file in findings/*.fence; do same "$file" "$released/$file"; done

    check "they are saved again by name" 1 fuzz writers.fence -j 1 -n 160 -k --state findings
    says "$all"
    holds_not err 'fencepost: '
    holds findings/open.state 'found always 1 - '
    holds findings/open.state 'found no-stale-write w1 '

    for format in old new; do
        check "a situation of $release keeps its name in the $format format" 1 \
            fuzz writers.fence -j 1 -n 64 -k --reach pause:between-check-and-act --state situation
        says '1 finding in situation: pause:between-check-and-act'
    done
    holds situation/open.state 'found pause:between-check-and-act - '

    set -- fuzz writers.fence -j 1 --find single-holder --without effect-key --state unfinished
    check "an old search for other rules is refused" 2 "$@"
    check "an unfinished search of $release counts from the start" 0 "$@" --find token-order -n 1 --json
    says '"schedules":1,'
    check "it goes on" 0 "$@" --find token-order -n 8 --json
    says '"schedules":8,'
done

take 5ffbf8b6
check "findings of 5ffbf8b6 keep their rules and nodes" 1 fuzz writers.fence -j 1 -n 1 -k --state findings
played 1
says '3 findings in findings: always, no-stale-write by restore, no-stale-write by w1'
for file in findings/*.fence; do same "$file" "$released/$file"; done
check "so does a situation" 1 fuzz writers.fence -j 1 -n 1 -k --reach pause:between-check-and-act --state situation
played 1
says '1 finding in situation: pause:between-check-and-act'
set -- fuzz writers.fence -j 1 --json --find single-holder --find token-order --without effect-key --state unfinished
check "an unfinished search of 5ffbf8b6 counts from the start" 0 "$@" -n 1
says '"schedules":1,'
check "it goes on" 0 "$@" -n 8
says '"schedules":8,'
shards_merge 5ffbf8b6 'line before w1 writes ledger: pause w1 for 17.743s'

take 56c4087a
set -- election.fence --rediscover all --find one-leader-per-term
check "findings of 56c4087a in an election keep their nodes" 1 fuzz "$@" --case half -j 1 -n 1 -k --state election
played 1
says '2 findings in election: one-leader-per-term by n2, one-leader-per-term by n3'
for file in election/*.fence; do same "$file" "$released/$file"; done
check "two shards of 56c4087a merge" 1 fuzz --merge election-1.shard election-2.shard
says 'range 0 20000'
for file in election-1.shard election.input; do
    check "$file of 56c4087a names the same faults" 0 shrink "$@" $file --case today --as-is
    complains 'violates one-leader-per-term, with 7 faults'
    says 'after n2 received: cut n1 - n2 for 4.39s holding'
done
set -- fuzz election.fence --case raft --find one-leader-per-term -j 1 --json --state unfinished
check "an unfinished search of 56c4087a counts from the start" 0 "$@" -n 1
says '"schedules":1,'
check "it goes on" 0 "$@" -n 2000
says '"schedules":2000,'

take 4dfad4c6
check "findings of 4dfad4c6 keep their rules and nodes" 1 fuzz writers.fence -j 1 -n 1 -k --state findings
played 1
says "$all"
check "so does a situation" 1 fuzz writers.fence -j 1 -n 1 -k --reach pause:between-check-and-act --state situation
played 1
says '1 finding in situation: pause:between-check-and-act'
check "and a finding in Paxos" 1 fuzz paxos.fence --rediscover all --find agreement --case same-ballot -j 1 -n 1 -k --state paxos
played 1
says '1 finding in paxos: agreement by p1'
for file in findings/*.fence situation/*.fence paxos/*.fence; do same "$file" "$released/$file"; done
set -- fuzz writers.fence -j 1 --json --find single-holder --find token-order --without effect-key --state unfinished
check "an unfinished search of 4dfad4c6 counts from the start" 0 "$@" -n 1
says '"schedules":1,'
check "it goes on" 0 "$@" -n 8
says '"schedules":8,'
set -- fuzz "$released/../e6c233d3/fenced.fence" -j 1 --json --state fenced
check "a search of a lock" 0 "$@" -n 200
keeps_counts 200 "$@"
says '"handovers":'
set -- fuzz paxos.fence --case paxos -j 1 --json --state mixes
check "a search of 4dfad4c6 with narrow mixes counts from the start" 0 "$@" -n 1
says '"schedules":1,'
check "it goes on" 0 "$@" -n 300
keeps_counts 300 "$@"
says '"other_first_decider":'
shards_merge 4dfad4c6 'line before w1 writes ledger: pause w1 for 24.609s'

check "a search of 4dfad4c6 with until keeps a wrong final value" 1 fuzz until.fence --case open -j 1 -n 1 -k --state until
played 1
says '2 findings in until: at-end, no-stale-write by w1'
for file in until/open.*.fence; do same "$file" "$released/$file"; done
check "and drops a write that only until cut off" 1 fuzz until.fence --case fenced -j 1 -n 1 -k --state until
complains 'this version no longer finds that failure'
played 1
same until/fenced.at-end.fence.old "$released/until/fenced.at-end.fence"
holds until/fenced.at-end.fence 'before w1 asks leader: pause w1 for 15s' # w1 writes last, however long the run is
check "its shard names the same fault" 0 shrink until.fence until.shard --case open --as-is
says 'before w1 writes ledger: pause w1 for 12s'

take fa435d09
check "findings of fa435d09 keep their rules and nodes" 1 fuzz writers.fence -j 1 -n 1 -k --state findings
played 1
says "$all"
set -- fuzz writers.fence -j 1 --json --find single-holder --find token-order --without effect-key --state unfinished
check "an unfinished search of fa435d09 counts from the start" 0 "$@" -n 1
says '"schedules":1,'
check "it goes on" 0 "$@" -n 8
says '"schedules":8,'
set -- disks.fence --case open --find harm
check "a search of fa435d09 for harm keeps its finding" 1 fuzz "$@" -j 1 -n 1 -k --state harm
played 1
says '1 finding in harm: no-stale-write by w1'
for file in findings/*.fence harm/*.fence; do same "$file" "$released/$file"; done
check "its shard names the same fault of a disk" 0 shrink "$@" disks-2.shard --as-is
says 'after w1 acquires leader: hang-disk w1 for 23.26s'
check "that shard, made again" 1 fuzz "$@" -j 1 -n 600 --shard 2/2 -o again.shard
for file in disks-2.shard again.shard; do
    check "$file merges with the first shard of fa435d09" 1 fuzz --merge disks-1.shard $file
    says 'range 0 600'
done

take ca741a41
check "findings of ca741a41 keep their rules and nodes" 1 fuzz writers.fence -j 1 -n 1 -k --state findings
played 1
says "$all"
for file in findings/*.fence; do same "$file" "$released/$file"; done
check "an unfinished search of ca741a41 counts from the start" 0 \
    fuzz writers.fence -j 1 -n 1 --json --find single-holder --find token-order --without effect-key --state unfinished
says '"schedules":1,'
set -- fuzz "$released/../56c4087a/election.fence" --case raft --find one-leader-per-term -j 1 --json --state unseat
check "so does one that used the strategy unseat" 0 "$@" -n 1
says '"unseat":0}'
check "it goes on" 0 "$@" -n 700
keeps_counts 700 "$@"
says_not '"unseat":0}'
check "a shard that leaves something unjudged, made again" 4 fuzz refuses.fence -j 1 -n 200 --shard 2/2 -o again.shard
for file in refuses-2.shard again.shard; do
    check "$file merges with the first shard of ca741a41" 4 fuzz --merge refuses-1.shard $file
    says 'range 0 200'
done

take b1f5fa7a
check "findings of b1f5fa7a keep their rules and nodes" 1 fuzz writers.fence -j 1 -n 1 -k --state findings
played 1
says "$all"
for file in findings/*.fence; do same "$file" "$released/$file"; done
set -- fuzz writers.fence -j 1 --json --find single-holder --find token-order --without effect-key --state unfinished
check "an unfinished search of b1f5fa7a counts from the start" 0 "$@" -n 1
says '"schedules":1,'
check "it goes on" 0 "$@" -n 8
says '"schedules":8,'
shards_merge b1f5fa7a 'line before w1 writes ledger: pause w1 for 24.609s'
set -- fuzz "$released/../ca741a41/refuses.fence" -j 1 --json --state unjudged
check "a search of b1f5fa7a still says what it has not judged" 4 "$@" -n 64
check "also when it goes on" 4 "$@" -n 1
says '"schedules":64,'
says '"not_judged":[{"kind":"unanswered","name":"write"'
check "so do its shards" 4 fuzz --merge refuses-1.shard refuses-2.shard
says 'unjudged unanswered 0 0 write'

take a0f25524
{ cat "$tree/fuzz/tests/schedules/long_names.fence" && echo 'may pause a up to 20s'; } >long-names.fence
check "a shard of a0f25524 names the same fault, although its menu lacked the partitions" 0 \
    shrink long-names.fence long-names.shard --as-is
says "$(sed -n 's/^line //p' long-names.shard | head -n 1)"
check "a shard of today has a partition" 1 fuzz long-names.fence -j 1 -n 400 --shard 2/2 -o again.shard
check "which comes back from its stored form" 0 shrink long-names.fence again.shard --as-is
says "$(sed -n 's/^line \(.*isolate\)/\1/p' again.shard | head -n 1)"
holds again.shard ': isolate '
check "the two shards merge" 1 fuzz --merge long-names.shard again.shard
says 'range 0 400'

take e6c233d3
check "findings of e6c233d3 keep their rules and nodes" 1 fuzz writers.fence -j 1 -n 1 -k --state findings
says "$all"
for file in findings/*.fence; do same "$file" "$released/$file"; done
set -- fuzz writers.fence -j 1 --json --find single-holder --find token-order --without effect-key --state unfinished
check "an unfinished search of e6c233d3 goes on" 0 "$@" -n 8
says '"schedules":8,'
check "until it finds harm that --find does not name" 1 "$@" -n 200
is_there unfinished/open.always.fence
shards_merge e6c233d3 'line before w1 writes ledger: pause w1 for 24.609s'
check "an input of e6c233d3 names the same fault" 0 shrink writers.fence input --case open --as-is
says 'before restore writes ledger: pause restore for 20s'

# reword FILE: the same design with other comments, layout and title.
reword() { sed_lines '1s/^/# A note.\n\n/; s/^scenario ".*"/scenario "Another title"/; s/^\(node .*\)/\1   # who works/' "$1" >noted.fence; }

for release in fbe1da6 f8255ad 4284c17; do
    take $release
    reword writers.fence
    check "a folder of $release is opened once" 0 fuzz writers.fence -j 1 -n 1 --find single-holder --find token-order \
        --without effect-key --state unfinished
    cp "$released/unfinished/"*.state unfinished
    check "then a comment leaves it usable, also a case that was not searched since" 0 fuzz noted.fence -j 1 -n 1 --json \
        --find single-holder --find token-order --without effect-key --state unfinished
    complains 'its counts begin again'
done
for file in "$tree/fuzz/tests/released/e6c233d3/fenced.fence" "$tree/scenarios/start/etcd.fence"; do
    rm -rf mine
    reword "$file"
    set -- fuzz -j 1 --json --find token-order --case "$(first_case "$file")"
    check "a new search" 0 "$@" -n 64 --state mine "$file"
    check "goes on after a comment is added" 0 "$@" -n 1 --state mine noted.fence
    says '"schedules":64,'
    echo 'sync 2ms' >>noted.fence
    check "but not after a step is changed" 2 "$@" -n 1 --state mine noted.fence
done
reword writers.fence
check "a shard" 0 fuzz writers.fence --find token-order -n 8 --shard 1/2 -o one
check "and one of the file with a comment" 0 fuzz noted.fence --find token-order -n 8 --shard 2/2 -o two
check "merge" 0 fuzz --merge one two
says 'range 0 8'

printf '%s\n' 'fencepost 1' 'case a holds' 'store s' 'node w1 w2' 'w1: write s 1' 'w2:' '  wait 1s' '  read s as x' \
    '  write s x + 1' 'may drop w1 -> s' >error.fence
check "an error in a line is a finding" 1 fuzz error.fence -j 1 -n 64 -k --state error
reword error.fence
check "that stays one when a comment moves the line" 1 fuzz noted.fence -j 1 -n 1 -k --state error
silent

take f8255ad
sed 's/ttl 10s/ttl 11s/' redis.fence >edited.fence
check "a corrected protocol does not excuse an edit" 2 fuzz edited.fence -j 1 -n 1 -k --state redis
check "nor other options" 2 fuzz redis.fence --without effect-key -j 1 -n 1 -k --state redis
check "a folder whose protocol was corrected keeps its finding" 1 fuzz redis.fence -j 1 -n 1 -k --state redis
complains 'its counts begin again'
played 1
says '1 finding in redis: no-stale-write by w1'
same redis/open.no-stale-write.fence "$released/redis/open.no-stale-write.fence"
check "it goes on as today's" 1 fuzz redis.fence -j 1 -n 2 -k --state redis
holds_not err 'begin again'
check "and finds what the correction shows" 1 fuzz redis.fence -j 1 -n 300 -k --state redis
says 'single-grant'

take f8255ad
check "a file with a corrected protocol is upgraded" 0 upgrade redis.fence
check "and its folder keeps its finding" 1 fuzz redis.fence -j 1 -n 1 -k --state redis
says '1 finding in redis: no-stale-write by w1'

for release in fbe1da6 f8255ad; do
    take $release
    check "the file of a folder of $release is upgraded" 0 upgrade writers.fence
    set -- -j 1 -n 1 --json --find single-holder --find token-order --without effect-key --state unfinished
    sed 's/^case open /& with store-token /' writers.fence >edited.fence
    check "an edit of it is refused" 2 fuzz edited.fence "$@"
    complains 'another scenario'
    for time in first second; do
        check "its unfinished search opens, the $time time" 0 fuzz writers.fence "$@"
        says '"schedules":1,'
    done
    check "and its findings stay" 1 fuzz writers.fence -j 1 -n 160 -k --state findings
    says "$all"
done

take f8255ad
for file in redis.shard redis.input; do
    check "$file names the same fault" 0 shrink redis.fence $file --case open --as-is
    says 'violates no-stale-write by w1'
    says 'pause w1 for 30s'
done
check "a shard keeps its finding" 1 fuzz --merge redis.shard
says 'range 0 300'
says 'finding no-stale-write w1 '
check "a shard without a finding keeps its samples" 4 fuzz --merge clean.shard
says 'range 0 300'

unpack
for folder in systems/*; do
    file=scenarios_systems_${folder#*/}.fence
    opens "a folder of $folder opens" \
        fuzz --state "$folder" -n 1 -j 1 --strategy swarm --find single-primary --case "$(first_case "$file")" "$file"
done

take fbe1da6
rm findings/*.fence
check "lost files are written again from an old state" 1 fuzz --verbose writers.fence -j 1 -n 160 -k --state findings
holds findings/open.no-stale-write.fence 'violates no-stale-write by restore'
holds findings/open.no-stale-write-2.fence 'violates no-stale-write by w1'
complains 'line 27'

cp harmless.state findings/open.state
check "a finding that no longer breaks is set aside" 1 fuzz writers.fence -j 1 -n 1 -k --state findings
complains 'open.no-stale-write.fence: this version no longer finds that failure'
says '2 findings in findings: always, no-stale-write by w1'
holds findings/open.no-stale-write.fence.old 'by restore'
holds findings/open.no-stale-write.fence 'by w1'
check "it does not hide a real failure of that node" 1 fuzz writers.fence -j 1 -n 3000 -k --state findings
says 'no-stale-write by w1, no-stale-write by restore'

check "the second shard" 1 fuzz writers.fence -j 1 -n 600 --shard 2/2 -o second
check "an old shard does not merge with a new one" 2 fuzz --merge shard second
complains 'did not judge results'
check "two old shards merge" 1 fuzz --merge "$released/../4284c17/first.shard" "$released/../4284c17/second.shard"
says 'fencepost-shard 2'
says 'range 0 600'
says 'finding no-stale-write restore '
check "alone it stays as it is" 1 fuzz --merge shard
same out shard

for file in shard input; do
    check "the old $file names the same fault" 0 shrink writers.fence $file --case open --find no-stale-write --as-is
    says 'violates no-stale-write by restore'
    says 'pause restore for'
done

# Each released file's search goes on with the upgraded file. A few files are left as they are: see upgrade_test.sh.
unpack
rm -f scenarios_protocols_*
for file in scenarios_*.fence; do
    set -- fuzz --state reworded -n 1 -j 1 --strategy swarm --find single-primary --case "$(first_case "$file")"
    rm -rf reworded
    opens "a search of the released $file" "$@" "$file"
    "$fencepost" upgrade "$file" >out 2>err
    opens "goes on with the upgraded $file" "$@" "$file"
done
{ cat "$file" && echo 'ignore rule no-skipped-work'; } >confirmed.fence
opens "and with a line that only confirms an answer of check" "$@" confirmed.fence
{ cat "$file" && echo 'sync 2ms'; } >changed.fence
check "but not with another scenario" 2 "$@" changed.fence
complains reworded

take f8255ad
reword "$tree/scenarios/seeds/f4-token-twice.fence"
opens "a released search of a library file goes on with today's file, whatever its comments" \
    fuzz --state library -n 1 -j 1 --strategy swarm --find single-primary --case "$(first_case noted.fence)" --json noted.fence
complains 'its counts begin again'
conclude
