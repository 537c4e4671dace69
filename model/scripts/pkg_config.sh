#!/bin/sh
# SPDX-License-Identifier: MIT
#
# pkg_config.sh INCLUDEDIR LIBDIR: prints fencepost.pc.
# Its two flags change nothing without a sanitizer. With one, they let each report become a finding.
escaped() { printf '%s\n' "$1" | sed "s/[ \"'#\\\\]/\\\\&/g"; }
cat <<END
includedir=$(escaped "$1")
libdir=$(escaped "$2")

Name: fencepost
Description: Runs your own C code in a deterministic simulator
Version: $(sed -n 's/^#define VERSION "\(.*\)"/\1/p' fencepost.c)
Cflags: -I\${includedir} -fsanitize-recover=address -fno-sanitize-recover=undefined
Libs: -L\${libdir} -lfencepost
END
