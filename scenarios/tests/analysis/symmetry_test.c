/* SPDX-License-Identifier: MIT
 *
 * symmetry_test.c - each way in which two nodes can differ, beside a similar case in which they are alike.
 */
#include "scenarios/src/analysis/symmetry.h"

#include <stdio.h>

#include "scenarios/tests/language/compiling.h"
#include "sim/tests/test.h"

struct pair {
    const char *differ, *alike; /* lines that follow the first steps of the program of a and b */
};

static uint16_t process_called(const struct compiled *c, char letter)
{
    uint16_t process = 0;
    while (name(c, c->sim.processes[process].name)[0] != letter || name(c, c->sim.processes[process].name)[1] != '\0')
        process++;
    return process;
}

static void expect_symmetry(const char *world, const char *lines, bool are_alike)
{
    const struct compiled *c = plan_behind(world, lines);
    if (c == NULL)
        return;
    const bool is_right = nodes_are_alike(c, process_called(c, 'a'), process_called(c, 'b')) == are_alike;
    if (!is_right)
        printf("    a and b should %s with:\n%s", are_alike ? "be alike" : "differ", lines);
    CHECK(is_right);
}

static void expect_pairs(const char *world, const struct pair *pairs, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        expect_symmetry(world, pairs[i].differ, false);
        expect_symmetry(world, pairs[i].alike, true);
    }
}

TEST("nodes differ if a statement sorts their names, or takes the first of their rows")
{
    static const char world[] = "fencepost 2\nstore db\ntable t\nnode a b\na, b:\n  write db/x me\n";
    static const struct pair pairs[] = {
        {"  insert t/[next] who me n 1\n  read first t by who\n",
         "  insert t/[next] who me n 1\n  read first t by n\n"},
        {"  read db/x as x\n  insert t/[next] who x\n  read first t by who down\n",
         "  write db/y \"text\"\n  read db/y as x\n  insert t/[next] who x\n  read first t by who down\n"},
        {"  insert t/[me] n 1\n  read first t where n = 1\n", "  insert t/[me] n 1\n  read t/[me] where n = 1\n"},
        {"  insert t/[me] n 1\n  read first t by n\n", "  insert t/[me] n next\n  read first t by n\n"},
        {"  insert t/[me] n next\n  update t/[me] set n 7\n  read first t by n\n",
         "  insert t/[me] n next m 1\n  update t/[me] set m 7\n  read first t by n\n"},
        {"  read db/x as x\n  insert t/[x] n 1\n  delete first t\n",
         "  read db/x as x\n  insert t/[x] n 1\n  write db/y count t\n"},
        {"  insert t/[me] n 1\n  update all t set n 2\n", "  insert t/[next] n 1\n  update all t set n 2\n"}};
    expect_pairs(world, pairs, sizeof pairs / sizeof *pairs);
}

TEST("nodes differ if a requirement, an ignored place or a lossy link names only one of them")
{
    static const char world[] = "fencepost 2\nstore db a 0 b 0\nnode a b\na, b:\n  write db/[me] 1\n";
    static const struct pair pairs[] = {
        {"ignore db/a\n", "ignore db/a\nignore db/b\n"},
        {"a.side: effect \"a\"\nb.side: effect \"b\"\nignore effect \"a\"\n",
         "a.side: effect \"a\"\nb.side: effect \"b\"\n"},
        {"sometimes: expect db/a > db/b\n", "sometimes: expect db/a > db/b\nsometimes: expect db/b > db/a\n"},
        {"a.side: effect \"a\"\nb.side: effect \"b\"\nalways: expect effect \"a\" at most once\n",
         "a.side, b.side: effect \"mail\"\nalways: expect effect \"mail\" at most 2 times\n"},
        {"net a -> db loss 5%\n", "net loss 5%\n"}};
    expect_pairs(world, pairs, sizeof pairs / sizeof *pairs);
}

TEST("nodes differ if a requirement reads a variable of only one of them")
{
    static const char world[] = "fencepost 2\nnode a b\na, b:\n  let my.bad = 0\n";
    static const struct pair pairs[] = {
        {"always: expect a.my.bad = 0\n", "always: expect a.my.bad = 0\nalways: expect b.my.bad = 0\n"},
        {"always: expect b.my.bad = 0\n", "always: expect a.my.bad = 0 and b.my.bad = 0\n"}};
    expect_pairs(world, pairs, sizeof pairs / sizeof *pairs);
}

TEST("nodes differ if a loop over them computes something that depends on their order")
{
    static const char world[] = "fencepost 2\nstore db\nnode a b c\na, b, c:\n  let n = 0\n  let v[me] = 1\n";
    static const struct pair pairs[] = {
        {"  for p in others: let n = v[p]\n  write db/x n\n", "  for p in others: let n = n + v[p]\n  write db/x n\n"},
        {"  for p in others: let n = n * 2 + v[p]\n  write db/x n\n",
         "  for p in others: let n = max(n, v[p] * 2)\n  write db/x n\n"},
        {"  for p in others:\n    let n = n + 1\n    let v[p] = n\n  write db/x v[me]\n",
         "  for p in others:\n    let n = n + 1\n    let v[p] = v[p] + 1\n  write db/x v[me]\n"},
        {"  for p in others: let v[p] = count v\n  write db/x v[me] + n\n",
         "  for p in others:\n    let m = n + 1\n    let v[p] = m\n  write db/x v[me]\n"},
        {"  for p in others: let v[p] = unique\n  write db/x v[me] + n\n",
         "  for p in others:\n    if v[p] = 1: let n = 1\n  write db/x n\n"},
        {"  for p in others: let v[p] = n\n  write db/x p\n", "  for p in others: let v[p] = n\n  write db/x v[me]\n"}};
    expect_pairs(world, pairs, sizeof pairs / sizeof *pairs);
}

TEST("nodes differ if they compare names that came from a table or a message")
{
    static const char world[] = "fencepost 2\ntable t\n  row 1 who none n 0\nnode a b\na, b:\n"
                                "  update t/1 set who me n 1\n  read t/1 as r\n  send others \"hi\" who r.who n r.n\n"
                                "  receive as m\n";
    static const struct pair pairs[] = {{"  if m.who < me: stop\n", "  if m.who = me or m.n < r.n: stop\n"},
                                        {"  if m.from > r.who: stop\n", "  if m.from != r.who: stop\n"}};
    expect_pairs(world, pairs, sizeof pairs / sizeof *pairs);
}
