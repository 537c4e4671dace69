" SPDX-License-Identifier: MIT
" Settings for Fencepost scenarios. Written by `fencepost editors`.
if exists('b:did_ftplugin')
  finish
endif
let b:did_ftplugin = 1

" A tab in the indentation is an error, and a hyphen is part of a name.
setlocal expandtab shiftwidth=2 softtabstop=2 autoindent iskeyword+=-
setlocal comments=b:# commentstring=#\ %s formatoptions-=t
compiler fence

let b:undo_ftplugin = 'setlocal et< sw< sts< ai< isk< com< cms< fo< mp< efm< | unlet! b:current_compiler'
