# shellcheck shell=sh
# Sourced by the scripts that write pages.
#
#   at_once FUNCTION...   runs them side by side, and says every ten seconds which are left. What each prints is shown
#                         when it ends. It fails if one of them does.

# A pipeline stays in the foreground, so Ctrl-C reaches every part. It would not reach a job that began with "&".
run_parts() {
    if [ $# -eq 0 ]; then
        watch_parts
        return
    fi
    part=$1
    shift
    {
        result='done'
        ("$part") >"$logs/$part.log" 2>&1 </dev/null || { result=FAILED && : >"$logs/failed"; }
        echo "$result: $part, after $(($(date +%s) - begun)) s" | tr _ ' ' | cat "$logs/$part.log" - >&2
        rm "$logs/$part.log" "$logs/left/$part"
    } | run_parts "$@"
}

watch_parts() {
    seconds=0
    while left=$(ls -m "$logs/left") && [ -n "$left" ]; do
        [ $((seconds % 10)) -ne 0 ] || echo "working on $left" | tr _ ' ' >&2
        seconds=$((seconds + 1))
        sleep 1
    done
}

at_once() {
    logs=${BUILD:?}/log/at_once_$$ begun=${begun:-$(date +%s)}
    rm -rf "$logs"
    mkdir -p "$logs/left" || return
    for part; do : >"$logs/left/$part"; done
    run_parts "$@"
    [ ! -e "$logs/failed" ] && rm -r "$logs"
}
