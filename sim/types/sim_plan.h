/* SPDX-License-Identifier: MIT
 *
 * sim_plan.h - what exists in a case: names, machines, processes, threads, links and faults. Constant during runs.
 */
#ifndef FENCEPOST_SIM_SIM_PLAN_H
#define FENCEPOST_SIM_SIM_PLAN_H

#include "sim/base/hasher.h"
#include "sim/types/fault_table.h"

/* A span of plan->ids. */
struct ids {
    uint32_t first;
    uint32_t n;
};

struct machine_plan {
    name_id name;
    uint16_t spare[3];
    ns wall_offset; /* added to 12:00:00 at the start */
    int64_t ppb;    /* rate of all three clocks from the start; |ppb| <= 5*10^8 */
};

struct process_plan {
    name_id name;
    uint16_t machine;
    uint16_t first_thread; /* its threads are consecutive */
    uint16_t threads;
};

enum thread_start { THREAD_WAITS, THREAD_RUNS_PROGRAM, THREAD_SETS_TIMERS };

struct thread_plan {
    name_id name; /* the actor in its events; a main thread has the name of its process */
    uint16_t process;
    uint16_t starts; /* enum thread_start; unless it is 0, the kernel calls model->start() at 0s and at each restart */
    name_id alone;   /* names this thread in a pause of it alone. Only for a main thread does it differ from `name` */
};

/* Links are directed and lie between machines. The default covers every pair that no row names. */
struct link_plan {
    uint16_t from, to;       /* machines */
    uint16_t datagram;       /* 1: messages may overtake each other; 0: each connection keeps their order */
    uint16_t range;          /* 1 + its row of plan->ranges; 0: its delay is fixed */
    ns delay_min, delay_max; /* the fault-free run takes delay_min */
};

/* A line that leaves a time open: `net delay 1ms..200ms`, `work 1s..1m`. A run takes the least, unless it is
 * stretched. Of `random 150ms..300ms` it takes the value that the model has drawn. */
struct range_plan {
    ns least, most;
    uint32_t line;
    uint16_t ordinal; /* among the plain ranges with the same two ends, from 1 */
    bool is_random;
};

enum losing { LOSING_VOLATILE, LOSING_UNSYNCED, LOSING_EVERYTHING, LOSING_MEMORY, KEEPING_UNSYNCED, LOSINGS };
enum resume_order { RESUME_MERGED, RESUME_TIMERS_FIRST, RESUME_MESSAGES_FIRST };

/* What a fault that a search has added means for the rules, while it lasts. The faults of a file have none of these. */
enum outage {
    OUTAGE_UNASKED = 1, /* it never ends, and no `may` line asked for that */
    OUTAGE_ANY = 2,
    OUTAGE_BLOCKS = 4, /* it is no crash of a worker, so work that is under way may only be held up */
    OUTAGE_NAMED = 8,  /* a `may` line names whom it hits, or `at most ... lost` names a server */
    OUTAGE_OF_DISK = 16
};

/* A fault of the file, or of a search's menu. A `may` line is the harshest fault that it allows: its `amount` is what
 * follows `up to`, or 0; `a` lists who may be hit, also for a partition; `b` of a pause lists single threads. */
