#!/bin/sh
# make deb: writes $BUILD/fencepost_VERSION_ARCH.deb. It needs no root. DEBFULLNAME and DEBEMAIL name the maintainer.
set -eu
. .make/release.sh
. .make/own_files.sh

for tool in dpkg-deb dpkg-architecture dpkg-buildflags dpkg-gencontrol dpkg-shlibdeps strip; do
    have $tool || { echo "make deb needs $tool. On Debian or Ubuntu: apt install dpkg-dev" >&2 && exit 1; }
done

maintainer="${DEBFULLNAME:-Fencepost contributors} <${DEBEMAIL:-maintainers@fencepost.invalid}>"
package=$BUILD/fencepost_${version}_$(dpkg-architecture -qDEB_HOST_ARCH).deb
built=$BUILD/deb
make_stage
trap 'rm -rf "$work" "$package.part"' EXIT
root=$work/debian/tmp # where dpkg's tools look
share=$root/usr/share
doc=$share/doc/fencepost
mkdir -p "$root/DEBIAN"

# --- the files ---

# `make install` takes this playground if it is up to date.
mkdir -p "$built"
may_replace "$built/playground.html" BUILD
echo "$BUILD/playground.html" | marked | with_each cp -pu -t "$built"
flags() { DEB_BUILD_MAINT_OPTIONS=hardening=+all DEB_CFLAGS_MAINT_STRIP=-g dpkg-buildflags --get "$1"; }
echo "Building with Debian's flags in $built. This takes about a minute."
$MAKE -s -j"$JOBS" SAY=@ BUILD="$built" CFLAGS="$(flags CFLAGS)" CPPFLAGS="$(flags CPPFLAGS)" LDFLAGS="$(flags LDFLAGS)" \
    COLD_CFLAGS=-O1 COLDEST_CFLAGS=-O1 DESTDIR="$root" prefix=/usr install
rm "$share/fencepost/$LIST" # dpkg keeps a list of its own

strip --remove-section=.comment --remove-section=.note "$root/usr/bin/fencepost"
strip -D --strip-debug --remove-section=.comment "$root/usr/lib/libfencepost.a"
gzip -9n "$share/man/man1/fencepost.1"
mv "$share/zsh/site-functions" "$share/zsh/vendor-completions"
# Debian's policy for Vim wants an addon in a folder of its own, linked in as a package.
mv "$share/vim/vimfiles" "$share/vim-fencepost"
mkdir -p "$share/vim/vimfiles/pack/dist-bundle/start"
ln -s ../../../../../vim-fencepost "$share/vim/vimfiles/pack/dist-bundle/start/fencepost"
mv "$doc/LICENSE" "$doc/copyright"
ln -s copyright "$doc/LICENSE" # for links from README.md
libc=/usr/share/doc/wasi-libc/copyright
if [ -f "$doc/playground.html" ] && [ -f $libc ]; then
    printf '\nplayground.html contains parts of wasi-libc, under these terms:\n\n' | cat - $libc >>"$doc/copyright"
fi

# --- what Debian says about them ---

cat >"$work/debian/changelog" <<END
fencepost ($version) unstable; urgency=medium

  * Fencepost $version.

 -- $maintainer  $(date -uR -d "@$SOURCE_DATE_EPOCH")
END
gzip -9n <"$work/debian/changelog" >"$doc/changelog.gz"

cat >"$work/debian/control" <<END
Source: fencepost
Section: devel
Priority: optional
Maintainer: $maintainer

Package: fencepost
Architecture: any
Depends: \${shlibs:Depends}
Description: deterministic simulator for locks, leases and job queues
 Fencepost reads a short text file that describes a system. It runs that
 system with pauses, crashes, lost messages, network splits and wrong clocks,
 and shows the moment when two workers do the same job. It can search for such
 failures, and it comes with a library of scenarios and lessons.
 .
 It can also run your own programs in virtual time. It never connects to your servers.
END

(cd "$root" && find usr -type f -exec md5sum {} + | sort -k 2 >DEBIAN/md5sums)
(cd "$work" && dpkg-shlibdeps debian/tmp/usr/bin/fencepost && dpkg-gencontrol)
# dpkg-deb only lowers times to SOURCE_DATE_EPOCH, and a folder may have inherited the setgid bit.
find "$root" -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} + -type d -exec chmod g-s {} +
dpkg-deb --root-owner-group -Zxz --build "$root" "$package.part" >/dev/null
mv "$package.part" "$package"
echo "$package"
