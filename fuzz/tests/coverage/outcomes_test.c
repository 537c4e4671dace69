/* SPDX-License-Identifier: MIT
 *
 * outcomes_test.c - no opcode is forgotten, and the outcomes of leases appear only under the faults that cause them.
 */
#include "fuzz/coverage/outcomes.h"

#include <stdio.h>

#include "scenarios/tests/played.h"
#include "sim/tests/test.h"

#define HAS(outcome) (1U << OUTCOME_##outcome)

/* Adds the outcomes of each line to its opcodes. */
static void play(const char *text, uint32_t of_op[UINT8_MAX])
{
    struct played_case p = played(text, NULL, 0);
    struct run *r = REPLAY(CASE_COMPILED(p.compiled));
    struct arena arena = {0};
    struct steps s = {0};
    struct outcomes got;
    const bool read = r != NULL && steps_record(&s, r, &(struct run_options){0}, &arena) && outcomes_of_run(&s, &got);
    CHECK(read);
    for (uint32_t pc = 0; read && pc < s.p->n_code; pc++)
        if (s.p->code[pc].line < LINES_MAX)
            of_op[s.p->code[pc].op] |= got.of_line[s.p->code[pc].line];
    arena_free(&arena);
    run_free(r);
    played_free(&p);
}

TEST("each opcode has an outcome in a run, or a reason to have none")
{
    static const char *const programs[] = {
        ("fencepost 2\nlock l central ttl 3s\nstore db\nnode a\na:\n  acquire l\n  keep l\n  work 2s\n  check l\n"
         "  fence db\n  write db/x 1\n  read db/x as x\n  require x = 1\n  delete db/x\n  effect \"mail\"\n  ping db\n"
         "  release l\n  force-release l\n"),
        ("fencepost 2\nqueue q lease 3s\nnode a\na:\n  enqueue q \"1\"\n  claim q as j\n  heartbeat j\n  fail j\n"
         "  claim q as k\n  complete k\n  reap q\n  requeue job \"1\"\n"),
        ("fencepost 2\ntable t at db\n  row x n 0\nnode a\na:\n  open db ttl 3s as s\n  keep s\n  wait 2s\n"
         "  insert t/y n 1\n  read t/x as r\n  delete t/y\n  transaction db:\n    update t/x set n 2\n  close s\n"),
        ("fencepost 2\nserver db replicas 2\nnode a\na:\n  configure db.1 async\n  demote db.1\n"
         "  promote db.2\n  attach db.1 to db.2\n  power-off db.1\n"),
        ("fencepost 2\nnode a b\na:\n  lead\n  send b \"hi\"\n  wait 1s\nb:\n  receive\n  power-off a\n")};
    static const char *const reason[UINT8_MAX] = {
        [OP_STOP] = "it asks nobody",
        [OP_END] = "it asks nobody",
        [OP_EXIT] = "it asks nobody",
        [OP_RESIGN] = "it asks nobody",
        [OP_CONNECT] = "it only chooses where later requests go",
        [OP_WORK] = "it has one only if a lost lease stops it",
        [OP_WAIT] = "it has one only if a lost lease stops it",
        [OP_WAIT_UNTIL] = "it has one only if a lost lease stops it",
        [OP_HOLD] = "the `acquire` or `keep` of its lock has them",
        [OP_RETURN] = "the `acquire` or `release` of its lock has them",
        [OP_DECIDE] = "it has one only if it violates a rule",
        [OP_EXPECT] = "it has one only if it violates a rule",
        [OP_SEND] = "it waits for no answer, and the `receive` has them",
        [OP_SAVE] = "the steps that set and read its variables have them",
        [OP_NATIVE] = "gcov measures code in C",
    };
    uint32_t of_op[UINT8_MAX] = {0};
    for (size_t i = 0; i < sizeof programs / sizeof *programs; i++)
        play(programs[i], of_op);
    for (uint32_t op = 0; op < n_ops; op++) {
        const bool is_excused = reason[op] != NULL || op_table[op].properties & (IS_SILENT | IS_CONTROL);
        if (of_op[op] == 0 && !is_excused)
            printf("opcode %u ('%s') has no outcome\n", (unsigned)op, op_table[op].word);
        CHECK(of_op[op] != 0 || is_excused);
        CHECK(!is_excused || !(op_table[op].properties & IS_REQUEST));
    }
}

static uint32_t of_lock(enum op op, const char *lock, const char *nodes, const char *fault)
{
    char text[400];
    uint32_t of_op[UINT8_MAX] = {0};
    (void)snprintf(text, sizeof text,
                   "fencepost 2\nlock l %s ttl 9s\nnode %s\n%s:\n  acquire l\n  keep l\n  work 30s\n "
                   " release l\n%s\n",
                   lock, nodes[1] == '\0' ? "a" : "a b", nodes, fault);
    play(text, of_op);
    return of_op[op];
}

TEST("a renewal counts as unanswered only if the lease ends while it waits")
{
    CHECK(of_lock(OP_KEEP, "central", "a", "at 1s: drop a -> l") == HAS(RENEWS));
    CHECK(of_lock(OP_KEEP, "central", "a", "at 1s: crash a") == 0);
    CHECK(of_lock(OP_KEEP, "central", "a, b", "at 1s: pause a for 15s") == (HAS(RENEWS) | HAS(RENEWAL_REFUSED)));
    CHECK(of_lock(OP_KEEP, "central", "a", "at 1s: partition a | l") == HAS(RENEWAL_UNANSWERED));
    CHECK(of_lock(OP_KEEP, "quorum voters 3", "a", "at 4s: partition a | l.1") == HAS(RENEWS));
    CHECK(of_lock(OP_KEEP, "quorum voters 3", "a", "at 1s: partition a | l.1 l.2") == HAS(RENEWAL_UNANSWERED));
    CHECK(of_lock(OP_KEEP, "etcd", "a", "at 1s: partition a | etcd") == HAS(RENEWAL_UNANSWERED));
}

TEST("waiting for a holder differs from getting no answer, and from finding no majority")
{
    CHECK(of_lock(OP_ACQUIRE, "central", "a", "") == HAS(SUCCEEDS));
    CHECK(of_lock(OP_ACQUIRE, "central", "a, b", "") == (HAS(SUCCEEDS) | HAS(WAITS)));
    CHECK(of_lock(OP_ACQUIRE, "redis-nx", "a, b", "") == (HAS(SUCCEEDS) | HAS(WAITS)));
    CHECK(of_lock(OP_ACQUIRE, "etcd", "a, b", "") == (HAS(SUCCEEDS) | HAS(WAITS)));
    CHECK(of_lock(OP_ACQUIRE, "central", "a", "at 0s: drop a -> l") == (HAS(SUCCEEDS) | HAS(RETRIES)));
    CHECK(of_lock(OP_ACQUIRE, "quorum voters 3", "a, b", "") == (HAS(SUCCEEDS) | HAS(WAITS)));
    CHECK(of_lock(OP_ACQUIRE, "quorum voters 3", "a", "at 0s: partition a | l.1") == HAS(SUCCEEDS));
    CHECK(of_lock(OP_ACQUIRE, "quorum voters 3", "a", "at 0s: partition a | l.1 l.2") == HAS(NO_MAJORITY));
}
