/* SPDX-License-Identifier: MIT
 *
 * program_analysis_test.c - the table of opcodes is consistent, and model/program/ is right about compiled programs.
 */
#include <string.h>

#include "model/program/access.h"
#include "model/program/graph.h"
#include "model/program/summary.h"
#include "scenarios/src/language/syntax/words.h"
#include "scenarios/tests/language/compiling.h"
#include "sim/tests/test.h"

static const char world[] = "fencepost 2\nscenario \"x\"\nlock l central ttl 5s\nstore s\ntable t\n  row 1 a 0 b 0\n"
                            "node v w\nv:\n  acquire l\n  write s/k 1\n  update t/1 set a 1 b 1\n  receive\nw:\n";

/* The first instruction of w's program is code[0]. */
static const struct model_plan *program(const char *lines, const struct instr **code)
{
    const struct compiled *c = plan_behind(world, lines);
    if (c == NULL)
        return NULL;
    *code = &c->model.code[c->model.clients[1].code];
    return &c->model;
}

/* A bit for each variable; those of `my.` begin at bit 32. */
static void note_read(void *bits, struct var_span v) { *(uint64_t *)bits |= UINT64_C(1) << (v.first + 32 * v.shared); }

static uint64_t reads(const struct model_plan *p, const struct instr *k)
{
    uint64_t bits = 0;
    step_reads(p, k, note_read, &bits);
    return bits;
}

static bool is_step_word(const char *word)
{
#define X(name, ...) strcmp(word, name) == 0 ||
    return STEP_WORDS(X) false;
#undef X
}

TEST("the word of an opcode is a step of the language, and names no other opcode")
{
    for (uint32_t op = 0; op < n_ops; op++)
        if (op_table[op].word[0] != '\0')
            CHECK(is_step_word(op_table[op].word) && op_of_word(op_table[op].word) == op);
    CHECK_EQ(op_of_word(""), NONE32);
}

TEST("the properties of an opcode do not contradict each other")
{
    for (uint32_t op = 0; op < n_ops; op++) {
        const struct instr k = {.op = (uint8_t)op};
        const enum var_use var = op_of(&k)->var;
        CHECK(!step_is(&k, IS_SILENT) || !step_is(&k, CAN_FAIL | IS_REQUEST | HAS_LENGTH | SLEEPS | CHANGES_DATA));
        CHECK(!step_is(&k, ASSIGNS) || step_is(&k, COMPUTES));
        CHECK(!step_is(&k, COMPUTES) || var == VAR_VALUE || var == VAR_UPDATED || var == VAR_SHARED ||
              step_sets_entries(&k));
        CHECK(!step_is(&k, ACTS_AS_HOLDER) || step_is(&k, CHECKS_LEASE));
        CHECK(!step_is(&k, CHECKS_LEASE | TAKES_LIMIT) || step_is(&k, CAN_FAIL));
        CHECK(!step_is(&k, ASKS_FOR_GRANT) || step_is(&k, GETS_GRANT));
        CHECK_EQ(step_is(&k, ON_DATA), step_is(&k, READS_DATA | WRITES_DATA));
    }
}

TEST("a row is set together with its columns, also when `let` empties it")
{
    const struct instr *k;
    const struct model_plan *p = program("  read t/1 as r\n  let my.x = r.b\n  let r = none\n  send v \"k\" n my.x\n",
                                         &k);
    if (p == NULL)
        return;
    CHECK(step_sets(p, &k[0]).first == 0 && step_sets(p, &k[0]).n == 3);
    CHECK(span_has(step_sets(p, &k[1]), (struct var_ref){0, true}));
    CHECK(!span_has(step_sets(p, &k[1]), (struct var_ref){0, false}));
    CHECK_EQ(step_sets(p, &k[2]).n, 3);
    CHECK_EQ(step_sets(p, &k[3]).n, 0);
}

TEST("a step reads the variables of its value, its key, its token, its statement and its message")
{
    const struct instr *k;
    const struct model_plan *p = program("  let a = me\n  let b = 2\n  let my.c = 3\n  write s/[a] 1 token b\n"
                                         "  update t/1 set a 1 where 2 = my.c\n  send v \"k\" n 1, m b\n",
                                         &k);
    if (p == NULL)
        return;
    CHECK_EQ(reads(p, &k[0]), 0);
    CHECK_EQ(reads(p, &k[3]), 3);
    CHECK_EQ(reads(p, &k[4]), UINT64_C(1) << 32);
    CHECK_EQ(reads(p, &k[5]), 2);
}

TEST("an `if` has two successors, and nothing follows `raise` or `stop`")
{
    const struct instr *k;
    const struct model_plan *p = program("  if me = \"w\":\n    raise refused\n  else:\n    stop\n  work 1s\n", &k);
    if (p == NULL)
        return;
    const uint32_t first = (uint32_t)(k - p->code);
    const struct branches b = branches_of(p, k);
    CHECK(b.then == &k[1] && b.otherwise == &k[3] && b.end == &k[4]);
    struct arena arena = {0};
    struct worklist steps = worklist_new(&arena, p->n_code);
    worklist_add(&steps, first);
    for (uint32_t pc; worklist_take(&steps, &pc);)
        worklist_add_successors(&steps, p->code, pc);
    CHECK(memcmp(&steps.reached[first], (const uint8_t[]){1, 1, 0, 1, 0}, 5) == 0);
    arena_free(&arena);
}
