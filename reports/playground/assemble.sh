#!/bin/sh
# assemble.sh WASM OUT.html: joins the program, the library, the styles and the scripts into one page.
# Run it from the top of the repository. It takes every .js and .css file of its own folder.
set -eu
export LC_ALL=C
[ $# -eq 2 ] || { echo "usage: assemble.sh WASM OUT.html" >&2 && exit 2; }
wasm=$1 out=$2 here=reports/playground
trap 'rm -f "$out.part" "$out.gz" "$out.library"' EXIT

# The page may use only what it holds or makes itself.
policy="default-src 'none'; script-src 'unsafe-inline' 'wasm-unsafe-eval'; style-src 'unsafe-inline'; worker-src blob:"
policy="$policy; img-src data: blob:; base-uri 'none'; form-action 'none'"

# In order. viewer.js is left out, because it starts a report's page.
script_files() {
    grep -o 'viewer_[a-z_]*\.js' reports/embedded.h | sed 's|^|reports/page/viewer/|'
    printf '%s\n' $here/thread.js $here/engine.js $here/app.js
    printf '%s\n' "$here"/*.js | grep -Ev '/(thread|engine|app|start|wasi|worker|.*_test)\.js$'
    find $here -name start.js
}

# Those that have their lines to themselves or follow a statement, and the indentation. The worker's script still says
# the licence.
without_comments() {
    awk '/^ *\/\*/ && !/\*\/./ { inside = 1 } !inside && NF { print } /\*\// { inside = 0 }' |
        sed 's/^ *//; s|\([;,{}]\) */\* [^*]*\*/$|\1|; s|/\*\* @type {[^*]*} \*/ ||g'
}

# Base 91 needs two characters for 13 bits, which makes the page 7 % smaller than base 64 does. The digits are the
# characters from "#" on, with "~" in place of "<", which could end the element. The low bits come first.
base91() {
    od -An -v -tu1 | awk '
        function put(   group) {
            group = word % 8192; word = int(word / 8192); bits -= 13
            printf "%s%s%s", digit[group % 91], digit[int(group / 91)], (++groups % 2000 ? "" : "\n")
        }
        BEGIN { for (i = 0; i < 91; i++) digit[i] = sprintf("%c", 35 + i); digit[25] = "~" }
        { for (f = 1; f <= NF; f++) { word += $f * 2 ^ bits; bits += 8; if (bits >= 13) put() } }
        END { if (bits > 0) put() }'
}

packed() { # ID FILE
    gzip -9n <"$2" >"$out.gz"
    echo "<script type=\"text/plain\" id=\"$1\" data-bytes=\"$(wc -c <"$out.gz" | tr -d ' ')\">"
    base91 <"$out.gz"
    echo
    echo '</script>'
}

styles() {
    echo "<meta http-equiv=\"Content-Security-Policy\" content=\"$policy\">"
    echo '<link rel="icon" href="data:,"><style>'
    cat reports/page/page.css reports/page/viewer/viewer.css reports/check/check.css "$here"/*.css | without_comments |
        sed -E 's/([:;,{]) +/\1/g; s/ +([{}])/\1/g'
    echo '</style>'
}

scripts() {
    awk 'FNR == 1 { printf "\f%s\f", FILENAME } { print }' "$here"/*.fence scenarios/start/*.fence scenarios/seeds/*.fence \
        scenarios/systems/*.fence scenarios/incidents/*.fence scenarios/lessons/*.fence scenarios/lessons/[0-9]*.md \
        >"$out.library"
    packed packed-library "$out.library"
    packed packed-program "$wasm"
    echo '<script type="text/plain" id="worker-script">"use strict";'
    echo '/* SPDX-License-Identifier: MIT */'
    cat $here/wasi.js $here/worker.js | without_comments
    echo '</script><script>"use strict";'
    script_files | xargs cat | without_comments
    echo '</script>'
}

while IFS= read -r line; do
    case $line in
    '<!-- styles -->') styles ;;
    '<!-- scripts -->') scripts ;;
    *) printf '%s\n' "$line" ;;
    esac
done <$here/page.html >"$out.part"
mv "$out.part" "$out"
