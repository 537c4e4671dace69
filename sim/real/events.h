/* SPDX-License-Identifier: MIT
 *
 * events.h - what a run of real programs leaves behind: its events, and why it may not count as harmless.
 */
#ifndef FENCEPOST_SIM_LINUX_EVENTS_H
#define FENCEPOST_SIM_LINUX_EVENTS_H

#include "sim/base/arena.h"
#include "sim/base/base.h"

enum real_event_kind {
    REAL_STARTS,
    REAL_SENDS,
    REAL_PRINTS,
    REAL_EXITS, /* the node's last process has ended by itself, or in a deployment */
    REAL_FAULT_BEGINS,
    REAL_FAULT_ENDS,
    REAL_PROMOTED, /* a replica has become a primary; the text is its term, if it has one */
    REAL_DEMOTED,  /* or is one no longer, also by a crash */
    REAL_NOTE,     /* something that the engine refused, such as an address outside the scenario */
    REAL_OUTPUT,   /* the standard output of a final command */
    /* No digest has the following kinds. */
    REAL_FILE,  /* an operation on a shared file has succeeded, such as "rmdir ledger.lock" */
    REAL_READS, /* a transaction of SQLite that only reads; the text is the path */
    REAL_WRITES /* a transaction that has the write lock, or a write to another shared file */
};

enum { REAL_LAST_PAGE = 31 }; /* of SQLite; its bit stands for all later pages too */

struct real_event {
    ns at;
    uint32_t text; /* an offset into the run's texts */
    /* SENDS: the connection. EXITS: the status, or 128 + a signal. PROMOTED: its rank.
     * PRINTS: how many events there were when its process ended, or 0.
     * WRITES of SQLite: the same for its transaction. FILE: the transaction's event, if this lock opens one, or 0.
     * A fault or an output: its index. NOTE: 1 + the index of a fault that it tells did not happen, or 0 */
    uint32_t number;
    /* The virtual id of the process that sent or printed, that a fault hit, or that started beside others. Else 0 */
    int process;
    int thread;    /* that sent, printed or used a file */
    uint32_t size; /* SENDS: in bytes. WRITES of SQLite: the pages that it changed, a bit each */
    /* How many events there were when its thread last began a wait that is no sleep; and when it began its first sleep
     * since its previous event, or 0 */
    uint32_t waited, slept;
    uint32_t arrived; /* SENDS over TCP: how many events there were when it arrived; 0: it never did */
    ns arrived_at;
    bool is_periodic; /* its thread waited equally long before and after it, as one with a heartbeat does */
    bool is_of_sqlite;
    bool is_committed; /* WRITES of SQLite */
    bool is_forced;    /* EXITS: a deployment's grace period had run out, so it was killed */
    uint8_t kind;      /* enum real_event_kind */
    uint8_t node, to;
    uint8_t protocol; /* as the plan's `describe` has set it */
    bool is_reply;    /* SENDS: from the side that accepted the connection */
    bool is_datagram; /* SENDS: over UDP. It is never a reply, and its number stands for its socket */
    bool is_awaited;  /* a reply whose client has not hung up */

    /* What the traffic says about this SENDS. It is filled in after the run; NULL: nothing. */
    const struct real_exchange *exchange;
};

/* In a run's traffic, this stands in front of the bytes of each write. A blocking write that does not fit into its
 * socket's buffer is one event with several pieces. */
struct real_piece {
    uint32_t event, size;
};

/* Why a run cannot count as harmless. A greater value is a worse one. */
enum real_trouble {
    TROUBLE_NONE,
    TROUBLE_UNDECIDED, /* it reached a limit, or a program asked for something that the engine lacks */
    TROUBLE_PROGRAM,   /* the scenario or a program is wrong: it fails without any fault */
    TROUBLE_MACHINE
};

struct real_problem {
    enum real_trouble trouble;
    uint32_t node; /* whose last lines help to understand it; NONE32: nobody's */
    char text[900];
};

/* Options and calls that the engine accepted or refused without simulating them. */
enum { REAL_LACKS_MAX = 24 };
struct real_lacks {
    struct real_lack {
        char what[92];
        uint32_t nodes;
    } lack[REAL_LACKS_MAX];
    uint32_t n;
};
void real_lacks_add(struct real_lacks *lacks, const char *what, uint32_t nodes);

/* A process that works beside another one of its node, so that it can fail alone. */
enum { REAL_PROCESSES_MAX = 32, REAL_TITLE_BYTES = 96 };
struct real_process {
    char name[REAL_TITLE_BYTES];
    uint32_t node, ordinal; /* as in `pause NODE process "NAME" #ORDINAL` */
    ns from, to;
};

struct real_run {
    struct real_event *events;
    char *texts;
    unsigned char *traffic; /* of the nodes' connections, if their protocol is known: see struct real_piece */
    uint32_t n_events, n_text_bytes, n_traffic_bytes;
    uint32_t injected;    /* the faults that began, a bit each */
    uint32_t hit_message; /* the drops and delays that hit a message, a bit each */
    uint32_t unfinished;  /* the nodes that still ran at `until` */
    ns end;               /* before the final commands */
    bool is_whole;        /* it was played to its end */
    bool uses_network;
    bool lacks_file_events, lacks_traffic; /* there was no room for all */
    bool must_restart; /* this run is void, and the plan must be played again: see rule 3 of overlay_part.h */
    struct real_problem problem;
    struct real_lacks lacks;
    struct real_process process[REAL_PROCESSES_MAX];
    uint32_t n_processes;

    /* These are filled in after the run, by whoever knows the protocols. */
    const struct real_operation *operations;
    uint32_t n_operations;
    struct arena arena;
};

void real_run_free(struct real_run *run);
static inline const char *real_text(const struct real_run *run, const struct real_event *e)
{
    return run->texts + e->text;
}
static inline uint32_t real_number(const struct real_run *run, const struct real_event *e) /* from 1 */
{
    return (uint32_t)(e - run->events) + 1;
}
/* Whether the process that printed this line had ended before the event of that number. */
static inline bool real_printer_has_ended(const struct real_event *line, uint32_t event)
{
    return line->number != 0 && line->number < event;
}
/* Keeps the first of the worst problems. */
void real_complain(struct real_problem *p, enum real_trouble trouble, uint32_t node, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

bool request_contains(const char *words, const char *part); /* in any case of letters */

#endif
