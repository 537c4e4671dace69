# shellcheck shell=sh
# Sourced before sim/tests/outside.sh by the tests of installations.

# links_resolve DOCDIR: the manual is there, and every relative link of every page leads to a file.
links_resolve() {
    is_there "$1/scenarios/manual/README.md"
    find -L "$1" -name '*.md' | while IFS= read -r page; do
        grep -oE '\]\([^)#]+|(src|href)="[^"#]+' "$page" | sed -E 's/^(\]\(|[a-z]+=")//' | while IFS= read -r link; do
            case $link in *:*) ;; *) [ -e "${page%/*}/$link" ] || printf '%s: %s\n' "$page" "$link" ;; esac
        done
    done >broken
    if [ -s broken ]; then bad "broken links: $(cat broken)"; else good; fi
}
