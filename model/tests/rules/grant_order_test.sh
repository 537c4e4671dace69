#!/bin/sh
# SPDX-License-Identifier: MIT
#
# grant_order_test.sh: a write is under the lock that it names or is linked to, and the answer says what is assumed.
. sim/tests/outside.sh

STALE='"invariant":"no-stale-write"'
NOTE='old holder overwrites newer data if'

# design MAIN [THREAD]: steps with `;` between them. a takes the lock first, and `wait late` makes it write last.
design() {
    {
        printf 'fencepost 2\ncase today without drain-first\n' # it would stop a `write ... for l` after the release
        printf 'lock l central ttl 10s\nstore db\ntable t\n  row x v none\n  row y v none\nnode a b\n'
        echo "a, b:;let late = 1m;if me = b: let late = 1s;if me = b: wait 20s;$1"
        if [ $# -gt 1 ]; then echo "a.t, b.t:;wait 25s;if me = a: wait 1m;$2"; fi
        echo 'node idle' # an unused name is an error
        echo 'idle:;receive "never";write db/off 0;read db/on;read t/x where v = 1;read t/y;send [me] "never";receive'
    } | sed_lines 's/;/\n  /g' >d.fence
}
stale() {
    check "$1" 1 run --json d.fence
    says "$STALE"
    says_not "$NOTE"
}
left_out() {
    check "$1" 0 run --json d.fence
    says "$NOTE"
}
harmless() {
    check "$1" 0 run --json d.fence
    says_not "$NOTE"
}

# link WRITE READ OTHER-READ
link() {
    design "acquire l;$1;wait 8s;release l" "$2;write db/x me"
    stale "'$1' links a thread, also after the release"
    says "is under l: if so, add \`for l\` there; if not, add \`for none\`"
    design "$1;acquire l" "$2;write db/x me"
    left_out "'$1' before the acquire is no link"
    design "acquire l;release l;$1" "$2;write db/x me"
    harmless "'$1' after the release is no link"
    design "let my.off = 1;send [me] \"other\";acquire l;$1" "$3;write db/x me"
    left_out "'$3' does not read '$1'"
}
link 'let my.on = 1' 'require my.on = 1' 'require my.off = 1'
link 'send [me] "go"' 'receive "go"' 'receive "other"'
link 'write db/on 1' 'read db/on' 'read db/off'
link 'update t/x set v 1' 'read t/x' 'read t/y'

design 'acquire l;let my.on = 1' 'require my.on = 1;write db/x me'
sed_lines 's/^  wait 25s/  write db\/x 0\n&/' d.fence >early && mv early d.fence
harmless "a key that a thread writes before the first grant is not under the lock"

for write in 'write db/x me' 'update t/x set v me' 'update t/x set v me where v != 1 as r' \
    'insert t/x v me or update set v me' 'script t:;  update t/x set v me' 'transaction t:;  update t/x set v me'; do
    design 'acquire l' "$write"
    left_out "$write, by an unlinked thread"
    design 'acquire l;wait 8s;release l' "$write for l"
    stale "$write for l, by an unlinked thread"
    says_not "assumes"
    design 'acquire l' "$write for none"
    harmless "$write for none, by an unlinked thread"
    design "acquire l;wait late;$write for none"
    harmless "$write for none, by the holder"
done

design 'acquire l;write db/x 0;release l;wait late;write db/x me'
stale "a write after the release is assumed to be under the lock"
says "this assumes that the write in line 17 is under l"
design 'acquire l;write db/x 0;release l;wait late;write db/x me for none'
harmless "for none ends that assumption"
design 'acquire l;wait late;update t/x set v me'
stale "nothing is assumed of a holder's own write"
says_not "for none"
design 'acquire l;wait late;update t/x set v me where v != me'
stale "a where may be meant to order the writes"
says "in line 15 makes a late write harmless, add \`for none\`"

# searched STATUS WRITE: only a fault makes the thread of a write after that of b.
searched() {
    printf '%s\n' 'fencepost 2' 'case today with store-token' 'lock l central ttl 10s' 'store db' 'node a b' 'a, b:' \
        '  acquire l' '  let my.on = 1' 'a.t, b.t:' '  wait 1s' '  if me = b: wait 12s' "  $2" 'may pause a' >d.fence
    check "check: $2" "$1" check --json -j 1 d.fence
}
searched 4 'write db/x me'
says '"safe_if":["is it true that the write in line 12 is under l?"'
check "check offers both lines" 4 check -j 1 d.fence
says '    for l'
says '    for none'
searched 0 'write db/x me for none'
says '"safe_if":[]'
searched 1 'if my.on = 1: write db/x me'
says 'write db/x me for l'
searched 0 'if my.on = 1: write db/x me for l'
says '"safe_if":[]'

refused() {
    design "acquire l;$1"
    check "$1" 2 run d.fence
    complains "$2"
}
refused 'write db/x 1 for l for none' "'for' appears twice"
refused 'update t/x set v 1 for none for l' "'for' appears twice"
refused 'update t/x set v 1 for k' "unknown lock 'k'"
refused 'fence db for none' "name a lock or job here"
refused 'effect "mail" for none for l' "for"
conclude
