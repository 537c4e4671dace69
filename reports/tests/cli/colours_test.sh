#!/bin/sh
# SPDX-License-Identifier: MIT
#
# colours_test.sh: Vim, and the npm packages with which VS Code reads a grammar, colour the language as it is written
# here, and alike. `make deps` installs them; a missing one is skipped.
# Slow: it has the editors colour the library.
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh
NODE_PATH=$(cd "$tree" && cd "${BUILD:-build}" && pwd)/readers/node_modules
export NODE_PATH

check "it needs a folder" 2 editors
complains 'fencepost editors -o DIR'
check "it takes nothing else" 2 editors -o made vim
is_not_there made
mkdir -p blocked/vim/syntax/fence.vim
check "a file that cannot be written" 3 editors -o blocked
complains 'cannot write blocked/vim/syntax/fence.vim'
nothing_half
check "it writes the files" 0 editors -o made
silent
if grep -rq '{{' made; then bad "leaves a gap"; else good; fi
version=$("$fencepost" --version | sed 's/^fencepost \([0-9]*\.[0-9]*\).*/\1/')
if grep -q "\"version\": \"$version\.[0-9]*\"" made/vscode/package.json; then good; else bad "has another version"; fi

# Each colours a file into `out`, with <class:text> around each coloured piece.
in_vim() {
    vim -es -N -u NONE -i NONE -n --cmd 'set encoding=utf-8 runtimepath^=made/vim' --cmd 'syntax on' "$1" \
        -S "$tree/reports/tests/cli/colours_test.vim" -c 'qall!' </dev/null >err 2>&1
}
in_vscode() { node "$tree/reports/tests/cli/colours_test.js" made/vscode "$1" >out 2>err; }
paint() {
    : >out
    if "in_$editor" "$1"; then silent; else bad "ends with an error"; fi
}

cat >chosen.wanted <<'END'
<statement:fencepost> <number:1>
<comment:# pause "w1" for 2s>
<statement:scenario> <string:"é # at 5s: ><escape:\"><string: ><escape:\\><string:"> <comment:#note>
  <statement:source> <string:"never closed>
  <statement:decided-by> <safeguard:store-token>
<statement:case> today <keyword:without> <safeguard:lease-check> <keyword:violates> <rule:no-stale-write>
<statement:lock> leader <protocol:redis-nx> <keyword:ttl> <number:1m30s>
<statement:node> worker-1 write-ahead pre-write store-token-2 my_lock Pause 3rd 10s-late x-1 w1..w9
<statement:node> n <keyword:wall> +<number:10.5s> <keyword:drift> -<number:0.5ppm>
<statement:net> w1->db <keyword:delay> <number:1ms>..<number:250us>
<program:w1, store.keeper>:
<program:w-2>: <statement:work> <number:1s>
  <statement:write> locks/lock ledger.token + leader.1 - <number:1>
  <statement:read> db/[<keyword:me>] <keyword:for update>
  <statement:let> <keyword:my>.t = <keyword:boottime>
  <statement:require> <keyword:true> != <keyword:false>
  <statement:on> <error:refused>, <error:lease-lost>: <keyword:go> <keyword:on>
  <statement:else>: <statement:stop>
  <statement:acquire> LEADER
  <statement:lead> <keyword:term> <number:1>
  <statement:send> <keyword:others> <string:"beat">
  <statement:receive> <string:"beat"> <keyword:within> <number:1s>
  <statement:save> <keyword:my>.voted
  <statement:resign>
  <mark:[-store-token]> <mark:[acks != late]> <statement:raise> <error:zombie>
    <mark:[cured]> <keyword:and> x = <keyword:none>
<mark:[a b]> <statement:after> w1 <keyword:writes> db <number:#2>: <fault:delay> w1 -> db <keyword:by> <number:3s>
<mark:[a]> <program:w2>:
<statement:always>: <statement:expect> <keyword:no leader among> w1 w2
<statement:at most> <number:2> <keyword:faults>
<statement:protocol> mine
  patience <kind:DURATION> = <number:30s>
  servers <kind:NAMES>  <comment:# all of them>
  <keyword:ttl> <kind:DURATION>
  <statement:to> <keyword:claim>:
below it parameters actions link disk
END
sed 's/<[a-z]*:\([^>]*\)>/\1/g' chosen.wanted >chosen.fence

# listed GROUP...: the names that `fencepost list` shows, but for patterns such as TABLE/KEY and for notes of the trace.
listed() {
    "$fencepost" list "$@" | grep -v -e 'not in this version yet' -e '(a note: ' | sed -n 's/^  \([a-z][a-z -]*\)  .*/\1/p' |
        sed 's/  .*//; s/ $//'
}
{
    listed safeguards | sed 's/.*/x <safeguard:&>/'
    listed rules | sed 's/.*/x <rule:&>/'
    listed errors | sed 's/.*/x <error:&>/'
    # `timeout` is a fault too, and keeps the colour of the error.
    listed declarations locks stores queues tables replicas steps faults may expectations limits verbs |
        grep -vx -e single -e timeout | sed 's/.*/x <keyword:&>/'
    for file in "$tree"/scenarios/protocols/*.fence; do echo "x <protocol:$(basename "$file" .fence)>"; done
} >table.wanted
sed 's/<[a-z]*:\([^>]*\)>/\1/g' table.wanted >table.fence
name="the table is read"
for line in '<safeguard:store-token>' '<rule:progress>' '<error:zombie>' '<keyword:in memory>' '<keyword:promote>'; do
    holds table.wanted "$line"
done

# Asking Vim about each byte is slow, so it gets a part of the library.
cat "$tree"/scenarios/protocols/*.fence "$tree"/scenarios/start/*.fence | sort -u >part.fence

editors='' name=Vim
if command -v vim >/dev/null; then editors=vim; else skip "vim is missing; make deps installs it"; fi
name="VS Code"
if command -v node >/dev/null && [ -d "$NODE_PATH/vscode-textmate" ] && [ -d "$NODE_PATH/vscode-oniguruma" ]; then
    editors="$editors vscode"
else
    skip "vscode-textmate or vscode-oniguruma is missing; make deps installs them"
fi

for editor in $editors; do
    name="$editor colours the chosen lines"
    paint chosen.fence
    same chosen.wanted out
    name="$editor colours each word of the table that is built, and no other"
    paint table.fence
    same table.wanted out
    name="$editor colours protocols and starters"
    paint part.fence
    mv out "part.$editor"
    : >out
done

if [ -f part.vscode ]; then
    name="no line of the library leaves a string or a comment open" editor=vscode
    find "$tree/scenarios" -name '*.fence' -exec cat {} + >library.fence
    paint library.fence
    if grep '<string:' out | grep -qv '">'; then bad "a string has no end"; else good; fi
fi
if [ -f part.vim ] && [ -f part.vscode ]; then
    name="both editors colour alike"
    same part.vim part.vscode
fi

conclude
