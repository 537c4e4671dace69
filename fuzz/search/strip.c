/* SPDX-License-Identifier: MIT
 *
 * strip.c - see strip.h. Of a fault its kind is kept, what a crash loses, whether a closed link holds, and how fast a
 * clock drifts: what the magnitudes of a menu do not cover.
 */
#include "fuzz/search/strip.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MAY_MAX 32 /* each kind has one line, or one for each way in which it can be worse */
#define LINE_BYTES 64

struct stripping {
    uint32_t *dropped; /* room for as many as there are faults */
    uint32_t n_dropped;
    char line[MAY_MAX][LINE_BYTES];
    uint32_t n_lines;
    int64_t drift_ppb; /* the fastest */
    const char *may;   /* "may also" beside a `may not`, which could otherwise leave no fault */
};

static void drop_line(struct stripping *z, uint32_t line)
{
    for (uint32_t i = 0; i < z->n_dropped; i++)
        if (z->dropped[i] == line)
            return;
    z->dropped[z->n_dropped++] = line;
}

static void add_line(struct stripping *z, const char *text)
{
    for (uint32_t i = 0; i < z->n_lines; i++)
        if (strcmp(z->line[i], text) == 0)
            return;
    ASSERT(z->n_lines < MAY_MAX);
    (void)snprintf(z->line[z->n_lines++], LINE_BYTES, "%s", text);
}

static void allow(struct stripping *z, const struct fault_plan *f, bool holding)
{
    const struct fault_row *row = &fault_table[f->kind];
    char text[LINE_BYTES];
    if (row->sizes & SIZE_RATE) {
        z->drift_ppb = llabs(f->amount) > z->drift_ppb ? llabs(f->amount) : z->drift_ppb;
    } else if (row->may != NULL) {
        (void)snprintf(text, sizeof text, "%s %s%s%s", z->may, row->may, losing_text[f->losing],
                       holding ? " holding" : "");
        add_line(z, text);
    }
}

/* In whole millionths, and 0 is none: that ends a drift. */
static void allow_drift(struct stripping *z)
{
    char text[LINE_BYTES];
    if (z->drift_ppb == 0)
        return;
    (void)snprintf(text, sizeof text, "%s drift up to %lldppm", z->may, (long long)((z->drift_ppb + 999) / 1000));
    add_line(z, text);
}

static void strip(struct stripping *z, const struct compiled *c, enum strip_may may)
{
    bool kinds = may != STRIP_ALL && n_allowing(c) == 0;
    z->may = c->n_nots > 0 ? "may also" : "may";
    for (uint32_t i = 0; i < c->sim.n_faults; i++) {
        const struct fault_plan *f = &c->sim.faults[i];
        if (kind_has(f->kind, KIND_STAYS) || (may == STRIP_LOOSE && f->at >= 0 && !fault_hits(f, HITS_MESSAGE)))
            continue;
        drop_line(z, f->line);
        if (kinds)
            allow(z, f, f->holding && may == STRIP_KINDS);
    }
    allow_drift(z);
}

static struct scenario *read_stripped(const struct scenario *s, uint32_t case_index, const struct stripping *z,
                                      struct diags *diags)
{
    const char *lines[MAY_MAX];
    for (uint32_t i = 0; i < z->n_lines; i++)
        lines[i] = z->line[i];
    const struct finding found = {
        .claim = "holds", .lines = lines, .n_lines = z->n_lines, .dropped = z->dropped, .n_dropped = z->n_dropped};
    struct scenario *stripped = scenario_edited(s, case_index, &found);
    diags->no_memory |= stripped == NULL;
    return stripped;
}

const char *const rediscover_name[REDISCOVERIES] = {[STRIP_KINDS] = "kinds", [STRIP_ALL] = "all"};

bool rediscovery_named(const char *name, enum strip_may *may)
{
    for (uint32_t i = 0; i < REDISCOVERIES; i++)
        if (strcmp(name, rediscover_name[i]) == 0) {
            *may = (enum strip_may)i;
            return true;
        }
    return false;
}

struct scenario *strip_faults(const struct scenario *s, uint32_t case_index, enum strip_may may, uint32_t *faults,
                              struct diags *diags)
{
    const struct compiled *c = scenario_compile(s, case_index, 0, 0, diags);
    struct stripping *z = calloc(1, sizeof *z);
    struct scenario *stripped = NULL;
    if (c != NULL && z != NULL)
        z->dropped = calloc(c->sim.n_faults + 1, sizeof *z->dropped);
    if (z == NULL || (c != NULL && z->dropped == NULL)) {
        diags->no_memory = true;
    } else if (c != NULL) {
        strip(z, c, may);
        *faults = z->n_dropped;
        stripped = read_stripped(s, case_index, z, diags);
    }
    compiled_free(c);
    if (z != NULL)
        free(z->dropped);
    free(z);
    return stripped;
}
