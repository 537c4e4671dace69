/* SPDX-License-Identifier: MIT
 *
 * checked_questions.c - the open questions of a design, and how the answer of `fencepost check` shows them.
 *
 *     UNDECIDED, one question: may a transfer stay half done? Apart from that, no single fault does harm.
 *       0.003s  fault: app crashes, and does not restart
 *       ...
 *       If it may not, write what must be true. For example:
 *         at end: expect accounts/alice.balance + accounts/bob.balance = 200
 *       If it may, add:
 *         ignore rule whole-work
 *
 * All questions are shown at once, those of the other designs too, so that one edit of the file settles them. Their
 * words come from checked_doubts.c, checked_unjudged.c and reports/verdict/question_words.h. checked.h defines the
 * terms. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include <string.h>

#include "reports/check/checked.h"
#include "reports/search/answer.h"
#include "reports/text/template.h"
#include "reports/text/wrap.h"
#include "scenarios/src/runner/judgement.h"

/* --- the list ----------------------------------------------------------------------------------------------------- */

struct question *questions_add(struct questions *all, uint32_t kind, struct question_words words)
{
    struct question *q = LIST_ADD(&all->arena, &all->list);
    *q = (struct question){.kind = kind, .words = words};
    return q;
}

static void add_half_done(struct questions *all, const struct design *d)
{
    const struct check_cell run = design_half_done(d).cell;
    struct cell_run x = design_replay(d, &run);
    const struct run *judged = x.r == NULL ? NULL : run_of_result(x.r);
    if (judged == NULL || judged->result.kind != RESULT_HALF_DONE) /* memory ran out */
        judged = NULL;
    struct question *q = questions_add(all, QUESTION_HALF_DONE,
                                       judged != NULL ? half_done_question(judged->c, judged->judge, &judged->result)
                                                      : plain_half_done_question());
    q->has_run = true;
    q->run = run;
    cell_run_free(&x);
}

struct questions questions_of(const struct design *d)
{
    struct questions all = {0};
    const uint32_t open = design_questions(d);
    if (open >> QUESTION_HALF_DONE & 1)
        add_half_done(&all, d);
    for (uint32_t doubt = DOUBTS; doubt-- > 0;) /* backwards, to ask the rarer questions first */
        if (open >> doubt & 1)
            add_questions_of_doubt(&all, d, doubt);
    return all;
}

void questions_free(struct questions *all)
{
    for (struct question *q = all->list.row; q < LIST_END(&all->list); q++)
        question_words_free(&q->words);
    arena_free(&all->arena);
}

/* --- in one line -------------------------------------------------------------------------------------------------- */

static struct text capitalised(struct text t)
{
    if (t.n > 0 && t.bytes[0] >= 'a' && t.bytes[0] <= 'z')
        t.bytes[0] = (char)(t.bytes[0] - 'a' + 'A');
    return t;
}

static struct text all_asked(const struct questions *all)
{
    struct text t = {.failed = all->arena.failed};
    for (uint32_t i = 0; i < all->list.n; i++)
        SAY(&t, "[?{}| {}]", i == 0, &all->list.row[i].words.asks,
            capitalised(PHRASE("{}", &all->list.row[i].words.asks)));
    return t;
}

struct text questions_text(const struct design *d)
{
    struct questions all = questions_of(d);
    struct text t = all_asked(&all);
    questions_free(&all);
    return t;
}

struct text questions_headline(const struct design *d, const struct text *where)
{
    struct questions all = questions_of(d);
    struct text t = PHRASE("UNDECIDED, [?one question|{} questions]: {}{}", all.list.n == 1, all.list.n, where,
                           all_asked(&all));
    questions_free(&all);
    return t;
}

/* --- in full ------------------------------------------------------------------------------------------------------ */

/* How the questions are printed. */
struct asking {
    struct text *t;
    const struct checked *k;
    line_fn each;  /* NULL: as plain text */
    bool has_next; /* a run is known for the line `Next:` */
};

