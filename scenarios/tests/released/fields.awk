# Prints the path of every field of the JSON that it reads, like .cases.violations.node.
NR == 1 && !/^[[{]("|\{|$)/ { exit }
{
    gsub(/\\./, "")
    n = split($0, piece, "\"")
    for (i = 1; i <= n; i += 2) {
        if (piece[i] ~ /^:/)
            print path[depth] = path[depth - 1] "." piece[i - 1]
        depth += gsub(/\{/, "", piece[i]) - gsub(/\}/, "", piece[i])
    }
}
