/* SPDX-License-Identifier: MIT
 *
 * instr.h - one instruction of a program. The row of its opcode in ops.h says which members it uses.
 *
 * An unused member is NONE16 or NONE32 if it is an index, and otherwise 0. But in a union it has the value of the
 * member that the opcode does use. So read the members of the three unions through instr_MEMBER(), which asserts the
 * opcode. Only those named any_* are read directly, by code that treats all members of a union alike.
 */
#ifndef FENCEPOST_MODEL_INSTR_H
#define FENCEPOST_MODEL_INSTR_H

#include "model/plan/ops.h"
#include "model/plan/roster.h"
#include "sim/types/sim_plan.h"

enum acquire_mode { ACQUIRE_BLOCK, ACQUIRE_TRY, ACQUIRE_WITHIN };
enum jump_mode {
    JUMP_PLAIN,
    JUMP_BREAK,
    JUMP_CONTINUE,
    JUMP_AGAIN, /* to the next round of `repeat:` */
    JUMP_OK,    /* to `on ok:`. After a failure the program goes on with the next instruction instead */
    JUMP_ROLLBACK
};
enum every_mode { EVERY_PLAIN, EVERY_POLLS /* the loop has a `break`, so the run waits for it */ };
enum begin_mode { BEGIN_PLAIN, BEGIN_REPEATABLE };
/* What a statement does at a locked row. By default a change waits, and a read ignores the lock. */
enum locked_mode { LOCKED_DEFAULT, LOCKED_WAIT, LOCKED_SKIP, LOCKED_NOWAIT };
enum step_flag {
    WRITE_IF_UNCHANGED = 1,
    WRITE_TOKEN_EXPR = 2,
    STEP_IN_SECTION = 128, /* of a custom lock */
    STEP_AFTER_LOSS = 4,   /* it stands below `on lease-lost:` or `on zombie:` */
    STEP_TIMES_HOLD = 64,  /* a `let` that reads `monotonic` for the length of a `hold for` */
    STEP_IN_TRANSACTION = 32,
    STEP_IN_SCRIPT = 16,
    STEP_SHARED = 8 /* `acquire LOCK shared` */
};

struct instr {
    uint8_t op;
    union {
        uint8_t any_mode; /* only to hash or compare whichever of the others it has */
        uint8_t acquire_mode, jump_mode, every_mode, begin_mode, locked_mode, replica_mode; /* enums of these names */
        uint8_t section;                                                                    /* enum lock_section */
        uint8_t holds_anyway;                                                               /* 1: `hold ... anyway` */
        uint8_t never_waits; /* 1: a `release` below `on sigterm` or `on exception`, which drain-first leaves alone */
        uint8_t has_limit;   /* 1: `receive within` or `until` */
    };
    uint8_t flags;   /* enum step_flag */
    uint8_t replica; /* 1 + the replica that it names, also by `orders.2/7`; 0: none */
    uint16_t lock;
    uint16_t for_lock; /* `for LOCK`: what the step acts for; NONE16: the thread's latest grant */
    uint16_t reg;      /* a register, which is one key of a store */
    uint16_t store;
    uint16_t var; /* within the client's variables */
    uint16_t process;
    name_id text;
    uint16_t queue;
    uint16_t job;     /* a job that the file names */
    uint16_t job_var; /* a variable that holds a job or row */
    uint16_t for_var; /* `for job`: the variable of what the step acts for. Excludes for_lock */
    uint16_t table;
    uint16_t row;
    union {
        uint16_t any_operand; /* only to hash or compare whichever of the others it has */
        uint16_t raises;      /* 1 + an enum error, or RAISES_FAILURE + an enum model_failure; 0: neither */
        uint16_t range;       /* 1 + its index in the sim's ranges; 0: the time is fixed */
        uint16_t batch;       /* the most jobs that it claims; 0: one job, and no batch */
        uint16_t n_emptied;   /* as the columns of a row, in `let row = none` */
        uint16_t n_vars;
        uint16_t shared;        /* which `my.` variable */
        uint16_t open;          /* index into the plan's opens */
        uint16_t send;          /* index into the plan's sends */
        uint16_t other_replica; /* 1 + that replica; 0: expr names it */
        uint16_t sync;          /* as a replica_set has it */
    };
    bool for_none; /* `for none`: the write is under no lock or job */
    uint32_t statement;
    uint32_t expr; /* index of its first struct expr_op; the last is EX_END */
    union {
        uint32_t any_expr; /* only to visit whichever of the others it has */
        uint32_t token_expr;
        uint32_t due_expr; /* `until DUE`: a time on the node's boottime clock. Such a step has no token_expr */
    };
    uint32_t name_expr; /* `[EXPR]`: it names a node, a replica or a key, in place of `process`, `replica` or `reg` */
    uint32_t jump;
    uint32_t line;       /* of the scenario file, for the trace and for errors */
    uint32_t origin;     /* which line of a protocol this is, for errors; 0: none */
    uint32_t step_end;   /* in a step that a queue's protocol makes: the instruction behind that step; else 0 */
    uint32_t condition;  /* how many instructions back the nearest `if` or `require` is that leads here; 0: none */
    uint32_t below_head; /* if it begins the block of an `on` or `else`: how many lines below that word it is */
    ns duration;
    ns within;           /* see TAKES_LIMIT; 0: none is given */
    struct ids handlers; /* `on ERROR:` blocks of this step: rows of plan->handlers */
};

