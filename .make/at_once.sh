# shellcheck shell=sh
# Sourced by the scripts that write pages, after .make/steps.sh.
#
#   at_once FUNCTION...   runs them side by side, and shows a terminal which are left. What each prints is shown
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
        ("$part") >"$logs/$part.log" 2>&1 </dev/null || echo "FAILED: $part" | tr _ ' ' | tee "$logs/failed" >>"$logs/$part.log"
        progress
        cat "$logs/$part.log" >&2
        rm "$logs/$part.log" "$logs/left/$part"
    } | run_parts "$@"
}

watch_parts() {
    while left=$(ls -m "$logs/left") && [ -n "$left" ]; do
        progress "$(($(date +%s) - begun))s: working on $(echo "$left" | tr '_\n' '  ')"
        sleep 1
    done
    progress
}

at_once() {
    logs=${BUILD:?}/log/at_once_$$ begun=${begun:-$(date +%s)}
    rm -rf "$logs"
    mkdir -p "$logs/left" || return
    for part; do : >"$logs/left/$part"; done
    run_parts "$@"
    [ ! -e "$logs/failed" ] && rm -r "$logs"
}
