/* SPDX-License-Identifier: MIT
 *
 * plan.h - what the engine is to play: commands, faults and limits.
 *
 * The engine knows no particular server or protocol. Whoever makes the plan puts that knowledge into it.
 * Nodes and servers share one list, and a set of them is a bit mask.
 */
#ifndef FENCEPOST_SIM_LINUX_PLAN_H
#define FENCEPOST_SIM_LINUX_PLAN_H

#include "sim/base/arena.h"
#include "sim/real/events.h"

enum {
    REAL_NODES_MAX = 24,
    REAL_FAULTS_MAX = 32,
    REAL_LIST_MAX = 32, /* of `env`, `line`, `may` and `writable` lines each, and of the parts of an expression */
    REAL_CHECKS_MAX = 8,
    REAL_PRESETS_MAX = 8,
    REAL_CLUSTERS_MAX = 4,
    REAL_TRAFFIC_MEGABYTES = 2000,
    REAL_NAME_BYTES = 64,      /* a node's name is its host name */
    REAL_LINE_BYTES = 1 << 20, /* of a printed line; a node's longer one leaves the run undecided */
    REAL_TEXT_BYTES = 4096     /* of a request, of which the rest is neither matched nor shown */
};
#define REAL_EPOCH INT64_C(1700000000) /* the wall clock at 0s, in seconds: a day in November 2023 */
#define REAL_GRACE (30 * NS_PER_S)     /* from SIGTERM to SIGKILL, as in Kubernetes */

struct real_node {
    const char *name, *command;
    const char *setup; /* a command that makes the files with which a server begins each run, or NULL */
    bool is_server;
    bool is_member;   /* of a cluster, so its command is a script of the library */
    bool is_built_in; /* as with `runs redis` */
    ns restart;       /* how long after its end it starts again; 0: it does not */
};

/* Servers of which one is the primary. */
struct real_cluster {
    const char *name;
    uint32_t replicas;                /* the set of servers that can be the primary */
    const char *primary, *standby[2]; /* the texts in a replica's log that announce these roles */
    const char *failover;             /* the command that hands over to another replica */
    bool has_terms, can_fail_over;
};

enum real_when { REAL_AT, REAL_BEFORE, REAL_AFTER };
enum real_action {
    REAL_PAUSE,
    REAL_CRASH,
    REAL_CUT,
    REAL_DROP,
    REAL_DELAY,
    REAL_JUMP,
    REAL_HEAL,
    REAL_DEPLOY,
    REAL_FAILOVER
};

/* What a pause or crash hits. The crash of a machine is a reboot, which closes no connection. */
enum real_scope { SCOPE_NODE, SCOPE_PROCESS, SCOPE_MACHINE };

struct real_fault {
    enum real_when when;
    ns at;
    /* BEFORE, AFTER: the ordinal-th event of this kind by `actor` that contains `text` */
    enum real_event_kind verb;
    uint32_t actor, ordinal;
    const char *text;

    enum real_action action;        /* a partition is a REAL_CUT */
    uint32_t nodes;                 /* PAUSE, CRASH, JUMP, DEPLOY. FAILOVER: the cluster's replicas */
    uint32_t links[REAL_NODES_MAX]; /* CUT, DROP, DELAY: by sender, the receivers */
    uint32_t message;               /* DROP, DELAY: which message from then on, counted from 1 */
    ns duration;                    /* NS_NEVER: it does not end. DEPLOY: the grace period. FAILOVER: its limit */
    ns amount;                      /* DELAY, JUMP */
    bool duplicates;                /* DELAY: a datagram arrives in time, and its copy is late */
    enum real_scope scope;
    const char *process;  /* SCOPE_PROCESS: a part of its command line */
    uint32_t nth_process; /* of those that match, from the oldest */
    uint32_t line;
    const char *written;        /* the whole line */
    const char *action_written; /* what follows its colon */
};

struct real_limits {
    ns stall;           /* CPU time in which virtual time may stand still */
    uint32_t megabytes; /* that one node may send or print. See also file_megabytes() */
    uint32_t events;
};

/* The bytes of one write to a socket. The plan's `describe` fills in the members from `protocol` on. */
struct real_message {
    const unsigned char *bytes;
    size_t size;
    bool is_reply;
    uint8_t protocol; /* 0 at a connection's first message. The engine keeps it for the next one */
    bool is_kept;     /* its bytes belong in the run's traffic */
    char words[REAL_TEXT_BYTES];
};

/* If PATH does not lead to `program`, the last folder that matches `pattern` is added to it. */
struct real_program_folder {
    const char *program, *pattern;
};

/* A folder that programs really write. A relative path starts at the scenario's folder. */
struct real_writable {
    const char *path;
    uint32_t line;
};

struct real_plan {
    const char *title;
    struct real_node node[REAL_NODES_MAX];
    struct real_fault fault[REAL_FAULTS_MAX];
    const char *final[REAL_CHECKS_MAX];   /* the commands of `output` */
    const char *variable[REAL_LIST_MAX];  /* "NAME=VALUE" */
    const char *preset[REAL_PRESETS_MAX]; /* the same, but a `variable` of that name replaces it */
    struct real_writable writable[REAL_LIST_MAX];
    uint32_t n_nodes, n_faults, n_finals, n_variables, n_presets, n_writables;
    struct real_cluster cluster[REAL_CLUSTERS_MAX];
    uint32_t n_clusters, servers;
    ns nodes_start, until;
    ns head_start; /* its wall clocks begin so much before REAL_EPOCH */
    bool until_is_given;
    bool records_writes; /* also to files that are no SQLite databases */
    struct real_limits limits;
    void (*describe)(struct real_message *message);
    /* Gets the run so far, and returns the time up to which the run goes on before the next call. Returning
     * `run->end` ends the run. NULL: the run ends at `until`. */
    ns (*next_stop)(const struct real_plan *plan, const struct real_run *run);
    const struct real_program_folder *program_folders; /* the last row has no program */
    struct real_rules *rules;                          /* for the judge; the engine does not look at them */
    struct arena arena;
};

/* The final commands run as one more node, whose index is n_nodes. */
static inline const char *real_node_name(const struct real_plan *p, uint32_t node)
{
    return node < p->n_nodes ? p->node[node].name : "at-end";
}
static inline uint32_t real_workers(const struct real_plan *p) { return ((1U << p->n_nodes) - 1) & ~p->servers; }
static inline bool real_is_worker(const struct real_plan *p, uint32_t node)
{
    return node < p->n_nodes && !p->node[node].is_server;
}

/* --- the roles in clusters ----------------------------------------------------------------------------------- */

struct roles {
    uint32_t primaries;
    /* Each promotion of a standby gets a higher rank. An old primary that only starts again keeps its rank. */
    uint32_t rank[REAL_NODES_MAX];
};

const struct real_cluster *real_cluster_of(const struct real_plan *plan, uint32_t node); /* NULL: it is no replica */
void roles_follow(struct roles *roles, const struct real_event *e);
/* The replica of the highest rank, even while it is down. The cluster's name leads there. */
uint32_t roles_current(const struct roles *roles, const struct real_cluster *cluster);

#endif