struct fault_plan {
    uint8_t kind;      /* enum fault_kind */
    uint8_t losing;    /* crash: enum losing */
    uint8_t holding;   /* partition, cut: messages are kept, not dropped */
    uint8_t both_ways; /* cut: closes both directions */
    uint8_t order;     /* resume order: enum resume_order */
    uint8_t backup;    /* restore: which of the plan's backups; `amount` says when it is taken */
    uint16_t thread;   /* pause: this one thread only, else NONE16 */
    struct ids a;      /* processes struck (suspend, clock faults: their machines); message faults
                              and cut: senders. Partition: one id a machine: its side from 1, 0 sees all */
    struct ids b;      /* cut, message faults: receivers. Reset: the other end */
    ns at;             /* dated faults: >= 0. A triggered one: -1 */
    ns duration;       /* pause, suspend, crash, partition, cut, slow, slew: how long; NS_NEVER: for ever */
    int64_t amount;    /* delay, duplicate, slow, jump, slew: by how many ns. Drift: ppb. Restore: the backup's time */
    uint32_t ordinal;  /* message faults: the ordinal-th message from now on, from 1 */
    uint32_t line;
    name_id text;   /* the printed form of what it does: groups, links. TAG_TEXT in the trace */
    uint16_t all;   /* a `may` line that names nobody: it allows every target */
    uint8_t spans;  /* slow: if a strike replaces its amount, it lasts so many times as long; 0: `duration` stays */
    uint8_t sized;  /* enum fault_size: the number that a strike may replace; 0: its amount, or else its length */
    uint8_t outage; /* enum outage */
    union {
        uint8_t overtaken;  /* delay: see sim_conn_give_up() */
        uint8_t stays_down; /* deploy: no new process starts */
    };
    uint16_t what;  /* message faults: 1 + the name of the only kind of message that counts; 0: any */
    uint16_t point; /* HITS_POINT: which failure point */
    /* `whoever holds` compiles to consecutive faults, one for each possible victim. The first has their number in
     * `victims`, and injects the fault whose victim is the holder. The others do nothing when their own turn comes. */
    uint16_t holder_of; /* 1 + the model's resource; 0: it is no such fault */
    uint16_t victim, victims;
    /* A crash, pause or suspension of a search that interrupts a broadcast: the receivers that it has not reached,
     * although they come earlier in the file. A bit for each process. A file says this with `drop` or `delay` lines. */
    uint16_t unsent;
};
#define BROADCAST_PROCESSES 15 /* only the first so many have such a bit */

/* A failure point is a sector of a disk, or else a hash of its name: nodes in C do not declare those names. */
enum { FIRST_NAMED_POINT = 1 << 15 };
static inline uint16_t point_of_name(const char *name)
{
    return (uint16_t)(hash_mix(hash_text(name)) | FIRST_NAMED_POINT);
}
static inline enum fault_kind fault_of_point(uint16_t point)
{
    return point < FIRST_NAMED_POINT ? FAULT_LOSE_SECTOR : FAULT_FAIL;
}

static inline bool fault_hits(const struct fault_plan *f, enum fault_target target)
{
    return fault_table[f->kind].hits == target;
}

/* Whether it names two ends, in `a` and `b`, and acts on all that passes between them. */
static inline bool fault_has_ends(const struct fault_plan *f)
{
    return (fault_hits(f, HITS_LINKS) && !kind_has(f->kind, KIND_SIDES)) || fault_hits(f, HITS_CONNECTIONS);
}

/* Whether it stops a whole machine, and with it the monotonic clock. */
static inline bool fault_suspends(const struct fault_plan *f)
{
    return kind_has(f->kind, KIND_FREEZES) && fault_hits(f, HITS_MACHINES);
}

/* A fault of the plan as it is injected. */
struct strike {
    uint32_t fault;
    ns size; /* replaces the fault's own size, see fault_sized(); 0: no replacement */
};

/* A trigger waits for the ordinal-th record (or sim_before()) with this actor, verb and object.
 * It fires once: it applies its fault, or only notes the time for the runner (an `after EVENT: expect`). */
struct trigger_plan {
    uint8_t before; /* 1: before, 0: after */
    uint8_t parts;  /* 1: it waits for any `OBJECT/...`. The object itself never comes with this actor and verb */
    uint16_t verb;
    name_id actor;
    name_id object;   /* NONE16: any object (the trigger named none) */
    uint32_t ordinal; /* from 1 */
    uint32_t fault;   /* index into plan->faults, or NONE32 */
    uint32_t what;    /* 1 + the name of a kind of message; 0: any */
};

/* A message or a start that is late by no more than this only loses a tie. In nanoseconds. */
#define LAG_MAX 100

