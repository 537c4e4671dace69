" SPDX-License-Identifier: MIT
" Recognizes Fencepost scenarios. Written by `fencepost editors`.
autocmd BufNewFile,BufRead *.fence setlocal filetype=fence
