#!/bin/sh
# toolchain.sh FOLDER: installs GCC 16 and Node.js 26 there, and prints the folder to put on the PATH.
# It is for the workflow's Debian 12, which has only older ones. It needs micromamba and libc6-dev, on x86-64.
set -eu
mkdir -p "$1/bin"
folder=$(cd "$1" && pwd)
micromamba create -y -q -p "$folder/conda" --override-channels -c conda-forge \
    gcc_impl_linux-64=16 gxx_impl_linux-64=16 nodejs=26 >&2

# conda-forge's compilers bring a libc of their own, but the tests link with Debian's libraries.
system='--sysroot=/ -B/usr/lib/x86_64-linux-gnu -idirafter /usr/include/x86_64-linux-gnu'
for name in cc gcc c++ g++; do
    printf '#!/bin/sh\nexec "%s" %s "$@"\n' "$folder/conda/bin/x86_64-conda-linux-gnu-$name" "$system" >"$folder/bin/$name"
    chmod +x "$folder/bin/$name"
done
ln -sf "$folder/conda/bin/x86_64-conda-linux-gnu-gcov" "$folder/bin/gcov"
ln -sf "$folder/conda/bin/node" "$folder/conda/bin/npm" "$folder/bin"
echo "$folder/bin"
