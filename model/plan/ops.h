/* SPDX-License-Identifier: MIT
 *
 * ops.h - the table of opcodes: one row says all that an analysis needs to know of a kind of instruction.
 *
 * The enum, the interpreter's dispatch and the prototypes of the actions are made from the table, so an opcode cannot
 * exist without its row. Code that treats several opcodes alike asks for a property, and keeps no list of its own.
 * .github/CONTRIBUTING.md has the recipe for a new step.
 */
#ifndef FENCEPOST_MODEL_OPS_H
#define FENCEPOST_MODEL_OPS_H

#include "sim/base/base.h"

enum op_property {
    /* What it works on. */
    ON_REGISTER = 1 << 0, /* one key of a store */
    ON_ROW = 1 << 1,      /* it is a statement on a table, and has a `statement` */
    ON_SESSION = 1 << 2,
    ON_REPLICA = 1 << 3,
    OF_NODE = 1 << 4, /* the node's leadership, mailbox, disk, power or requirements. It turns symmetry reduction off */

    /* How it runs. */
    IS_REQUEST = 1 << 5,  /* it asks a server or another process, and waits for the answer */
    CAN_FAIL = 1 << 6,    /* an `on` line may follow it. A lost lease can also interrupt a step that only waits */
    TAKES_LIMIT = 1 << 7, /* its line may end with `within D`, which goes into `within` */
    IS_SILENT = 1 << 8,   /* it takes no time, sends nothing and cannot fail */
    IS_CONTROL = 1 << 9,  /* it only steers a branch, a loop or a handler */
    HAS_LENGTH = 1 << 10, /* it takes as long as its duration or expr says */
    HAS_RANGE = 1 << 11,  /* its time may be a range, as in 1s..5s */
    SLEEPS = 1 << 12,

    /* What it does with variables. */
    COMPUTES = 1 << 13,     /* it works out a variable of the user's, and explanations show the new value */
    ASSIGNS = 1 << 14,      /* the variable gets exactly the value of expr */
    TESTS = 1 << 15,        /* expr is a condition */
    IS_CONDITION = 1 << 16, /* it asks something, and the program goes on as planned only if the answer is yes */

    /* What it does to others. */
    READS_DATA = 1 << 17,
    WRITES_DATA = 1 << 18,
    HAS_SIDE_EFFECT = 1 << 19,
    CHANGES_QUEUE = 1 << 20, /* it adds, takes or ends a job */
    CHANGES_ROLE = 1 << 21,  /* of a replica */
    AFFECTS_PEERS = 1 << 22, /* it matters to the other nodes, so an explanation looks for the message behind it */

    /* What it does with locks, jobs and leadership. */
    ASKS_FOR_GRANT = 1 << 23, /* it waits for a lock or a job */
    GETS_GRANT = 1 << 24,
    ENDS_GRANT = 1 << 25,
    CHECKS_LEASE = 1 << 26,   /* the safeguard lease-check is asked before it */
    ACTS_AS_HOLDER = 1 << 27, /* the rules count it as work under the thread's grants */

    ON_DATA = ON_REGISTER | ON_ROW,
    CHANGES_DATA = WRITES_DATA | HAS_SIDE_EFFECT
};

/* What an instruction does with its `var`, if it has one. access.h turns this into the variables themselves. */
enum var_use {
    VAR_UNUSED,
    VAR_READ,      /* it only reads the variable */
    VAR_UPDATED,   /* it reads the variable, and then sets it */
    VAR_VALUE,     /* it sets the variable, whatever that held before. So do the next four */
    VAR_ROW,       /* the variables of the row's columns follow it */
    VAR_MESSAGE,   /* those of enum message_variable follow it */
    VAR_STATUS,    /* those of a replica's fields follow it */
    VAR_OPAQUE,    /* a grant, a job, a session or the state of a loop. The model may look at the old one too */
    VAR_SHARED,    /* it sets the `my.` variable that `shared` names, and has no var */
    VAR_NEXT_ITEM, /* it reads var and for_var, and sets job_var */
    VAR_ENTRY,     /* it sets one entry of an indexed variable, so it counts as reading and setting all of them */
    VAR_ENTRIES    /* it sets all of them */
};