/* Capacities of a run, each at least 1. `limit NAME n` raises one. */
struct sim_limits {
    uint32_t events;   /* pending events, held ones included */
    uint32_t messages; /* messages in flight */
    uint32_t records;  /* trace records kept; without a kept trace no bound */
    uint32_t labels;   /* distinct decision-point labels of a run; used only when points are asked for */
    uint64_t steps;    /* events that a run may process: `limit events` */
};

struct sim_plan {
    const struct names *names;
    const struct verb *verbs; /* SIM_VERBS rows first */
    uint32_t n_verbs;
    uint32_t n_machines, n_processes, n_threads, n_links, n_faults, n_triggers;
    const struct machine_plan *machines;
    const struct process_plan *processes;
    const ns *begins; /* by process: when its threads first start; NS_NEVER: by sim_start(). NULL: all at 0s */
    const ns *lags;   /* by thread: its messages, in and out, take so much longer. NULL, except in a search of ties */
    const struct thread_plan *threads;
    const struct link_plan *links; /* exceptions to link_default; (from,to) unique */
    struct link_plan link_default;
    const struct range_plan *ranges;
    uint32_t n_ranges;
    const struct fault_plan *faults;
    const struct trigger_plan *triggers;
    const uint16_t *ids; /* what struct ids points into */
    uint32_t n_ids, n_backups;
    bool is_seeded; /* see sim/seeded.h */
    uint32_t n_lossy;
    uint64_t seed;
    const struct fault_plan *lossy; /* `net loss` lines: `amount` in parts per billion, up to the time `duration` */
    name_id net_name;               /* the actor "net" */
    name_id losing_name[LOSINGS];   /* the word after `losing`; NONE16 for a plain crash */
    uint32_t n_conns;               /* connections (streams), numbered from 0 by the model */
    uint32_t n_calls;               /* call slots that a message may name */
    ns sync_ns;                     /* how long `sync` takes */
    ns patience; /* for retries that never repeat a state: how long a run waits for them alone; 0: there are none */
    ns horizon;  /* NS_NEVER: none */
    struct sim_limits limits;
    uint32_t clocks_are_read;  /* bit enum clock_kind: some program reads this clock, so its readings are state */
    uint32_t clocks_are_sent;  /* the same for readings that the model itself passes on: a search has to know */
    uint32_t clocks_are_local; /* the same for clocks whose readings a search may leave out: see `local` in flow.h */
    uint32_t model_bytes;      /* size of the model's part of the world, a multiple of 8; zeroed at reset */
};

static inline bool plan_has_faults(const struct sim_plan *plan) { return plan->n_faults > 0 || plan->is_seeded; }
ns draw_between(uint64_t lot, ns least, ns most);
bool trigger_takes(const struct sim_plan *plan, const struct trigger_plan *t, name_id object);
const struct link_plan *plan_link(const struct sim_plan *plan, uint16_t from, uint16_t to); /* of two machines */
bool ids_hold(const struct sim_plan *plan, struct ids ids, uint16_t id);
/* Whether a cut, a message fault or such a `may` line covers the link between two processes. */
bool fault_covers_link(const struct sim_plan *plan, const struct fault_plan *f, uint16_t from, uint16_t to);

/* A set of processes has a bit for each. Beyond 64, several share a bit. */
#define ALL_PROCESSES UINT64_MAX
static inline uint64_t process_bit(uint32_t process) { return UINT64_C(1) << process % 64; }

/* The processes of the thread, process or machine with this name. Any other name stands for all processes. */
static inline uint64_t processes_named(const struct sim_plan *plan, name_id name)
{
    uint64_t processes = 0;
    for (const struct thread_plan *t = plan->threads; name != NONE16 && t < plan->threads + plan->n_threads; t++) {
        const struct process_plan *p = &plan->processes[t->process];
        if (t->name == name || t->alone == name || p->name == name || plan->machines[p->machine].name == name)
            processes |= process_bit(t->process);
    }
    return processes != 0 ? processes : ALL_PROCESSES;
}

#endif
