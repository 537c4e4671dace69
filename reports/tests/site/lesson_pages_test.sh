#!/bin/sh
# SPDX-License-Identifier: MIT
#
# lesson_pages_test.sh: a class gets its questions before any answer, and a teacher gets everything in two files.
# Nightly: it writes the pages of all lessons.
. sim/tests/outside.sh

uncoloured() { sed -E 's/<\/?span[^>]*>//g' "$@"; }
holds_code() { uncoloured "$1" >code && holds code "$2"; }

cp -R "$tree/scenarios/lessons" lessons
check "the lessons" 0 report -o pages lessons
silent
prints_nothing
holds pages/index.html '<a href="lessons.html"><b>Start with lesson 1</b>15 lessons'
holds pages/lessons.html '<a href="10-charged-and-not-recorded-lesson.html">'
name="the list has them in the order of their names"
grep -o 'href="[0-9]*-[a-z-]*-lesson.html' pages/lessons.html >out
if [ "$(wc -l <out)" -eq 15 ] && sort -c out; then good; else bad "$(cat out)"; fi
page=pages/02-seventy-nine-seconds-lesson.html
holds_code $page '<mark>[yours]    ping wal</mark>'
holds $page '<a href="02-seventy-nine-seconds.html#predict=1">'
holds $page 'fencepost fuzz --reach cut:renewal lessons/02-seventy-nine-seconds.fence'
holds $page 'Next: <a href="03-whose-timestamp-lesson.html">'
name="what a student gets tells no expectation and no answer"
for page in pages/*-lesson.html pages/*-worksheet.html; do
    uncoloured "$page" | grep -nE ': expect |^case |^ask ' >out
    if [ ! -s out ]; then good; else bad "$page: $(cat out)"; fi
done
sheet=pages/02-seventy-nine-seconds-worksheet.html
holds $sheet '<td>1.000s<td>rs-a pauses for 1m19s'
name="the worksheet ends before the question"
if grep -q '<td>80\.0' $sheet; then bad "tells what happens at 80 s"; else good; fi
answers=pages/02-seventy-nine-seconds-answers.html
holds $answers '<td>80.002s<td>wal stores 150 for rs-a (token 1)'
holds $answers '<td>150<td>100'
holds_code $answers '<mark>[yours] fence wal</mark>'
name="no page of a lesson has a script, and every link leads somewhere"
if grep -lF '<script' pages/*-lesson.html pages/*-worksheet.html pages/*-answers.html pages/lessons.html >out; then
    bad "$(cat out)"
else
    good
fi
for page in pages/*-lesson.html pages/*-worksheet.html pages/*-answers.html pages/lessons.html; do
    grep -o 'href="[^"#]*' "$page" | cut -c7- >links
    while read -r link; do
        if [ -s "pages/$link" ]; then good; else bad "$page: $link"; fi
    done <links
done
for file in lessons/*.fence; do
    name=$(basename "$file" .fence)
    # All the text that a student sees before answering.
    sed '/^<details>/,$d' "pages/$name-lesson.html" | cat - "pages/$name-worksheet.html" pages/lessons.html |
        sed "s/<[^>]*>//g; s/&#39;/'/g; s/&quot;/\"/g" >before
    holds before "$(sed -n 's/^ask [^"]*"\(.*\)"/\1/p' "$file" | head -n 1)"
    holds_not before "$(sed -n 's/^scenario "\(.*\)"/\1/p; s/^  lesson "\(.*\)"/\1/p' "$file")"
    holds_not before "$(cat "lessons/$name.key")"
    holds_not before "$name"
    holds_not before violates
    holds_not before "] may "
    holds "pages/$name-lesson.html" "$name.html#predict=1&amp;projector=1"
    holds "pages/$name-answers.html" "<h2>Why</h2>"
    holds "pages/$name-answers.html" "The usual wrong answer"
done

name="a lesson has boxes to tick, and its picture only after them"
for page in pages/*-lesson.html; do
    sed '/^<details>/,$d' "$page" >before
    holds before '<label><input type="radio"'
    holds_not before '<svg'
    holds "$page" 'class="timeline'
    holds_not "$page" playground.html
done
holds_not pages/lessons-worksheets.html '<svg'
mkdir -p mixed/below
cp lessons/01-*.fence mixed/below/first.fence
sed 's/for 15s/for 15001ms/' lessons/01-*.fence >mixed/own.fence
check "only a lesson that the playground has links to it" 0 report -o linked --see playground.html=Play mixed
holds linked/below/first-lesson.html 'href="../playground.html#lesson=01-a-lock-that-stops-nobody"'
holds_not linked/own-lesson.html playground.html

name="only the answers name the fix"
for file in lessons/*.fence; do
    page=pages/$(basename "$file" .fence)
    moral=$(sed -n "s/'/\\&#39;/g; s/^  lesson \"\\(.*\\)\"/\\1/p" "$file")
    holds "$page-answers.html" "$moral"
    uncoloured "$page.html" "$page-lesson.html" "$page-worksheet.html" pages/index.html >given
    for words in "$moral" 'would have stopped' 'Prevented by <b>' '  decided-by '; do holds_not given "$words"; done
done
for fix in 01:store-token 07:unchanged 08:'key shard' 11:'sync all' 12:power-off; do
    uncoloured pages/"${fix%:*}"-*-lesson.html pages/"${fix%:*}"-*-worksheet.html >given
    holds_not given "${fix#*:}"
done
uncoloured pages/13-*-leaders.html pages/13-*-lesson.html pages/13-*-worksheet.html pages/index.html >given
# shellcheck disable=SC2016 # the backticks are text
for words in 'save my' '`save`' 'not saved'; do holds_not given "$words"; done
# In these two, the line to change names the safeguard, and the lesson's page has to show that line.
holds_not pages/04-blind-to-sleep-worksheet.html safe-clock
holds_not pages/05-a-vote-cast-twice-worksheet.html durable-grant

name="one file has all worksheets, and one all answers"
articles() { sed -n '/^<article>/,/^<\/article>/p' "$@"; }
for part in worksheet answers; do
    articles pages/[0-9]*-$part.html >single
    articles pages/lessons-$part*.html >together
    is_there together
    same single together
done

name="events are sentences"
holds pages/lessons-worksheets.html "client-2 writes storage/x = 2 (token 2)"
holds pages/lessons-worksheets.html "storage stores storage/x = 2 for client-2 (token 2)"
holds pages/lessons-answers.html "keys releases the lock of b on keys/job at the request of a"
holds pages/lessons-worksheets.html "billing causes the side effect &quot;charge card 20&quot;"
holds pages/lessons-answers.html "keys sets keys/job.owner = none"

name="safeguards are named as the file names them"
holds pages/04-blind-to-sleep.html ">without safe-clock with lease-check<"
holds_not pages/04-blind-to-sleep.html "without store-token"
holds $sheet ">with store-token"
holds pages/04-blind-to-sleep.html '"clause":"without safe-clock with lease-check"'
holds_not pages/03-whose-timestamp-worksheet.html Safeguards

name="the list has goals, the plan and the terms"
holds pages/lessons.html "You learn:"
holds pages/lessons.html "<td>Sum up, "
holds pages/lessons.html "<summary>A second class, on consensus</summary>"
holds pages/lessons-terms.html "Fencing token:"

rm lessons/README.md lessons/0[3-9]* lessons/1[1-5]*
echo wirte >lessons/02-seventy-nine-seconds.key
head -c 1048577 /dev/zero >lessons/10-charged-and-not-recorded.md
check "no link leads to missing terms or to a lesson with errors" 2 report -o fewer lessons
holds fewer/lessons.html 01-a-lock
holds_not fewer/lessons.html 02-seventy
holds_not fewer/lessons.html lessons-terms
name="a lesson's table is empty on the worksheet, and filled behind a click and in the answers"
lesson=pages/02-seventy-nine-seconds
holds $lesson-worksheet.html 'The table to fill in'
holds_not $lesson-worksheet.html 'data-cell='
holds $lesson-lesson.html '<summary>Reveal the table</summary>'
holds $lesson-answers.html '<td class="harm" data-cell="0 worker-pauses">'
holds $lesson-answers.html '<td class="two" data-cell="1 worker-pauses">'
holds_not pages/lessons-answers.html '<td class="open"'
holds pages/lessons.html 'the playground needs no installing'

conclude
