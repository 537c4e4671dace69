#!/bin/sh
# SPDX-License-Identifier: MIT
#
# lesson_pages_test.sh: a class gets its questions before any answer, and a teacher gets everything in two files.
# Slow: it writes the pages of all lessons.
. sim/tests/outside.sh

cp -R "$tree/scenarios/lessons" lessons
check "the lessons" 0 report -o pages lessons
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
holds pages/lessons-answers.html "keys releases the lock of b on keys/job (requested by a)"
holds pages/lessons-worksheets.html "billing causes the side effect &quot;charge card 20&quot;"
holds pages/lessons-answers.html "keys sets keys/job.owner = none"

name="safeguards are named as the file names them"
for page in pages/04-blind-to-sleep-worksheet.html pages/04-blind-to-sleep.html; do
    holds $page ">without safe-clock with lease-check<"
    holds_not $page "without store-token"
done
holds pages/04-blind-to-sleep.html '"clause":"without safe-clock with lease-check"'
holds_not pages/03-whose-timestamp-worksheet.html Safeguards

name="the list has goals, the plan and the terms"
holds pages/lessons.html "You learn:"
holds pages/lessons.html "<td>Sum up, "
holds pages/lessons-terms.html "Fencing token:"

rm lessons/README.md lessons/0[3-9]*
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
