/* SPDX-License-Identifier: MIT
 *
 * single_faults.h - the search of `check --real`: one fault at a time, before and after each kind of request.
 *
 *  1. Play the run without faults twice, and take the injection points from it (points.h).
 *  2. At each point, try each kind of fault at its longest. Also pause the node in the wait that precedes a point.
 *  3. From each of those runs take shorter lengths, and try them. Bisecting from the longest would miss a window such
 *     as 25s to 30s when 90s does no harm.
 *  4. A finding ends its row. It is shortened and repeated. At the end, bisection finds the edges of its window.
 *
 * It is a sample, and proves nothing safe.
 */
#ifndef FENCEPOST_FUZZ_REAL_SINGLE_FAULTS_H
#define FENCEPOST_FUZZ_REAL_SINGLE_FAULTS_H

#include "fuzz/real/draft.h"

enum real_row {
    REAL_ROW_NONE,
    REAL_ROW_PAUSE,
    REAL_ROW_CRASH,
    REAL_ROW_CUT,
    REAL_ROW_DROP,
    REAL_ROW_SERVER_PAUSE,
    REAL_ROW_SERVER_CRASH,
    REAL_ROW_SERVER_CUT,
    REAL_ROW_OWN,
    REAL_ROWS
};

struct real_row_kind {
    const char *id, *name;
    const char *one; /* as the subject of a sentence */
    enum real_action action;
    bool hits_server;
};
extern const struct real_row_kind real_rows[REAL_ROWS];

struct real_cell {
    uint32_t planned, played; /* runs; none is planned if the row does not apply */
    uint32_t undecided;
    uint32_t unfinished; /* runs in which a node no longer ended by itself */
    ns longest;          /* 0: its faults have no length to vary */
    struct trial *finding, *first_undecided;
    ns from, to; /* of the harmful lengths. from 0: not known. to 0: it reaches the longest */
    struct repetition repeated;
};

struct real_table {
    struct pool *pool;
    void (*found)(struct real_table *table, enum real_row row); /* the caller's, as soon as a row has its finding */
    struct trial *fault_free;                                   /* NULL: the pool stopped first */
    struct real_cell cell[REAL_ROWS];
    uint32_t holders; /* the nodes that held in some run */
};

void single_faults_search(struct real_table *table);
void real_table_free(struct real_table *table);

#endif