/* Where the program goes on if the instruction succeeds. graph.h has the details. */
enum op_flow {
    FLOW_NEXT,
    FLOW_BRANCH, /* at the next instruction, or at `jump` */
    FLOW_JUMP,
    FLOW_RETURN, /* where the thread was before a handler or a section of a custom lock began */
    FLOW_END     /* nowhere: the thread ends */
};

/* Roughly what a thread is doing. It only guides the fuzzer: see model/abstract.c. */
enum op_phase {
    PHASE_BETWEEN,
    PHASE_ASKS,
    PHASE_CHECKS,
    PHASE_GIVES_BACK,
    PHASE_READS,
    PHASE_WRITES,
    PHASE_WORKS,
    PHASE_WAITS,
    PHASE_EFFECTS,
    PHASE_CLAIMS,
    PHASE_EXTENDS,
    PHASE_COMPLETES,
    PHASE_MANAGES,
    PHASE_STATES,
    PHASE_PINGS,
    PHASE_ENDED,
    PHASE_FAILED
};

/* X(opcode, number, action, word, properties, further members of struct op_row). The comment above a row names the
 * members of struct instr that the opcode uses.
 *
 * A new opcode takes the next unused number, which is the number of rows before it is added. The others keep theirs,
 * because saved searches contain hashes of them. The order of the rows means nothing. */
