#!/bin/sh
# rebuild.sh RELEASE: prints the scenarios of that release, by applying the deltas of all releases up to it.
#
# A delta is the output of `diff -n`. `dLINE COUNT` deletes lines, and `aLINE COUNT` adds the next COUNT lines after LINE.
# Both count the lines of the text before the delta.
export LC_ALL=C
cd "$(dirname "$0")" || exit 3
release=$1
sums=$(awk -v release="$release" '$1 == release { print $3, $4 }' releases.txt)
[ -n "$sums" ] || { echo "rebuild.sh: releases.txt has no $release" >&2 && exit 2; }

text=$(awk -v release="$release" '
function copy_up_to(last) { while (done < last) after[++n_after] = before[++done] }

function apply(delta,    command, word, line, i) {
    done = n_after = 0
    while ((getline command <delta) > 0) {
        split(substr(command, 2), word, " ")
        if (command ~ /^d/) {
            copy_up_to(word[1] - 1)
            done += word[2]
        } else {
            copy_up_to(word[1] + 0)
            for (i = 0; i < word[2] + 0 && (getline line <delta) > 0; i++) after[++n_after] = line
        }
    }
    close(delta)
    copy_up_to(n_before)
    for (n_before = 0; n_before < n_after; n_before++) before[n_before + 1] = after[n_before + 1]
}

/^#/ { next }
{ apply($1 ".delta") }
$1 == release { exit }
END { for (i = 1; i <= n_before; i++) print before[i] }' releases.txt)

if [ "$(printf '%s\n' "$text" | cksum | awk '{ print $1, $2 }')" != "$sums" ]; then
    echo "rebuild.sh: the scenarios of $release do not have the checksum in releases.txt. Was a delta edited?" >&2
    exit 1
fi
printf '%s\n' "$text"
