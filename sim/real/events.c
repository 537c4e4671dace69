/* SPDX-License-Identifier: MIT
 *
 * events.c - what both the engine and the judge do with events: note a problem, match a text, follow the primaries.
 */
#include "sim/real/plan.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void real_run_free(struct real_run *run)
{
    if (run == NULL)
        return;
    free(run->events);
    free(run->texts);
    free(run->traffic);
    arena_free(&run->arena);
    free(run);
}

void real_complain(struct real_problem *p, enum real_trouble trouble, uint32_t node, const char *format, ...)
{
    va_list args;
    if (trouble <= p->trouble)
        return;
    p->trouble = trouble;
    p->node = node;
    va_start(args, format);
    (void)vsnprintf(p->text, sizeof p->text, format, args);
    va_end(args);
}

void real_lacks_add(struct real_lacks *lacks, const char *what, uint32_t nodes)
{
    uint32_t i = 0;
    while (i < lacks->n && strncmp(lacks->lack[i].what, what, sizeof lacks->lack[i].what - 1) != 0)
        i++;
    if (i >= REAL_LACKS_MAX - 1) {
        i = REAL_LACKS_MAX - 1;
        what = "further options and calls";
    }
    if (i == lacks->n)
        (void)snprintf(lacks->lack[lacks->n++].what, sizeof lacks->lack[i].what, "%s", what);
    lacks->lack[i].nodes |= nodes;
}

static int lower(int c) { return c >= 'A' && c <= 'Z' ? c + ('a' - 'A') : c; }

bool request_contains(const char *words, const char *part)
{
    for (;; words++) {
        size_t n = 0;
        while (part[n] != '\0' && lower(words[n]) == lower(part[n]))
            n++;
        if (part[n] == '\0' || words[n] == '\0')
            return part[n] == '\0';
    }
}

const struct real_cluster *real_cluster_of(const struct real_plan *plan, uint32_t node)
{
    for (const struct real_cluster *c = plan->cluster; c < plan->cluster + plan->n_clusters; c++)
        if (c->replicas >> node & 1)
            return c;
    return NULL;
}

void roles_follow(struct roles *roles, const struct real_event *e)
{
    if (e->kind == REAL_PROMOTED)
        roles->rank[e->node] = e->number;
    if (e->kind == REAL_PROMOTED || e->kind == REAL_DEMOTED)
        roles->primaries = (roles->primaries & ~(1U << e->node)) | (uint32_t)(e->kind == REAL_PROMOTED) << e->node;
}

uint32_t roles_current(const struct roles *roles, const struct real_cluster *cluster)
{
    uint32_t current = lowest_bit(cluster->replicas);
    for (uint32_t rest = cluster->replicas; rest != 0; rest &= rest - 1)
        current = roles->rank[lowest_bit(rest)] > roles->rank[current] ? lowest_bit(rest) : current;
    return current;
}
