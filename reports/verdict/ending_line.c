/* SPDX-License-Identifier: MIT
 *
 * ending_line.c - writes the `at end` line that accepts endings which only a fault leads to.
 *
 *     orders/1.state != "cancelled" or (orders/1.state = "cancelled" and pay/1.state = "refunded")
 *     \--------- the guard -------/    \------------------------- an ending ---------------------/
 *
 * The *guard* is true in every run that lacks the new values, so the line rules out none of today's endings. Each
 * ending lists all that scenarios/src/oracle/listed.c asks for.
 *
 * The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/verdict/question_words.h"

#include <stdlib.h>
#include <string.h>

#include "reports/text/template.h"
#include "reports/verdict/result_words.h"
#include "scenarios/src/analysis/symmetry.h"

#define ALTERNATIVES_MAX 120 /* the orders of five workers */

/* --- one place ---------------------------------------------------------------------------------------------------- */

static struct text comparison(const struct model_plan *p, const struct result_entry *e, bool is_equal)
{
    struct result_place place = e->place;
    const struct value key = {place.key, place.tag};
    if (place_is_hash(place) || place_expires(p, place))
        return (struct text){0};
    if (place.kind == PLACE_EFFECT)
        return PHRASE("[?|not ]effect {:quoted} [?once|{} times][? with key {}]", is_equal,
                      p->sim->names->text[place.index], e->value.v == 1, e->value.v, key.tag != TAG_NONE, p->sim, key);
    if (place.kind == PLACE_JOB)
        return PHRASE("[?[?|not ]job {} dead]", e->value.v == RESULT_DEAD_JOB.v, is_equal, p->sim, key);
    if (place_counts(place))
        return PHRASE("(count {}) [?=|!=] {}", result_place_text(p, place), is_equal, e->value.v);
    if (place.kind == PLACE_ROW) /* a missing row, which one of its columns stands for */
        place.kind = PLACE_CELL;
    if (e->value.tag == TAG_NONE || value_is_placeholder(e->value))
        return PHRASE("{} [?=|!=] none", result_place_text(p, place), is_equal == (e->value.tag == TAG_NONE));
    return PHRASE("{} [?=|!=] {}", result_place_text(p, place), is_equal, p->sim, e->value);
}

struct text entry_condition(const struct model_plan *p, const struct result_entry *e) { return comparison(p, e, true); }

struct text ending_condition(const struct model_plan *p, const struct other_ending *ending)
{
    struct text t = {0};
    for (uint32_t i = 0; i < ending->is.n_listed; i++)
        SAY(&t, "[? and ]{}", i > 0, entry_condition(p, &ending->listed[i]));
    return t;
}

/* --- swapped names. A search may try only one order of two alike nodes, but the line must allow both -------------- */

struct swap {
    const struct model_plan *p;
    name_id a, b;
};

static int64_t swapped_name(struct swap swap, uint64_t tag, int64_t name)
{
    if (tag != TAG_TEXT || (name != swap.a && name != swap.b))
        return name;
    return name == swap.a ? swap.b : swap.a;
}

/* db/w2 for db/w1. */
static uint16_t swapped_register(struct swap swap, uint16_t reg)
{
    const char *const *names = swap.p->sim->names->text;
    const char *key = register_key(swap.p, reg);
    if (strcmp(key, names[swap.a]) != 0 && strcmp(key, names[swap.b]) != 0)
        return reg;
    const char *other = names[strcmp(key, names[swap.a]) == 0 ? swap.b : swap.a];
    for (uint16_t i = 0; i < (uint16_t)swap.p->n_registers; i++)
        if (swap.p->registers[i].store == swap.p->registers[reg].store && strcmp(register_key(swap.p, i), other) == 0)
            return i;
    return reg;
}

static struct other_ending swapped_ending(struct swap swap, struct other_ending ending)
{
    for (struct result_entry *e = ending.listed; e < ending.listed + ending.is.n_listed; e++) {
        e->place.key = swapped_name(swap, e->place.tag, e->place.key);
        e->value.v = swapped_name(swap, e->value.tag, e->value.v);
        if (e->place.kind == PLACE_KEY)
            e->place.index = swapped_register(swap, e->place.index);
    }
    return ending;
}

static uint64_t hash_of_listed(const struct other_ending *ending)
{
    uint64_t hash = 0;
    for (uint32_t i = 0; i < ending->is.n_listed; i++)
        hash += result_entry_hash(&ending->listed[i]);
    return hash;
}

struct alternatives {
    uint32_t n;
    bool is_full;
    struct other_ending ending[ALTERNATIVES_MAX];
};

static bool has_alternative(const struct alternatives *all, const struct other_ending *ending)
{
    for (uint32_t i = 0; i < all->n; i++)
        if (hash_of_listed(&all->ending[i]) == hash_of_listed(ending))
            return true;
    return false;
}

static void add_alternative(struct alternatives *all, struct other_ending ending)
{
    if (has_alternative(all, &ending))
        return;
    if (all->n < ALTERNATIVES_MAX)
        all->ending[all->n++] = ending;
    else
        all->is_full = true;
}

