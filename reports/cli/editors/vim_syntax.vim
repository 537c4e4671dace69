" SPDX-License-Identifier: MIT
" Colours for Fencepost scenarios. Written by `fencepost editors`, from the table of words.
if exists('b:current_syntax')
  finish
endif
let b:current_syntax = 'fence'

syntax case match
syntax spell notoplevel
syntax sync maxlines=1

" Of the patterns that match at one place, the last wins. The grammar for VS Code has the same ones, in reverse.

" A name is taken whole, so no other pattern begins inside it.
syntax match fenceName /\v[./]=\w%(\w|-\>@!)*|\.\./ transparent contains=NONE

" On long lists of words, the older engine (\%#=1) is ten times as fast.
function! s:Words(group, words, options) abort
  execute 'syntax match' a:group '"\%#=1\v%(' . a:words . ')%(\w|/|-\>@!)@!"' a:options
endfunction

call s:Words('fenceKeyword', '{{keyword}}', '')
call s:Words('fenceProtocol', '{{protocol}}', '')
call s:Words('fenceError', '{{error}}', '')
call s:Words('fenceRule', '{{rule}}', '')
call s:Words('fenceSafeguard', '{{safeguard}}', '')
call s:Words('fenceNumber', '%(\d+%(\.\d+)=%(h|ms|m|s|us|ns|ppm))+|#=\d+', '')

" A statement begins a line, or follows a colon or a [mark].
syntax cluster fenceFirst contains=fenceMark,fenceStatement,fenceFault,fenceProgram
syntax match fenceStart /^\s*\|:\s*/ transparent contains=NONE nextgroup=@fenceFirst
syntax match fenceMark /\[[^]"#]*\]/ contained nextgroup=@fenceFirst skipwhite
call s:Words('fenceStatement', '{{statement}}', 'contained')
call s:Words('fenceFault', '{{fault}}', 'contained')

" The nodes that run a program, as in `w1, w2.beat:`.
syntax match fenceProgram /\%#=1\v%(%({{statement}}) *:)@!\w[-0-9A-Za-z_.*]*%( *, *\w[-0-9A-Za-z_.*]*)*\ze *:/ contained

" The kind of a protocol's parameter, as in `ttl DURATION = 30s`.
syntax match fenceKind /\v%(^ +%(%({{statement}}) +\u+ *%(#|$))@![-0-9A-Za-z_]+ +)@<=\u{4,}\ze *%(\=|#|$)/

syntax match fenceComment /#\d\@!.*/ contains=@Spell
syntax match fenceEscape /\\["\\]/ contained
syntax region fenceString start=/"/ skip=/\\./ end=/"\|$/ contains=fenceEscape

highlight default link fenceComment Comment
highlight default link fenceError Constant
highlight default link fenceEscape SpecialChar
highlight default link fenceFault Special
highlight default link fenceKeyword Type
highlight default link fenceKind Type
highlight default link fenceMark PreProc
highlight default link fenceNumber Number
highlight default link fenceProgram Function
highlight default link fenceProtocol Identifier
highlight default link fenceRule Constant
highlight default link fenceSafeguard Identifier
highlight default link fenceStatement Statement
highlight default link fenceString String
