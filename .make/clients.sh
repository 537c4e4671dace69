# shellcheck shell=sh
# use_clients BUILD FOLDER: puts what make deps has unpacked for the tests of real programs where those can read it, also
# as `nobody`. Debian's Python comes first, because it has the client libraries.
use_clients() {
    chmod 755 "$2"
    [ ! -d "$1/clients" ] || cp -R "$1/clients/." "$2"
    PATH=$2/bin:/usr/bin:$PATH
}