static inline const struct op_row *op_of(const struct instr *k) { return &op_table[k->op]; }

/* Whether its opcode has any of these properties, or all of them. */
static inline bool step_is(const struct instr *k, uint32_t properties)
{
    return (op_of(k)->properties & properties) != 0;
}
static inline bool step_is_all(const struct instr *k, uint32_t properties)
{
    return (op_of(k)->properties & properties) == properties;
}

/* Whether it comes from a protocol, such as `redis-nx`, and not from a program that the user wrote. */
static inline bool step_is_from_protocol(const struct instr *k) { return k->origin != 0; }
/* Whether it also is no part of a queue step that the user wrote. The renewals of a lease are an example. */
static inline bool step_is_protocols_own(const struct instr *k) { return step_is_from_protocol(k) && k->step_end == 0; }

/* --- the members of the unions ------------------------------------------------------------------------------------ */

static inline enum acquire_mode instr_acquire_mode(const struct instr *k)
{
    ASSERT(step_is(k, ASKS_FOR_GRANT));
    return (enum acquire_mode)k->acquire_mode;
}

static inline enum jump_mode instr_jump_mode(const struct instr *k)
{
    ASSERT(k->op == OP_JUMP);
    return (enum jump_mode)k->jump_mode;
}

static inline enum every_mode instr_every_mode(const struct instr *k)
{
    ASSERT(k->op == OP_EVERY_NEXT);
    return (enum every_mode)k->every_mode;
}

static inline enum begin_mode instr_begin_mode(const struct instr *k)
{
    ASSERT(k->op == OP_BEGIN);
    return (enum begin_mode)k->begin_mode;
}

static inline enum locked_mode instr_locked_mode(const struct instr *k)
{
    ASSERT(step_is(k, ON_ROW));
    return (enum locked_mode)k->locked_mode;
}

static inline bool step_has_replica_mode(const struct instr *k) { return step_is(k, ON_REPLICA) || k->op == OP_PING; }
static inline enum replica_mode instr_replica_mode(const struct instr *k)
{
    ASSERT(step_has_replica_mode(k));
    return (enum replica_mode)k->replica_mode;
}

static inline enum lock_section instr_section(const struct instr *k)
{
    ASSERT(k->op == OP_RETURN);
    return (enum lock_section)k->section;
}

static inline bool instr_holds_anyway(const struct instr *k)
{
    ASSERT(k->op == OP_HOLD);
    return k->holds_anyway != 0;
}

static inline bool instr_has_limit(const struct instr *k)
{
    ASSERT(k->op == OP_RECEIVE);
    return k->has_limit != 0;
}

static inline uint16_t instr_raises(const struct instr *k)
{
    ASSERT(k->op == OP_REQUIRE);
    return k->raises;
}

static inline uint16_t instr_range(const struct instr *k)
{
    ASSERT(step_is(k, HAS_RANGE));
    return k->range;
}

static inline uint16_t instr_batch(const struct instr *k)
{
    ASSERT(k->op == OP_CLAIM);
    return k->batch;
}

static inline uint16_t instr_n_emptied(const struct instr *k)
{
    ASSERT(k->op == OP_LET);
    return k->n_emptied;
}

