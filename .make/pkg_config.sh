#!/bin/sh
# SPDX-License-Identifier: MIT
#
# pkg_config.sh INCLUDEDIR LIBDIR: prints fencepost.pc.
escaped() { printf '%s\n' "$1" | sed "s/[ \"'#\\\\]/\\\\&/g"; }
cat <<END
includedir=$(escaped "$1")
libdir=$(escaped "$2")

Name: fencepost
Description: Runs your own C code in a deterministic simulator
Version: $(sed -n 's/^#define VERSION "\(.*\)"/\1/p' fencepost.c)
Cflags: -I\${includedir}
Libs: -L\${libdir} -lfencepost
END