static void say(const struct asking *a, struct text words)
{
    if (a->each != NULL)
        a->each(a->t, a->k, words);
    else
        SAY(a->t, "[  {}\n]", words);
}

static void say_lines(const struct asking *a, struct text lines)
{
    for (const char *at = text_c(&lines); *at != '\0'; at += strspn(at, "\n")) {
        struct text line = {0};
        at += strspn(at, " ");
        text_bytes(&line, at, strcspn(at, "\n"));
        at += strcspn(at, "\n");
        a->each(a->t, a->k, line);
    }
    text_done(a->t, &lines);
}

static void show_question(struct asking *a, const struct design *d, const struct question *q)
{
    const struct question_words *w = &q->words;
    if (q->kind == QUESTION_HALF_DONE)
        say(a, capitalised(half_done_story(d)));
    if (q->has_run && a->each == NULL)
        SAY(a->t, "{}", cell_example(a->k, d, &q->run));
    else if (q->has_run)
        say_lines(a, cell_example(a->k, d, &q->run));
    if (q->kind != QUESTION_HALF_DONE && w->ending.n > 0) /* the events of half-done work end with it */
        say(a, as_sentence(PHRASE("{}", &w->ending)));
    if (a->each == NULL) {
        SAY(a->t, "{}", question_answers(w, "  "));
    } else {
        say(a, PHRASE("{}[ `{}`]", &w->no.words, &w->no.line));
        say(a, PHRASE("{}[ `{}`]", &w->yes.words, &w->yes.line));
    }
    if (q->has_run && a->has_next)
        say(a, PHRASE(a->each == NULL ? "[" PASTED "Its run: {}]" : "[Its run: `{}`]", cell_command(a->k, d, &q->run)));
    a->has_next |= q->has_run;
}

static bool is_asked(struct questions *asked, struct question *q)
{
    for (struct question *other = asked->list.row; other < LIST_END(&asked->list); other++)
        if (strcmp(text_c(&other->words.asks), text_c(&q->words.asks)) == 0)
            return true;
    return false;
}

static void show_title(const struct asking *a, struct text title)
{
    if (a->each != NULL)
        a->each(a->t, a->k, title);
    else
        SAY(a->t, "\n{}\n", title);
}

void checked_questions(struct text *t, const struct checked *k, line_fn each)
{
    const struct design *shown = &k->design[k->shown];
    struct asking a = {t, k, each, .has_next = checked_shows_failure(k)};
    struct questions asked = questions_of(shown);
    const bool is_in_headline = checked_asks(k);
    for (uint32_t i = 0; i < asked.list.n; i++) {
        const struct text *asks = &asked.list.row[i].words.asks;
        if (!is_in_headline)
            show_title(&a, PHRASE("A question is open too: {}", asks));
        else if (asked.list.n > 1)
            show_title(&a, PHRASE("{}. {}", i + 1, capitalised(PHRASE("{}", asks))));
        show_question(&a, shown, &asked.list.row[i]);
    }
    a.has_next = true;
    for (uint32_t i = 0; i < k->n; i++) {
        struct questions more = i == k->shown ? (struct questions){0} : questions_of(&k->design[i]);
        for (struct question *q = more.list.row; q < LIST_END(&more.list); q++) {
            if (is_asked(&asked, q))
                continue;
            show_title(&a, PHRASE("The design '{}' has a question: {}", checked_design_title(k, i), &q->words.asks));
            show_question(&a, &k->design[i], q);
            (void)questions_add(&asked, q->kind, (struct question_words){.asks = PHRASE("{}", &q->words.asks)});
        }
        t->failed |= more.arena.failed;
        questions_free(&more);
    }
    t->failed |= asked.arena.failed;
    questions_free(&asked);
}

struct text checked_question_command(const struct checked *k)
{
    struct questions all = questions_of(&k->design[k->shown]);
    const struct question *q = all.list.row;
    while (q < LIST_END(&all.list) && !q->has_run)
        q++;
    struct text t = q < LIST_END(&all.list) ? cell_command(k, &k->design[k->shown], &q->run) : (struct text){0};
    questions_free(&all);
    return t;
}