static inline uint16_t instr_n_vars(const struct instr *k)
{
    ASSERT(k->op == OP_RETURN);
    return k->n_vars;
}

static inline bool step_sets_entries(const struct instr *k)
{
    return op_of(k)->var == VAR_ENTRY || op_of(k)->var == VAR_ENTRIES;
}
static inline uint16_t instr_shared(const struct instr *k)
{
    ASSERT(op_of(k)->var == VAR_SHARED || (step_sets_entries(k) && k->var == NONE16));
    return k->shared;
}

static inline uint16_t instr_open(const struct instr *k)
{
    ASSERT(step_is(k, ON_SESSION) || (k->op == OP_HOLD && k->expr == NONE32));
    return k->open;
}

static inline uint16_t instr_send(const struct instr *k)
{
    ASSERT(k->op == OP_SEND);
    return k->send;
}

static inline bool step_configures(const struct instr *k, enum replica_mode mode)
{
    return k->op == OP_CONFIGURE && instr_replica_mode(k) == mode;
}
static inline bool step_names_other_replica(const struct instr *k)
{
    return k->op == OP_ATTACH || step_configures(k, REPLICA_WITH) || step_configures(k, REPLICA_WITHOUT);
}
static inline uint16_t instr_other_replica(const struct instr *k)
{
    ASSERT(step_names_other_replica(k));
    return k->other_replica;
}

static inline uint16_t instr_sync(const struct instr *k)
{
    ASSERT(step_configures(k, REPLICA_SET_SYNC));
    return k->sync;
}

static inline bool step_takes_token_expr(const struct instr *k)
{
    return step_is_all(k, ON_REGISTER | WRITES_DATA) || step_is(k, CHANGES_ROLE) || k->op == OP_FENCE ||
           k->op == OP_HOLD || k->op == OP_INSERT || k->op == OP_DECIDE || k->op == OP_EXPECT;
}
static inline uint32_t instr_token_expr(const struct instr *k)
{
    ASSERT(step_takes_token_expr(k));
    return k->token_expr;
}

static inline bool step_takes_due_expr(const struct instr *k) { return k->op == OP_LEAD || k->op == OP_RECEIVE; }
static inline uint32_t instr_due_expr(const struct instr *k)
{
    ASSERT(step_takes_due_expr(k));
    return k->due_expr;
}

/* --- questions about a step --------------------------------------------------------------------------------------- */

static inline bool step_writes_rows(const struct instr *k) { return step_is_all(k, ON_ROW | WRITES_DATA); }
static inline bool step_writes_register(const struct instr *k) { return step_is_all(k, ON_REGISTER | WRITES_DATA); }
static inline bool step_has_for(const struct instr *k)
{
    return k->for_lock != NONE16 || k->for_var != NONE16 || k->for_none;
}
static inline bool step_has_range(const struct instr *k) { return step_is(k, HAS_RANGE) && instr_range(k) > 0; }
static inline bool step_has_due(const struct instr *k) { return step_takes_due_expr(k) && instr_due_expr(k) != NONE32; }
static inline bool step_syncs(const struct instr *k) { return k->op == OP_SAVE || k->op == OP_NATIVE; }
static inline bool step_can_throw(const struct instr *k) { return k->op == OP_WORK && !(k->flags & STEP_IN_SECTION); }
static inline bool step_raises(const struct instr *k) { return k->op == OP_REQUIRE && instr_raises(k) > 0; }
static inline bool step_is_jump(const struct instr *k, enum jump_mode mode)
{
    return k->op == OP_JUMP && instr_jump_mode(k) == mode;
}
static inline bool reads_for_update(const struct instr *k)
{
    return k->op == OP_GET && instr_locked_mode(k) != LOCKED_DEFAULT;
}

/* Whether it is a side effect with this name. */
static inline bool step_is_effect(const struct instr *k, name_id name)
{
    return step_is(k, HAS_SIDE_EFFECT) && k->text == name;
}
static inline bool step_is_keyed_effect(const struct instr *k)
{
    return step_is(k, HAS_SIDE_EFFECT) && k->expr != NONE32;
}

/* False for the OP_END behind a program, which stands for no line of the file. */
static inline bool step_has_line(const struct instr *k) { return k->op != OP_END; }

#endif
