" SPDX-License-Identifier: MIT
" Makes :make run the current scenario. Written by `fencepost editors`.
if exists('current_compiler')
  finish
endif
let current_compiler = 'fence'

CompilerSet makeprg=fencepost\ run\ %:S

" Errors, warnings and notes begin at the margin. An indented line only quotes the file, whatever it looks like.
let s:level = '%\%%(error: %\|warning: %\|note: %\)%\@=%t%*[a-z]: %m'
let s:formats = map(['%f:%l:%c: ', '%f:%l: ', '%f: '], '"%\\S%\\@=" . v:val . s:level')

" An error in the middle of a run. Vim would drop a plain blank at the start of a format.
let s:formats += ['%[ ]         %\S%\@=%f:%l: %trror: %m']

" A failed expectation. The caret gives its column, unless the start of a long line is left out.
let s:formats += ['%E          %f:%l: %\%%(failed expectation%$%\)%\@=%m']
let s:formats += ['%Z            %\%%(found: %\)%\@=%m', '%Z            ... %.%#', '%C            %p^%.%#', '%C            %.%#']

" Any other case that is not as expected has no place, but it must not go unnoticed.
let s:formats += ['%[ ] %\%%(FAIL %\%%(%.%# expectations%\= failed%$%\|%.%# stops at an error%$%\)%\@!%\)%\@=%m']

execute 'CompilerSet errorformat=' . escape(join(s:formats, ','), ' \|')
