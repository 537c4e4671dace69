# Prints "file:line: what" for each form in a script that the tools of macOS or FreeBSD lack, or read otherwise.
function breach(what) { print FILENAME ":" FNR ": not on macOS or FreeBSD: " what }
function runs(command) { return $0 ~ ("(^|[;&|({]|then|do|if|!) *(" command ")") }

/^ *#/ { next }
{
    # Each sed or grep, with its options and its first quoted argument.
    rest = " " $0
    while (match(rest, /[ (|](sed|grep)( -[A-Za-z]+)* ('[^']*|"[^"]*)/)) {
        call = substr(rest, RSTART + 1, RLENGTH - 1)
        rest = substr(rest, RSTART + RLENGTH)
        if (call !~ /^[a-z]+( -[A-Za-z]+)* -[A-Za-z]*[EF]/ && call ~ /\\[|+?]/)
            breach("\\|, \\+ or \\? in a basic regular expression; use -E")
        if (call ~ /^sed/ && call ~ /\\[nrt]/ && call !~ /\\\\[nrt]|\$\(printf/)
            breach("\\n, \\r or \\t in sed; use sed_lines of sim/tests/outside.sh, or awk")
    }
}
runs("sed( -[A-Za-z]+)* -[A-Za-z]*[iz] |grep( -[A-Za-z]+)* -[A-Za-z]*P") { breach("sed -i, sed -z or grep -P") }
runs("(timeout|realpath|tac|shuf|md5sum|sha[0-9]+sum) ") { breach("a command of GNU's coreutils") }
runs("nproc") && !/getconf/ { breach("nproc; use getconf _NPROCESSORS_ONLN") }
runs("readlink -f|stat -c|date -d|date [^;|]*%N|xargs -d|head -[nc] *-[0-9]|install -D|echo -[ne] |find .* -printf") {
    breach("an option of GNU's")
}
/(^|[ {;])printf? [^(){};|']* (==|!=|<=?) / { breach("a comparison in the arguments of print needs parentheses") }
/\$\(wc -[clw][^()]*\)" !?= / { breach("wc pads its number with blanks; compare with -eq") }

/\$\{[A-Za-z_0-9]+:?[-=+?]([^}]*[^}$])?\{/ { breach("a brace within ${NAME:-...}, which bash 3.2 ends at the first }") }
