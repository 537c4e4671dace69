" SPDX-License-Identifier: MIT
" Writes the buffer to `out` as Vim colours it, with <class:text> around each coloured piece. colours_test.sh judges it.

" A group counts only if it leads to a colour.
function! s:Class(id) abort
  return synIDtrans(a:id) == a:id ? '' : tolower(synIDattr(a:id, 'name')[len('fence'):])
endfunction

function! s:Painted(number) abort
  let line = getline(a:number)
  let ids = map(range(1, len(line)), 'synID(a:number, v:val, 1)') + [-1]
  let [painted, from] = ['', 0]
  for to in filter(range(1, len(line)), 'ids[v:val] != ids[v:val - 1]')
    let [class, text] = [s:Class(ids[from]), line[from : to - 1]]
    let painted .= class ==# '' ? text : '<' . class . ':' . text . '>'
    let from = to
  endfor
  return painted
endfunction

call writefile(map(range(1, line('$')), 's:Painted(v:val)'), 'out')
