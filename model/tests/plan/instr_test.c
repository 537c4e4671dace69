/* SPDX-License-Identifier: MIT
 *
 * instr_test.c - a member of a union in struct instr can be read only from a step that has it.
 */
#include "model/plan/instr.h"

#include "sim/tests/test.h"

static void read_acquire_mode(void *k) { (void)instr_acquire_mode(k); }
static void read_shared(void *k) { (void)instr_shared(k); }
static void read_open(void *k) { (void)instr_open(k); }
static void read_other_replica(void *k) { (void)instr_other_replica(k); }
static void read_sync(void *k) { (void)instr_sync(k); }
static void read_token_expr(void *k) { (void)instr_token_expr(k); }
static void read_due_expr(void *k) { (void)instr_due_expr(k); }

static bool fails(void (*reader)(void *), struct instr k) { return test_asserts(reader, &k, NULL); }

TEST("reading a member that the opcode does not have fails")
{
    CHECK(!fails(read_acquire_mode, (struct instr){.op = OP_CLAIM}));
    CHECK(fails(read_acquire_mode, (struct instr){.op = OP_JUMP}));
    CHECK(!fails(read_due_expr, (struct instr){.op = OP_LEAD}));
    CHECK(fails(read_token_expr, (struct instr){.op = OP_LEAD}));
}

TEST("reading a member that only another form of the step has fails")
{
    CHECK(!fails(read_shared, (struct instr){.op = OP_SET_ENTRY, .var = NONE16}));
    CHECK(fails(read_shared, (struct instr){.op = OP_SET_ENTRY, .var = 0}));
    CHECK(!fails(read_open, (struct instr){.op = OP_HOLD, .expr = NONE32}));
    CHECK(fails(read_open, (struct instr){.op = OP_HOLD, .expr = 0}));
    const struct instr with = {.op = OP_CONFIGURE, .replica_mode = REPLICA_WITH};
    CHECK(!fails(read_other_replica, with));
    CHECK(fails(read_sync, with));
}

TEST("no opcode has both a token and a due time")
{
    for (uint32_t op = 0; op < n_ops; op++) {
        const struct instr k = {.op = (uint8_t)op};
        CHECK(!step_takes_token_expr(&k) || !step_takes_due_expr(&k));
    }
}
