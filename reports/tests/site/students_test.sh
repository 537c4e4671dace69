#!/bin/sh
# SPDX-License-Identifier: MIT
#
# students_test.sh: the student edition has no answers and no dead links, and its files can be graded.
# Nightly: it writes the pages of all lessons twice.
. sim/tests/outside.sh

cp -R "$tree/scenarios/lessons" lessons
check "the teacher's edition" 0 report -o teacher lessons
check "the student edition" 0 report --students -o students lessons "$tree/scenarios/start/balance.fence"
holds_not students/index.html balance.html
check "it overwrites no lesson" 2 report --students -o lessons lessons
complains 'needs a new folder'

# Each file as it is, and as a reader sees it.
for edition in teacher students; do
    sed "p; s/<[^>]*>//g; s/&#39;/'/g; s/&quot;/\"/g; s/\\\\\"/\"/g; s/&lt;/</g; s/&gt;/>/g" $edition/* |
        tr -s ' ' >$edition.text
done
only_for_teacher() {
    holds teacher.text "$1"
    holds_not students.text "$1"
}

name="only the teacher gets answers"
for words in -answers.html 'Reveal the table' 'data-cell="' 'For the teacher' 'A plan for 90' lessons/0; do
    only_for_teacher "$words"
done
cat students/*.fence >files
holds_not files decided-by

mkdir solved
for key in lessons/*.key; do
    name=$(basename "$key" .key)
    only_for_teacher "$(cat "$key")"
    only_for_teacher "$(sed -n 's/^  lesson "\(.*\)"/\1/p' "lessons/$name.fence")"
    holds "students/$name-lesson.html" "href=\"$name.fence\""
    holds "students/$name-lesson.html" "cp $name.fence mine.fence"
    sed -E 's/^  (lesson|decided-by) .*//' "lessons/$name.fence" >blanked
    same blanked "students/$name.fence"
    line=$(sed -n 's/.*This is line \([0-9]*\).*/\1/p' "students/$name-lesson.html")
    sed "${line}s|[^ ].*|$(cat "$key")|" "students/$name.fence" >"solved/$name.fence"
done
check "the files run" 0 run students
check "with its key, each file passes" 0 run --grade solved

name="every link leads somewhere"
grep -ho '<a href="[^"#]*' students/*.html | cut -d'"' -f2 | sort -u >links
while read -r link; do
    if [ -e "students/$link" ]; then good; else bad "$link"; fi
done <links

name="the search knows what the lessons are about"
sed -n '/<template>/,/<\/template>/p' students/index.html >topics
for word in Paxos Raft split-brain; do holds topics $word; done

conclude
