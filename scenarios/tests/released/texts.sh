#!/bin/sh
# texts.sh: prints how FENCEPOST reads each scenario of each release: whether it compiles, and the checksum of its
# canonical text. A file that an earlier release had with the same bytes is left out.
. sim/tests/outside.sh

: >known
awk '!/^#/ { print $1 }' "$tree/scenarios/tests/released/releases.txt" | while read -r release; do
    released_library "$release" >scenarios.txt || exit 3
    unpack_files scenarios.txt
    sed -n 's/^==> //p' scenarios.txt | xargs cksum | grep -vxFf known >new
    cat new >>known
    while read -r _ _ file; do
        "$fencepost" run --dry "$file" >out 2>err
        reading="status $?"
        case $file in *.fence) reading="$reading, text $("$fencepost" run --format fence "$file" 2>err | cksum)" ;; esac
        echo "$release $file = $reading"
    done <new
done