// clang-format off
#define OP_TABLE(X) \
    /* --- variables and conditions --- */ \
    /* var = expr. It also empties the `n_emptied` variables behind var */ \
    X(OP_LET, 26, act_let, "let", IS_SILENT | COMPUTES | ASSIGNS, .var = VAR_VALUE) \
    /* `let my.NAME`: shared = expr */ \
    X(OP_SHARE, 38, act_let, "", IS_SILENT | COMPUTES | ASSIGNS, .var = VAR_SHARED) \
    /* `let NAME[name_expr] = expr`. NAME is var, or without that `shared`; the same for the next */ \
    X(OP_SET_ENTRY, 61, act_set_entry, "", IS_SILENT | COMPUTES, .var = VAR_ENTRY) \
    /* `let NAME = none`, of an indexed variable */ \
    X(OP_CLEAR, 62, act_clear, "", IS_SILENT | COMPUTES, .var = VAR_ENTRIES) \
    /* Fails with `refused` if expr is false, or always with what `raises` says. A read into a hidden variable \
     * comes before it for each register that it names */ \
    X(OP_REQUIRE, 9, act_require, "require", CAN_FAIL | TAKES_LIMIT | TESTS | IS_CONDITION, .phase = PHASE_CHECKS) \
    /* --- control flow --- */ \
    /* Goes to jump. jump_mode says why */ \
    X(OP_JUMP, 27, act_jump, "", IS_SILENT | IS_CONTROL, .flow = FLOW_JUMP) \
    /* Goes to jump if expr is false */ \
    X(OP_UNLESS, 28, act_unless, "if", IS_SILENT | IS_CONTROL | TESTS, .flow = FLOW_BRANCH) \
    /* var = expr, which is the number of rounds */ \
    X(OP_LOOP_INIT, 29, act_loop_init, "repeat", IS_SILENT | IS_CONTROL, .var = VAR_OPAQUE) \
    /* Counts var down, or leaves the loop by jump */ \
    X(OP_LOOP_NEXT, 30, act_loop_next, "", IS_SILENT | IS_CONTROL, .var = VAR_OPAQUE, .flow = FLOW_BRANCH) \
    /* var = the batch in job_var */ \
    X(OP_FOR_INIT, 31, act_for_init, "for", IS_SILENT | IS_CONTROL, .var = VAR_OPAQUE) \
    /* Takes the next job of the batch for_var from var into job_var, or leaves the loop by jump */ \
    X(OP_FOR_NEXT, 32, act_for_next, "", IS_SILENT | IS_CONTROL, .var = VAR_NEXT_ITEM, .flow = FLOW_BRANCH) \
    /* `for NAME in others`: puts the next node into job_var and counts in var, or leaves the loop by jump */ \
    X(OP_NEXT_OTHER, 63, act_next_other, "", IS_SILENT | IS_CONTROL | OF_NODE, .var = VAR_NEXT_ITEM, \
      .flow = FLOW_BRANCH) \
    /* var = the monotonic clock */ \
    X(OP_EVERY_INIT, 33, act_every_init, "", IS_SILENT | IS_CONTROL, .var = VAR_OPAQUE) \
    /* Adds duration to var, waits until that time, and goes back to jump. It has an every_mode */ \
    X(OP_EVERY_NEXT, 34, act_every_next, "", IS_CONTROL, .var = VAR_OPAQUE, .flow = FLOW_JUMP, .phase = PHASE_WAITS) \
    /* Ends a handler of the whole program, and goes on behind the step that failed */ \
    X(OP_RESUME, 35, act_resume, "", IS_SILENT | IS_CONTROL, .flow = FLOW_RETURN) \
    X(OP_STOP, 36, act_stop, "stop", 0, .flow = FLOW_END, .phase = PHASE_ENDED) \
    /* The compiler puts it behind the last line of a program */ \
    X(OP_END, 37, act_program_end, "", 0, .flow = FLOW_END, .phase = PHASE_ENDED) \
    /* duration: until the process starts again, or NS_NEVER */ \
    X(OP_EXIT, 39, act_exit, "exit", 0, .flow = FLOW_END) \
    /* --- time, and the world outside --- */ \
    /* Takes duration, expr or range. for_lock or for_var says what it works for */ \
    X(OP_WORK, 10, act_work, "work", CAN_FAIL | HAS_LENGTH | HAS_RANGE | CHECKS_LEASE | ACTS_AS_HOLDER, \
      .phase = PHASE_WORKS) \
    /* Sleeps for duration, expr or range */ \
    X(OP_WAIT, 11, act_wait, "wait", CAN_FAIL | HAS_LENGTH | HAS_RANGE | SLEEPS, .phase = PHASE_WAITS) \
    /* Sleeps until the true time in duration */ \
    X(OP_WAIT_UNTIL, 12, act_wait, "", CAN_FAIL | SLEEPS, .phase = PHASE_WAITS) \
    /* text is its name, and expr its key if it has one; for_lock or for_var */ \
    X(OP_EFFECT, 13, act_effect, "effect", CAN_FAIL | HAS_SIDE_EFFECT | CHECKS_LEASE | ACTS_AS_HOLDER, \
      .phase = PHASE_EFFECTS) \
    /* process, replica or name_expr; replica_mode; duration is its time limit. The verb and request are those for \
     * a replica */ \
    X(OP_PING, 25, act_ping, "ping", IS_REQUEST | CAN_FAIL, .var = VAR_STATUS, .verb = V_PINGS, \
      .request = REQ_STATUS, .phase = PHASE_PINGS) \
    /* --- locks --- */ \
    /* lock; acquire_mode; duration is its time limit */ \
    X(OP_ACQUIRE, 0, act_acquire, "acquire", IS_REQUEST | CAN_FAIL | ASKS_FOR_GRANT | GETS_GRANT, .var = VAR_OPAQUE, \
      .verb = V_ASKS, .request = REQ_ASK, .phase = PHASE_ASKS) \
    /* lock or job_var */ \
    X(OP_KEEP, 1, act_keep, "keep", CAN_FAIL) \
    /* lock or job_var */ \
    X(OP_CHECK, 2, act_check, "check", CAN_FAIL | CHECKS_LEASE | IS_CONDITION, .phase = PHASE_CHECKS) \
    /* lock */ \
    X(OP_RELEASE, 3, act_release, "release", IS_REQUEST | CAN_FAIL | TAKES_LIMIT | ENDS_GRANT, \
      .phase = PHASE_GIVES_BACK) \
    /* lock */ \
    X(OP_FORCE_RELEASE, 4, act_force_release, "force-release", IS_REQUEST | CAN_FAIL | TAKES_LIMIT, \
      .phase = PHASE_GIVES_BACK) \
    /* Ends a section of a custom lock with success. lock; token_expr; and either `open`, or expr for the length \
     * with holds_anyway or a `trust` in duration */ \
    X(OP_HOLD, 43, act_hold, "hold", GETS_GRANT, .flow = FLOW_RETURN) \
    /* Stands behind a section that begins at jump. lock; section. The sections of that lock have `n_vars` \
     * variables from var on */ \
    X(OP_RETURN, 44, act_return, "", 0, .flow = FLOW_RETURN) \
    /* --- stores. Each names reg, or store with name_expr --- */ \
    /* If it is part of a `require`, a failure leads to jump, behind that whole step */ \
    X(OP_READ, 5, act_read, "read", IS_REQUEST | CAN_FAIL | TAKES_LIMIT | ON_REGISTER | READS_DATA, .var = VAR_VALUE, \
      .phase = PHASE_READS) \
    /* expr is the value; token_expr, for_lock or for_var */ \
    X(OP_WRITE, 6, act_write, "write", \
      IS_REQUEST | CAN_FAIL | TAKES_LIMIT | ON_REGISTER | WRITES_DATA | CHECKS_LEASE | ACTS_AS_HOLDER, \
      .phase = PHASE_WRITES) \
    /* token_expr, for_lock or for_var */ \
    X(OP_DELETE, 7, act_write, "delete", \
      IS_REQUEST | CAN_FAIL | TAKES_LIMIT | ON_REGISTER | WRITES_DATA | CHECKS_LEASE | ACTS_AS_HOLDER, \
      .phase = PHASE_WRITES) \
    /* store; token_expr, for_lock or for_var */ \
    X(OP_FENCE, 8, act_fence, "fence", IS_REQUEST | CAN_FAIL | TAKES_LIMIT | IS_CONDITION, .phase = PHASE_WRITES) \
    /* --- queues --- */ \
    /* queue; acquire_mode; duration is its time limit. var gets one job. With a `batch` it gets the batch, and one \
     * more variable follows it for each job of the queue */ \
    X(OP_CLAIM, 14, act_claim, "claim", IS_REQUEST | CAN_FAIL | ASKS_FOR_GRANT | GETS_GRANT | CHANGES_QUEUE, \
      .var = VAR_OPAQUE, .verb = V_CLAIMS, .request = REQ_CLAIM, .phase = PHASE_CLAIMS) \
    /* job_var */ \
    X(OP_HEARTBEAT, 15, act_about_job, "heartbeat", IS_REQUEST | CAN_FAIL | TAKES_LIMIT, .verb = V_HEARTBEATS, \
      .request = REQ_HEARTBEAT, .phase = PHASE_EXTENDS) \
    /* job_var */ \
    X(OP_COMPLETE, 16, act_about_job, "complete", \
      IS_REQUEST | CAN_FAIL | TAKES_LIMIT | CHANGES_QUEUE | ENDS_GRANT | CHECKS_LEASE, .verb = V_COMPLETES, \
      .request = REQ_COMPLETE, .phase = PHASE_COMPLETES) \
    /* job_var */ \
    X(OP_FAIL, 17, act_about_job, "fail", IS_REQUEST | CAN_FAIL | TAKES_LIMIT | CHANGES_QUEUE | ENDS_GRANT, \
      .verb = V_FAILS, .request = REQ_FAIL, .phase = PHASE_COMPLETES) \
    /* queue; job */ \
    X(OP_ENQUEUE, 18, act_name_job, "enqueue", IS_REQUEST | CAN_FAIL | TAKES_LIMIT | CHANGES_QUEUE, \
      .verb = V_ENQUEUES, .request = REQ_ENQUEUE, .phase = PHASE_MANAGES) \
    /* job */ \
    X(OP_REQUEUE, 20, act_name_job, "requeue", IS_REQUEST | CAN_FAIL | TAKES_LIMIT | CHANGES_QUEUE, \
      .verb = V_REQUEUES, .request = REQ_REQUEUE, .phase = PHASE_MANAGES) \
    /* queue */ \
    X(OP_REAP, 19, act_reap, "reap", IS_REQUEST | CAN_FAIL | TAKES_LIMIT, .phase = PHASE_MANAGES) \
    /* --- tables. Each has table, statement and locked_mode; and row or job_var, unless it searches --- */ \
    X(OP_GET, 24, act_statement, "", IS_REQUEST | CAN_FAIL | TAKES_LIMIT | ON_ROW | READS_DATA, .var = VAR_ROW, \
      .verb = V_READS, .request = REQ_GET, .phase = PHASE_READS) \
    X(OP_UPDATE, 21, act_statement, "update", IS_REQUEST | CAN_FAIL | TAKES_LIMIT | ON_ROW | WRITES_DATA, \
      .var = VAR_ROW, .verb = V_UPDATES, .request = REQ_UPDATE, .phase = PHASE_STATES) \
    /* token_expr is the session of `of SESSION` */ \
    X(OP_INSERT, 22, act_statement, "insert", IS_REQUEST | CAN_FAIL | TAKES_LIMIT | ON_ROW | WRITES_DATA, \
      .var = VAR_ROW, .verb = V_INSERTS, .request = REQ_INSERT, .phase = PHASE_STATES) \
    X(OP_ERASE, 23, act_statement, "", IS_REQUEST | CAN_FAIL | TAKES_LIMIT | ON_ROW | WRITES_DATA, \
      .var = VAR_ROW, .verb = V_DELETES, .request = REQ_ERASE, .phase = PHASE_STATES) \
    /* --- transactions. The table of each stands for its server --- */ \
    /* begin_mode */ \
    X(OP_BEGIN, 45, act_transaction, "transaction", IS_REQUEST | CAN_FAIL, .phase = PHASE_ASKS) \
    X(OP_COMMIT, 46, act_transaction, "", IS_REQUEST, .phase = PHASE_COMPLETES) \
    /* --- sessions. Each has `open` --- */ \
    X(OP_OPEN, 40, act_open, "open", IS_REQUEST | CAN_FAIL | TAKES_LIMIT | ON_SESSION, .var = VAR_OPAQUE, \
      .phase = PHASE_ASKS) \
    X(OP_KEEP_SESSION, 41, act_keep_session, "", CAN_FAIL | ON_SESSION, .var = VAR_READ) \
    X(OP_CLOSE, 42, act_close, "close", IS_REQUEST | CAN_FAIL | TAKES_LIMIT | ON_SESSION, .var = VAR_READ, \
      .phase = PHASE_GIVES_BACK) \
    /* --- replicas. Each has replica or name_expr, and replica_mode --- */ \
    /* token_expr */ \
    X(OP_PROMOTE, 47, act_on_replica, "promote", IS_REQUEST | CAN_FAIL | ON_REPLICA | CHANGES_ROLE | IS_CONDITION, \
      .verb = V_PROMOTES, .request = REQ_PROMOTE, .phase = PHASE_MANAGES) \
    /* token_expr */ \
    X(OP_DEMOTE, 48, act_on_replica, "demote", IS_REQUEST | CAN_FAIL | ON_REPLICA | CHANGES_ROLE | IS_CONDITION, \
      .var = VAR_STATUS, .verb = V_DEMOTES, .request = REQ_DEMOTE, .phase = PHASE_MANAGES) \
    /* token_expr; other_replica or expr names the source */ \
    X(OP_ATTACH, 49, act_on_replica, "attach", IS_REQUEST | CAN_FAIL | ON_REPLICA | CHANGES_ROLE | IS_CONDITION, \
      .verb = V_ATTACHES, .request = REQ_ATTACH, .phase = PHASE_MANAGES) \
    /* sync; or other_replica or expr, for `with` and `without` */ \
    X(OP_CONFIGURE, 50, act_on_replica, "configure", IS_REQUEST | CAN_FAIL | ON_REPLICA | IS_CONDITION, \
      .verb = V_CONFIGURES, .request = REQ_CONFIGURE, .phase = PHASE_MANAGES) \
    /* duration: until it starts again, or NS_NEVER */ \
    X(OP_POWER_OFF, 51, act_on_replica, "power-off", IS_REQUEST | CAN_FAIL | ON_REPLICA | IS_CONDITION, \
      .verb = V_POWERS_OFF, .request = REQ_POWER_OFF, .phase = PHASE_MANAGES) \
    X(OP_CONNECT, 52, act_connect, "connect", ON_REPLICA) \
    /* --- requirements --- */ \
    /* expr is the value, and token_expr the index if it has one */ \
    X(OP_DECIDE, 59, act_decide, "decide", OF_NODE | AFFECTS_PEERS) \
    /* text is expr as written. token_expr lists variables to show, with their names in tag, and is never evaluated */ \
    X(OP_EXPECT, 60, act_expect, "expect", OF_NODE | TESTS) \
    /* --- nodes without a lock service --- */ \
    /* lock; expr is the term if it has one; due_expr */ \
    X(OP_LEAD, 53, act_lead, "lead", OF_NODE | GETS_GRANT | AFFECTS_PEERS) \
    /* lock */ \
    X(OP_RESIGN, 54, act_resign, "resign", OF_NODE | AFFECTS_PEERS) \
    /* To process, to name_expr, or with neither to all other nodes. text is the kind; send */ \
    X(OP_SEND, 55, act_send, "send", OF_NODE | AFFECTS_PEERS) \
    /* text is the kind if it names one. With has_limit it waits for duration, expr or range, or until due_expr */ \
    X(OP_RECEIVE, 56, act_receive, "receive", OF_NODE | CAN_FAIL | HAS_RANGE | IS_CONDITION, .var = VAR_MESSAGE, \
      .phase = PHASE_WAITS) \
    /* expr has an EX_SHARED for each variable, and is never evaluated */ \
    X(OP_SAVE, 57, act_save, "save", OF_NODE, .phase = PHASE_WRITES) \
    /* Runs the node in C until that yields a value for var. lock; expr has its timeouts, and is never evaluated */ \
    X(OP_NATIVE, 64, act_native, "native", OF_NODE | GETS_GRANT | AFFECTS_PEERS, .var = VAR_VALUE, \
      .phase = PHASE_WAITS) \
    /* process or name_expr; duration: until the node starts again, or NS_NEVER */ \
    X(OP_SWITCH_OFF, 58, act_switch_off, "", OF_NODE | CAN_FAIL | IS_CONDITION | AFFECTS_PEERS, \
      .phase = PHASE_MANAGES)
// clang-format on

/* A case with an opcode from this number on gets none of the shortcuts that reason about steps (flow_allows()). Raise
 * it once you have checked the new opcode against each row of sim/base/shortcut.h. */
#define FIRST_UNLISTED_OP 65

enum op {
#define X(op, number, ...) op = (number),
    OP_TABLE(X)
#undef X
};

struct op_row {
    const char *word;    /* the first word of its line; "": it has none, or is a variant of that word's opcode */
    uint32_t properties; /* enum op_property */
    uint8_t var;         /* enum var_use */
    uint8_t flow;        /* enum op_flow */
    uint8_t phase;       /* enum op_phase */
    /* Where one action serves several opcodes, these tell it which request to send and which event to record. */
    uint8_t request; /* enum request */
    uint16_t verb;
};

extern const struct op_row op_table[];
extern const uint32_t n_ops;

uint32_t op_of_word(const char *word); /* NONE32: there is none */

#endif