static void add_swapped_alternatives(const struct compiled *c, struct alternatives *all)
{
    for (uint32_t i = 0; i < all->n; i++)
        for (uint16_t a = 0; a < (uint16_t)c->sim.n_processes; a++)
            for (uint16_t b = 0; b < a; b++) {
                const struct swap swap = {&c->model, c->sim.processes[a].name, c->sim.processes[b].name};
                const struct other_ending swapped = swapped_ending(swap, all->ending[i]);
                if (!has_alternative(all, &swapped) && nodes_are_alike(c, a, b))
                    add_alternative(all, swapped);
            }
}

bool endings_differ_only_in_names(const struct compiled *c, const struct other_ending *a, const struct other_ending *b)
{
    struct alternatives *all = a->is.n_listed > 0 && a->is.n_listed == b->is.n_listed ? calloc(1, sizeof *all) : NULL;
    if (all == NULL)
        return false;
    add_alternative(all, *a);
    add_swapped_alternatives(c, all);
    const bool are_alike = has_alternative(all, b);
    free(all);
    return are_alike;
}

/* --- the guard ---------------------------------------------------------------------------------------------------- */

/* "It has one of its usual values" reads better than `!=` if there is only one, or if the ending has no other place. */
static bool names_usual_values(const struct model_plan *p, struct result_judge *j, const struct result_entry *e,
                               bool is_alone)
{
    bool has_several = false;
    const bool is_job_end = e->place.kind == PLACE_JOB ||
                            (e->place.kind >= PLACE_CELL && p->tables[e->place.index].kind == TABLE_QUEUE &&
                             e->place.column == p->tables[e->place.index].state);
    (void)result_usual_value(j, e->place, 1, &has_several);
    return !is_job_end && e->place.kind != PLACE_ROW && (!has_several || is_alone);
}

static struct text usual_values(const struct model_plan *p, struct result_judge *j, const struct result_entry *e)
{
    struct result_entry usual = *e;
    struct text t = {0};
    bool exists = false;
    uint32_t n = 0;
    for (; usual.value = result_usual_value(j, e->place, n, &exists), exists; n++)
        SAY(&t, "[? or ]{}", n > 0, comparison(p, &usual, true));
    return PHRASE("[?({})|{}]", n > 1, &t, t);
}

/* The places whose guards the line has. */
struct guards {
    uint32_t n;
    struct guard {
        const struct result_entry *entry;
        bool only_usual; /* it rules out every new value of that place, and not just this one */
    } guard[ALTERNATIVES_MAX];
    struct text text;
};

static bool guards_rule_out(const struct guards *guards, const struct other_ending *ending)
{
    for (uint32_t left = ending->is.unusual; left != 0; left &= left - 1)
        for (const struct guard *guard = guards->guard; guard < guards->guard + guards->n; guard++) {
            struct result_entry e = ending->listed[lowest_bit(left)];
            e.value = guard->only_usual ? guard->entry->value : e.value;
            if (result_entry_hash(&e) == result_entry_hash(guard->entry))
                return true;
        }
    return false;
}

/* One guard that is false for the ending is enough. A text says most. */
static void add_guard(const struct model_plan *p, struct result_judge *j, const struct other_ending *ending,
                      struct guards *guards)
{
    const struct result_entry *best = &ending->listed[lowest_bit(ending->is.unusual)];
    for (uint32_t left = ending->is.unusual; left != 0; left &= left - 1)
        if (ending->listed[lowest_bit(left)].value.tag == TAG_TEXT && best->value.tag != TAG_TEXT)
            best = &ending->listed[lowest_bit(left)];
    const bool only_usual = names_usual_values(p, j, best, ending->is.n_listed == 1);
    SAY(&guards->text, "[? and ]{}", guards->n > 0, only_usual ? usual_values(p, j, best) : comparison(p, best, false));
    guards->guard[guards->n++] = (struct guard){best, only_usual};
}

static int by_hash(const void *a, const void *b)
{
    return (hash_of_listed(a) > hash_of_listed(b)) - (hash_of_listed(a) < hash_of_listed(b));
}

struct text endings_condition(const struct compiled *c, struct result_judge *j, const struct other_ending *endings,
                              uint32_t n)
{
    struct alternatives *all = calloc(1, sizeof *all);
    struct guards guards = {0};
    struct text listed = {0};
    if (all == NULL)
        return (struct text){.failed = true};
    for (const struct other_ending *ending = endings; ending < endings + n; ending++)
        if (ending_has_line(ending))
            add_alternative(all, *ending);
    add_swapped_alternatives(c, all);
    qsort(all->ending, all->n, sizeof *all->ending, by_hash); /* so that the order of the search does not show */
    const struct other_ending *end = all->ending + (all->is_full ? 0 : all->n);
    for (const struct other_ending *ending = all->ending; ending < end; ending++)
        if (!ending->is.is_accepted && !guards_rule_out(&guards, ending))
            add_guard(&c->model, j, ending, &guards);
    for (const struct other_ending *ending = all->ending; ending < end; ending++)
        if (guards_rule_out(&guards, ending))
            SAY(&listed, " or [?({})|{}]", ending->is.n_listed > 1, ending_condition(&c->model, ending),
                ending_condition(&c->model, ending));
    free(all);
    return PHRASE("[?({})|{}]{}", guards.n > 1, &guards.text, guards.text, listed);
}
