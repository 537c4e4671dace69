# Reads lines of "WORKLOAD PROGRAM NS COUNT CHECK", with Fencepost first in each round of a workload.
# COUNT is events or states. CHECK is the simulated time for hold, and the transitions for lock.
function median(values, row,    sorted, i, k) {
    for (i = 1; i <= rounds[row]; i++) {
        for (k = i; k > 1 && sorted[k - 1] > values[row, i]; k--) sorted[k] = sorted[k - 1]
        sorted[k] = values[row, i]
    }
    return sorted[int((rounds[row] + 1) / 2)]
}

$2 == "Fencepost" { our_ns = $3; our_count = $4; our_check = $5 }
{
    # Each simulator orders the events of one nanosecond in its own way, so the simulated times drift apart a little.
    slack = $1 == "lock" ? 0 : our_check / 200
    if (NF != 5 || $4 != our_count || $5 < our_check - slack || $5 > our_check + slack) {
        print "bench-peers: the work differs: expected " our_count " and " our_check " in: " $0
        failed = 1
        exit 1
    }
    row = sprintf("%-10s %-20s %8d %-6s", $1, $2, $4, $1 == "lock" ? "states" : "events")
    if (++rounds[row] == 1) rows[++n] = row
    cost[row, rounds[row]] = $3 + 0
    ratio[row, rounds[row]] = $3 / our_ns
}
END {
    if (failed) exit 1
    printf "%-10s %-20s %15s %9s %7s\n", "workload", "program", "work", "ns each", "ratio"
    for (i = 1; i <= n; i++) printf "%s %9.1f %7.2f\n", rows[i], median(cost, rows[i]), median(ratio, rows[i])
    print "All did the same work. Above a ratio of 1, Fencepost is faster. .github/CONTRIBUTING.md has the method."
}
