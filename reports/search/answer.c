/* SPDX-License-Identifier: MIT
 *
 * answer.c - see answer.h.
 *
 * The clauses collect in one static list. Equal clauses of the same part share an item, which lists their cases. As a
 * rule, a clause names its cases only if it does not apply to all. The template syntax of SAY() and PHRASE() is in
 * reports/text/template.h.
 */
#include "reports/search/answer.h"

#include <stdlib.h>
#include <string.h>

#include "reports/text/template.h"
#include "reports/text/wrap.h"

struct item {
    enum answer_part part;
    struct text words, cases; /* "open, fenced" */
    uint32_t n_cases;
};

/* Each case reports its longest fault. longest_of_all is the minimum of these lengths, and longest_of_any the
 * maximum. */
static struct answer {
    struct item *item;
    uint32_t n, n_cases;
    struct text table; /* a tab ends the first column */
    const char *heading;
    size_t widest_name;
    ns longest_of_all, longest_of_any;
    bool some_have_bounds, follows_finding, failed;
} answer;

static struct item *item_for(enum answer_part part, struct text *words)
{
    for (uint32_t i = 0; i < answer.n; i++)
        if (answer.item[i].part == part && strcmp(text_c(&answer.item[i].words), text_c(words)) == 0)
            return &answer.item[i];
    struct item *grown = realloc(answer.item, (answer.n + 1) * sizeof *grown);
    if (grown == NULL)
        return NULL;
    answer.item = grown;
    grown[answer.n] = (struct item){.part = part, .words = PHRASE("{}", words)};
    return &grown[answer.n++];
}

void answer_add(enum answer_part part, const char *case_name, struct text clause)
{
    struct item *item = clause.n > 0 ? item_for(part, &clause) : NULL;
    if (item != NULL) {
        SAY(&item->cases, "[?, ]{:shown}", item->n_cases > 0, case_name);
        item->n_cases++;
    }
    answer.n_cases += part == ANSWER_VERDICT;
    answer.failed |= clause.failed || (clause.n > 0 && item == NULL);
    text_free(&clause);
}

void answer_follows_finding(void) { answer.follows_finding = true; }

void answer_add_row(const char *case_name, uint64_t schedules, const char *heading, struct text share)
{
    SAY(&answer.table, "[?case\tschedules[  runs in which the {}]\n]{}\t{:>9}[  {}]\n",
        answer.table.n == 0 || (heading != NULL && heading != answer.heading), heading, case_name,
        PHRASE("{:grouped}", schedules), share);
    answer.heading = heading != NULL ? heading : answer.heading;
    answer.widest_name = strlen(case_name) > answer.widest_name ? strlen(case_name) : answer.widest_name;
}

void answer_faults_last(ns longest, bool some_have_bounds)
{
    if (answer.longest_of_all == 0 || longest < answer.longest_of_all)
        answer.longest_of_all = longest;
    if (longest > answer.longest_of_any)
        answer.longest_of_any = longest;
    answer.some_have_bounds |= some_have_bounds;
}

struct text as_sentence(struct text clause)
{
    if (clause.n > 0 && !clause.failed && clause.bytes[0] >= 'a' && clause.bytes[0] <= 'z')
        clause.bytes[0] = (char)(clause.bytes[0] - 'a' + 'A');
    return PHRASE("[{}.]", clause);
}

static struct text part_text(enum answer_part part)
{
    struct text t = {0};
    for (uint32_t i = 0; i < answer.n; i++) {
        struct item *item = &answer.item[i];
        if (item->part != part)
            continue;
        const bool names_cases = item->n_cases < answer.n_cases || answer.follows_finding || part == ANSWER_DETAILS ||
                                 (part == ANSWER_VERDICT && answer.table.n == 0);
        const struct text cases = PHRASE("[?case[?s] {}]", names_cases, item->n_cases > 1, &item->cases);
        const char *words = text_c(&item->words), *gap = strchr(words, IN_CASES[0]);
        if (gap != NULL) {
            SAY(&t, "[?\n]" VERDICT, t.n > 0);
            text_bytes(&t, words, (size_t)(gap - words));
            SAY(&t, "[ in {}]{}", cases, gap + 1);
        } else if (part == ANSWER_SEEN || part == ANSWER_NOTE) {
            SAY(&t, "{}\n", as_sentence(PHRASE("[in {}, ]{}", cases, words)));
        } else if (part >= ANSWER_DETAILS) {
            SAY(&t, "[?\nDetails of {}:\n]{}", part == ANSWER_DETAILS, cases, words);
        } else {
            SAY(&t, "[?; ]{}[ ({})]", t.n > 0, words, cases);
        }
    }
    return t;
}

static void add_table(struct text *t)
{
    const size_t width = answer.widest_name > strlen("case") ? answer.widest_name : strlen("case");
    for (const char *row = text_c(&answer.table); !answer.table.failed && *row != '\0'; row = strchr(row, '\n') + 1) {
        const size_t name = strcspn(row, "\t");
        text_add(t, "  ");
        text_bytes(t, row, name);
        text_repeat(t, ' ', width + 2 - name);
        text_bytes(t, row + name + 1, strcspn(row + name, "\n"));
    }
}

static void add_limits(struct text *t, bool verbose)
{
    struct text last = PHRASE(
        "[?[?Where the file sets no limit, faults|Faults] lasted up to {:duration}[?, in some cases {:duration}].]",
        answer.longest_of_all > 0, answer.some_have_bounds, answer.longest_of_all,
        answer.longest_of_any > answer.longest_of_all, answer.longest_of_any);
    const struct text details = part_text(ANSWER_DETAILS);
    SAY(&last, "[?[? ]-v lists all that was not tried.]", !verbose && details.n > 0, last.n > 0);
    SAY(t, "{}[{}\n][?{}]", part_text(ANSWER_NOTE), last, verbose, details);
}

void answer_take(struct text *t, bool verbose)
{
    SAY(t, "{}{}[{}[ Undecided: {}.][ Not tried: {}.]\n]", part_text(ANSWER_QUESTIONS), part_text(ANSWER_SEEN),
        part_text(ANSWER_VERDICT), part_text(ANSWER_UNDECIDED), part_text(ANSWER_NOT_TRIED));
    if (answer.n_cases > 0 && (verbose || !answer.follows_finding)) {
        add_table(t);
        add_limits(t, verbose);
        SAY(t, "{}", part_text(ANSWER_NEXT));
    }
    text_done(t, &answer.table);
    for (uint32_t i = 0; i < answer.n; i++) {
        text_done(t, &answer.item[i].words);
        text_done(t, &answer.item[i].cases);
    }
    t->failed |= answer.failed;
    free(answer.item);
    answer = (struct answer){0};
}
