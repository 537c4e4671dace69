#!/bin/sh
# Programs have the names that they have on Linux, and files the devices, inode numbers and link counts.
# shellcheck disable=SC2016 # the nodes' shells expand these variables
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"
compile identity
identity=$PWD/identity

# script FILE INTERPRETER: it prints each name that /proc has for it, without slashes, because a trace shortens paths.
script() {
    printf '#!%s\n' "$2" >"$1"
    cat >>"$1" <<'END'
echo "${0##*/}: $(cat /proc/$$/comm) $(cut -d ' ' -f 2 /proc/$$/stat) $(grep Name /proc/$$/status | cut -f 2)"
tr '\0/' '|_' </proc/$$/cmdline
echo
END
    chmod 755 "$1"
}
mkdir bin
script job.sh /bin/sh
script bin/a-script-whose-name-is-longer-than-that-of-its-interpreter '/bin/sh -e'
script nested "$PWD/job.sh option"
printf '#!./identity own_name\n' >"by-identity-$(seq -s '' 60)"
printf '#!./loop\n' >loop
chmod 755 by-identity* loop
ln -s job.sh link.sh
ln -s identity alias
same_as_linux './job.sh 1 2 && ./link.sh && $PWD/job.sh && bin/a-* && PATH=bin:$PATH && $(ls bin) x'
same_as_linux 'cp job.sh new.sh && ./new.sh && ./nested x && ! LC_ALL=C env ./loop'
same_as_linux './alias own_name && ./by-identity* && cp identity copy && ./copy own_name'
same_as_linux './identity start_in . alias own_name && ./identity start_in . job.sh x'

name='a script finds its other instance'
if command -v pgrep >/dev/null; then
    once=o$$.sh
    printf '#!/bin/sh\npgrep -c -x %s\n[ $# = 1 ] || "$0" again\n' "$once" >"$once"
    chmod 755 "$once"
    same_as_linux "./$once"
    says 'w prints: 2'
else
    skip 'pgrep is missing (make deps)'
fi

mkdir links && cd links || exit 3
echo x >a
for link in b c d e; do ln a "$link"; done
count='stat -c %h a'
same_as_linux "rm b && $count && echo >>a && $count && ln a f && $count && : >x && mv x c && $count &&\
 $identity move a d && $count && exec 3<a && rm a d e f && stat -L -c %h /dev/fd/3"
same_as_linux "$identity two_readers"

name='a project on another filesystem than the copies'
other=$(mktemp -d /dev/shm/fencepost.XXXXXX) && trap 'rm -rf "$work" "$other"' EXIT
if [ -d "$other" ] && [ "$(stat -c %d "$other")" != "$(stat -c %d "$work")" ]; then
    chmod 755 "$other"
    mkdir -p "$other/project/old" && cd "$other/project" || exit 3
    touch old/changed old/moved old/untouched
    mkdir -m 777 "$work/elsewhere"
    same_as_linux "mkdir -p new/deep && : >new/deep/file && : >old/file && echo >>old/changed && mv old/moved new &&\
 find old new -xdev | sort && stat -c '%n %d' old/* new/* && stat -f -c '%n %T %i' . old/* new/* &&\
 $identity entries old new new/deep && rm -r --one-file-system new"
    same_as_linux "$identity move old/file $work/elsewhere/file && ! LC_ALL=C ln old/file $work/elsewhere/link"
    says 'cross-device link'
else
    skip '/dev/shm is missing, or lies on the same filesystem'
fi
conclude
