/* SPDX-License-Identifier: MIT
 *
 * found.h - a schedule as lines of the language, and as a scenario file that shows what it breaks.
 */
#ifndef FENCEPOST_FUZZ_FOUND_H
#define FENCEPOST_FUZZ_FOUND_H

#include "fuzz/schedules/failure.h"

#define FOUND_LINE_MAX 1024

/* The deviations of a run as fault lines, in the order in which they struck. Plays it. Owned by the caller; see
 * found_free(). */
struct found_lines {
    uint32_t n;
    char (*line)[FOUND_LINE_MAX];
    struct listed_fault fault[SCHEDULE_MAX];
    struct schedule made; /* by line: its deviation. One that interrupts a broadcast has several lines */
    uint32_t inert;       /* deviations that met no point, and have no line */
};

/* False: no memory. */
bool found_lines(struct player *p, const struct schedule *s, struct found_lines *out);
void found_free(struct found_lines *f);

/* "no-stale-write", "always", "error", or a situation. It lasts as long as the scenario. */
const char *culprit_name(const struct space *sp, struct culprit c);

uint32_t culprit_line(const struct space *sp, struct culprit c); /* of an `always` or an error; else 0 */

struct found_file {
    uint32_t without;         /* gates that the search took away beyond the case's own */
    uint32_t put_back;        /* gates that it kept although the case takes them away */
    const char *const *notes; /* comments at the top */
    uint32_t n_notes;
    const uint32_t *dropped; /* lines of the file that are left out */
    uint32_t n_dropped;
    ns until;     /* 0: the file's own */
    bool settles; /* it gets a later end, if its run needs one to settle */
};

/* The scenario file: a case that says what breaks, and the lines. malloc'd; NULL: no memory. It reads back, and its
 * case does what it says; *good says whether that was so (it is a bug if it is not). */
char *found_text(const struct scenario *s, uint32_t case_index, struct player *p, const struct schedule *schedule,
                 struct culprit culprit, const struct found_file *f, size_t *length, bool *good);
/* The same as a scenario, neither printed nor checked. The caller frees it. */
struct scenario *found_scenario(const struct scenario *s, uint32_t case_index, struct player *p,
                                const struct schedule *schedule, struct culprit culprit, const struct found_file *f);

/* The severity of the run of such a file. SEVERITY_NONE: it does not show the culprit, which may be NULL. */
enum severity found_severity(const struct scenario *file, const struct space *sp, const struct culprit *c,
                             bool *no_memory);

/* --- settle.c: where a finding ends ---------------------------------------------------------------------- */

ns found_early_end(const struct player *p);
/* Gives a file the end and the limits that the player's last run needs. A file skips no idle rounds. */
void found_bounds(const struct player *p, struct finding *f);
/* The same, with the end that shows its culprit best. False: no memory. */
bool found_choose_end(const struct scenario *s, uint32_t case_index, struct player *p, struct culprit c, bool settles,
                      struct finding *f);

#endif
