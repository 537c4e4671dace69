#!/bin/sh
# SPDX-License-Identifier: MIT
#
# jumps_test.sh: Vim's :make runs the scenario, and jumps to the places that Fencepost names and to no others.
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh
name=Vim
if ! command -v vim >/dev/null; then
    skip "vim is missing; make deps installs it"
    conclude
    exit
fi
check "it writes the files" 0 editors -o pack/any/start
mkdir bin 'a folder'
ln -s "$fencepost" bin/fencepost

cat >tell.vim <<'END'
function! Tell(what) abort
  call writefile(a:what, 'out', 'a')
endfunction
function! Entry(e) abort
  return printf('%s|%d|%s|%s', a:e.bufnr ? bufname(a:e.bufnr) : '', a:e.lnum, a:e.type, tr(a:e.text, "\n", '/'))
endfunction
function! Made() abort
  call Tell(['cursor ' . expand('%') . ':' . line('.') . ':' . col('.') . '.'])
  call Tell(map(filter(getqflist(), 'v:val.valid'), '"entry " . Entry(v:val)'))
endfunction
END

# edits FILE COMMAND: opens the file in a Vim that has the files as a package.
edits() {
    : >out
    PATH=$work/bin:$PATH SHELL=/bin/sh vim -es -N -u NONE -i NONE -n --cmd 'set encoding=utf-8 packpath=.' \
        --cmd 'packloadall | filetype plugin on' -S tell.vim -c 1 -c "$2" -c 'qall!' -- "$1" </dev/null >err 2>&1 ||
        bad "Vim ends with an error"
}
# makes NAME FILE LINE...: writes a scenario whose given lines begin at line 3, and runs :make in it.
makes() {
    name=$1 file=$2
    shift 2
    printf '%s\n' 'fencepost 1' 'scenario "At 12:30:00: a title"' "$@" >"./$file"
    edits "$file" 'silent make | call Made()'
}
lands() { says "cursor $file:$1."; }
entries() { if [ "$(grep -c '^entry ' out)" -eq "$1" ]; then good; else bad "does not have $1 entries"; fi; }

makes "several errors" a.fence 'case one holds' 'node a' 'a:' '  wrok 1s' '  effect "é:3:4: error: x" kye 1'
lands 6:3
says "entry a.fence|6|e|unknown step 'wrok'"
entries 2
edits a.fence 'silent make | cnext | call Made()'
lands 7:29

for odd in 'a folder/two words.fence' "it's \$(a) #1 100%!.fence" 'week 1: a:1.fence'; do
    makes "a file named $odd" "$odd" 'case one holds' 'node a' 'a: wrok 1s'
    lands 5:4
done

makes "a warning" a.fence 'case one holds' 'node a' 'a: let x = 1'
lands 5:8
says "entry a.fence|5|w|variable 'x' is never used"
makes "a note" a.fence 'case one holds' 'node a' 'table app_locks' 'a: insert app_locks/x who me'
says 'entry a.fence|5|n|no rule'

printf '%s\n' 'fencepost 1' 'protocol p' '  to acquire:' '    hold for "1s' >'a folder/my protocol.fence'
makes "an error in a protocol, from the scenario" 'a folder/a.fence' 'use "my protocol.fence"' 'case one holds'
lands 3:5
says '(in my protocol.fence:4)'
name="an error in a protocol, from its own file" file='a folder/my protocol.fence'
edits "$file" 'silent make | call Made()'
lands 4:14

makes "an error without a column" a.fence 'case one holds' 'node a' 'a: work 1s' 'after a crashes: pause a'
lands 6:1
makes "an error without a line" a.fence '  decided-by effect-key' 'case one holds' 'node a' 'a: work 1s'
says 'entry a.fence|0|e|decided-by effect-key'
makes "an error in a run" 'a folder/a.fence' 'case one holds' 'node a' 'a:' '  let x = 0' '  require 1 / x = 1'
lands 7:3
says '|7|e|division by zero'
entries 1

makes "failed expectations" 'a folder/a.fence' 'case one holds' 'store db' 'node a' 'a: write db 1' \
    '[one] at end: expect db = 2' "at end: $(printf '%100s' '')expect db = 3"
lands 7:22
says '|7|E|failed expectation/found: db was 1'
entries 2
edits "$file" 'silent make | cnext | call Made()'
lands 8:1

makes "a wrong prediction" a.fence 'case one holds' 'case two violates effect-once' 'node a' 'a: effect "mail"'
says 'entry |0||FAIL  two  holds, but the file expects'
entries 1
name="options of :make"
edits a.fence 'silent make --case one | call Made()'
lands 1:1
entries 0

name="the settings, and how they are undone"
settings='call Tell([join([&filetype, &commentstring, &expandtab, &shiftwidth, &makeprg], "/")])'
edits new.fence "$settings | set filetype=text | $settings"
says 'fence/# %s/1/2/fencepost run'
says '/0/8/make'

conclude
