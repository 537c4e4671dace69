#!/bin/sh
# SPDX-License-Identifier: MIT
#
# install_home_test.sh: after `make install` into a home folder, the line that it prints lets a node in C build.
# Slow: it links and installs the program.
built=${FENCEPOST:-build/fencepost}
. sim/tests/outside.sh
unset PKG_CONFIG_PATH MAKEFLAGS

name="a node in C builds after an install without root"
if ! command -v pkg-config >/dev/null || [ ! -f "${fencepost%/*}/libfencepost.a" ]; then
    skip "it needs pkg-config, and libfencepost.a beside the program"
    conclude
    exit
fi
prefix="$work/Ann's home/.local"
installs() {
    "${MAKE:-make}" -s -C "$tree" -o "$built" -o "${built%/*}/libfencepost.a" BUILD="${built%/*}" DESTDIR= \
        PLAYGROUND=no install prefix="$prefix" >out 2>err || bad "make install fails"
}
installs
says 'export PKG_CONFIG_PATH='
eval "$(grep '^  export PKG_CONFIG_PATH=' out)"
"$prefix/bin/fencepost" new c-election -o node >out
if "${MAKE:-make}" -C node CFLAGS=-O0 >out 2>err; then good; else bad "make fails"; fi

name="if pkg-config finds the library, there is no such advice"
installs
says_not PKG_CONFIG_PATH
conclude
