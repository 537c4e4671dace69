/* SPDX-License-Identifier: MIT
 *
 * answer.c - see answer.h.
 */
#include "reports/cli/answer.h"

#include <stdlib.h>
#include <string.h>

#include "reports/text/template.h"

struct item {
    enum answer_part part;
    struct text words, cases; /* "open, fenced" */
    uint32_t n_cases;
};

static struct answer {
    struct item *item;
    uint32_t n, n_cases;
    bool follows_finding, failed;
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

void answer_add(enum answer_part part, const char *case_name, struct text words)
{
    struct item *item = words.n > 0 ? item_for(part, &words) : NULL;
    if (item != NULL) {
        SAY(&item->cases, "[?, ]{:shown}", item->n_cases > 0, case_name);
        item->n_cases++;
    }
    answer.n_cases += part == ANSWER_VERDICT;
    answer.failed |= words.failed || (words.n > 0 && item == NULL);
    text_free(&words);
}

void answer_follows_finding(void) { answer.follows_finding = true; }

uint32_t answer_fold(struct text *t, struct text lines, uint32_t room)
{
    uint32_t added = 0;
    ASSERT(room > 0);
    for (const char *at = text_c(&lines); *at != '\0'; at += strspn(at, "\n")) {
        if (added == room) {
            t->n -= t->failed ? 0 : 1;
            text_add(t, t->n > 0 && t->bytes[t->n - 1] == '.' ? " " : "; ");
            at += strspn(at, " ");
        }
        size_t n = strcspn(at, "\n");
        text_bytes(t, at, n);
        text_char(t, '\n');
        added += added < room;
        at += n;
    }
    text_done(t, &lines);
    return added;
}

/* The items of a part, with the names of their cases where they are not true of all. */
static struct text part_text(enum answer_part part)
{
    struct text t = {0};
    for (uint32_t i = 0; i < answer.n; i++) {
        const struct item *item = &answer.item[i];
        if (item->part != part)
            continue;
        bool several = item->n_cases > 1, of_some = item->n_cases < answer.n_cases;
        if (part == ANSWER_SEEN || part == ANSWER_VERDICT)
            SAY(&t, "case[?s] {}: {}\n", several, &item->cases, &item->words);
        else if (part == ANSWER_SAFEGUARD)
            SAY(&t, "[?, ]{}", t.n > 0, &item->words);
        else
            SAY(&t, "[?; ]{}[? (case[?s] {})]", t.n > 0, &item->words, of_some, several, &item->cases);
    }
    return t;
}

static struct text verdicts_text(void) { return PHRASE("{}{}", part_text(ANSWER_SEEN), part_text(ANSWER_VERDICT)); }

static void add_whole(struct text *t, bool has_details)
{
    (void)answer_fold(t, verdicts_text(), ANSWER_LINES - 3);
    SAY(t, "[  Reached: {}.\n]", part_text(ANSWER_REACHED));
    SAY(t, "[  Left out: {}[; switching off {} (use --without NAME)].\n]", part_text(ANSWER_LEFT_OUT),
        part_text(ANSWER_SAFEGUARD));
    SAY(t, "[Next: {}.[? --verbose has the details.]\n]", part_text(ANSWER_NEXT), has_details);
}

void answer_take(struct text *t, bool has_details)
{
    if (answer.n_cases > 0 && answer.follows_finding)
        (void)answer_fold(t, PHRASE("{}[?--verbose has the limits of that]", verdicts_text(), has_details), 1);
    else if (answer.n_cases > 0)
        add_whole(t, has_details);
    for (uint32_t i = 0; i < answer.n; i++) {
        text_done(t, &answer.item[i].words);
        text_done(t, &answer.item[i].cases);
    }
    t->failed |= answer.failed;
    free(answer.item);
    answer = (struct answer){0};
}
