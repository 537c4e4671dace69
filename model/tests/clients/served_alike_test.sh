#!/bin/sh
# SPDX-License-Identifier: MIT
#
# served_alike_test.sh: generated stories break the same rules on a built-in store, and on a served one that behaves alike.
# FENCEPOST_SEED chooses other stories, and FENCEPOST_STORIES how many.
. sim/tests/outside.sh

# In the case `reordered`, the server answers two requests in reverse order, so only its versions show the true one.
cat >server <<'END'
fencepost 2
case built-in holds
case served holds
case reordered holds
node s a b
[built-in] store db
[served] store db served by s
[reordered] store db served by s
until 40s
s:
  let my.n = 0
  let my.holds = 0
  [reordered] let my.holds = 1
  repeat:
    receive as m
    if my.version[m.key] = none: let my.version[m.key] = 0
    if m.if-version != none and m.if-version != my.version[m.key]: send [m.from] "refusal" id m.id error "conflict"
    else:
      if m.kind = "write":
        let my.n = my.n + 1
        let my.value[m.key] = m.value
        let my.version[m.key] = my.n
      if my.holds = 1 and my.id = none:
        let my.to = m.from
        let my.held-value = my.value[m.key]
        let my.held-version = my.version[m.key]
        let my.id = m.id
      else: send [m.from] "answer" id m.id value my.value[m.key] version my.version[m.key]
s.late:
  wait 50ms
  repeat every 1s:
    if my.id != none: send [my.to] "answer" id my.id value my.held-value version my.held-version
    let my.id = none
END

# Each step has its own time, so latencies change no order. A lease is over before the next second.
# Two orders are left out, because no client can see them: that of overlapping writes of different keys, and whether a
# read that finds nothing came before an overlapping delete.
awk -v seed="${FENCEPOST_SEED:-1}" -v stories="${FENCEPOST_STORIES:-150}" '
function draw(n) { seed = seed * 16807 % 2147483647; return int(seed / 7) % n }
function pick(list, items) { return items[1 + draw(split(list, items, "|"))] }
function grant(thread, lock) {
    if (style == "leaders") return pick("lead|lead|resign")
    if (style == "terms") return "lead term " ++term
    lock = style == "two locks" ? pick("l|k") : "l"
    if (!held[thread, lock]++) return "acquire " lock
    if (draw(2)) return "release " lock "\n  acquire " lock
    held[thread, lock] = 0
    return "release " lock
}
function access(key, step) {
    if (style == "counts" && key == "x" && draw(4)) return "let my.count = my.count + 1\n  write db/x my.count"
    step = pick("read db/K as K\n  if K = none: let K = 0|read db/K as K\n  if K = none: let K = 0|write db/K 1|write db/K 2|" \
        "write db/K K + 1|write db/K K + 1 if unchanged|write db/K 1 if unchanged|if K < 2: write db/K 3|delete db/K|" \
        "read db/K as K\n  if K = none: let K = 0\n  LATER\n  write db/K K + 1 if unchanged")
    if (style == "numbers" && step ~ /write|delete/) step = step " token " draw(3)
    gsub(/K/, key, step)
    if (sub(/LATER/, "wait begin + " (second + 1) "s - boottime", step)) is_long = 1
    return step
}
function add(thread, ms, step) { code[thread] = code[thread] "  wait begin + " (1000 * second + ms) "ms - boottime\n  " step "\n" }
{ server = server $0 "\n" }
END {
    split("a b a.other", threads)
    for (story = 1; story <= stories; story++) {
        style = pick("one lock|one lock|two locks|two locks|leaders|terms|numbers|counts")
        split("", held)
        for (t = 1; t <= 3; t++) code[t] = ""
        if (style == "counts")
            for (second = 1; second <= 2; second++) add(second, 0, "write db/x 0\n  read db/x as x\n  let my.count = x")
        last = 8 + draw(14)
        for (second = 4; second <= last; second += 1 + is_long) {
            t = second < 6 ? second - 3 : 1 + draw(3)
            is_long = 0
            if (t < 3 && style !~ /numbers|counts/ && (second < 6 || !draw(3))) add(t, 0, grant(t))
            else {
                add(t, 0, first = access(key = pick("x|x|y")))
                if (!is_long && draw(2) && (first (then = access(key))) !~ /read.*delete/) add(t % 3 + 1, 20, then)
            }
        }
        for (t = 1; t <= 2 && style == "leaders"; t++) add(t, 0, "lead")
        file = "story-" story ".fence"
        printf "%s", server >file
        if ((code[1] code[2]) ~ /acquire l/) print "lock l central ttl 500ms" pick("| token none") >file
        if ((code[1] code[2]) ~ /acquire k/) print "lock k central ttl 500ms" pick("| token none") >file
        for (t = 1; t <= 3; t++)
            printf "%s:\n  on failure: go on\n  let begin = boottime\n  let x = 0\n  let y = 0\n%s  wait begin + 30s - boottime\n  read db/x\n",
                threads[t], code[t] >file
        close(file)
    }
}' server

check "the stories run" 1 run --json story-*.fence
holds_not out '"verdict":"error"'
# A line for each case, with the rules that broke. The results of a served store are not compared.
rules='no-stale-write no-lost-update no-zombie-write single-primary'
awk -v rules="$rules no-lost-ack linearizable" '{
    split($0, words, "\"")
    for (c = split($0, cases, /"case":"/); c > 1; c--) {
        line = words[6]
        for (r = split(rules, rule); r > 0; r--)
            if (index(cases[c], "\"invariant\":\"" rule[r] "\"")) line = line " " rule[r]
        print line >(substr(cases[c], 1, index(cases[c], "\"") - 1))
    }
}' out
: >out && : >err
for kind in served reordered; do
    name="the case $kind breaks the same rules as the built-in one"
    same built-in "$kind"
done
for rule in $rules; do
    name="some stories break $rule, and some do not"
    if grep -q "$rule" built-in && grep -qv "$rule" built-in; then good; else bad "all have one verdict"; fi
done
conclude
