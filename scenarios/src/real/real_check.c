/* SPDX-License-Identifier: MIT
 *
 * real_check.c - reads and judges `at end: expect output "redis-cli get n" >= 10 * (count prints "added")`.
 *
 * Each side is read into postfix order by the shunting-yard algorithm. Numbers are fixed-point with three decimals,
 * because a database prints money as 20.00.
 */
#include "scenarios/src/real/real_part.h"

#include <stdio.h>
#include <string.h>

/* ONE is 1 in fixed point. PARENTHESIS marks a "(" on the operator stack. */
enum { ONE = 1000, PARENTHESIS = TERM_MULTIPLY + 1 };

/* --- reading ------------------------------------------------------------------------------------------------- */

static void add_term(struct cursor *c, struct real_expression *x, struct real_term term)
{
    if (cursor_has_room(c, x->n, REAL_LIST_MAX, "parts in this expression"))
        x->term[x->n++] = term;
}

static struct real_term read_operand(struct cursor *c)
{
    static const char *const words[] = {"output", "count", NULL};
    struct real_plan *p = c->plan;
    if (cursor_takes(c, "-"))
        return (struct real_term){TERM_NUMBER, -cursor_token(c, T_NUMBER, "a number")->value, NULL};
    if (c->at->kind == T_NUMBER)
        return (struct real_term){TERM_NUMBER, c->at++->value, NULL};
    if (c->at->kind == T_STRING)
        return (struct real_term){TERM_TEXT, 0, c->at++->text};
    if (c->at->kind != T_WORD || nearest_word(c->at->text, strlen(c->at->text), words, 2) == NULL)
        cursor_expected(c, "a number, a text, output \"COMMAND\" or count prints \"TEXT\"");
    if (cursor_choice(c, "word", words) == 1) {
        uint32_t nodes = cursor_sees(c, "prints") || c->at->kind != T_WORD ? UINT32_MAX : 1U << cursor_node(c);
        if (nodes != UINT32_MAX && (nodes & p->servers) != 0)
            cursor_fail(c, c->at - 1, "only the lines of nodes are counted, and this is a server");
        cursor_need(c, "prints");
        return (struct real_term){TERM_COUNT, nodes, cursor_token(c, T_STRING, "a text in quotes")->text};
    }
    const char *command = cursor_token(c, T_STRING, "a command in quotes")->text;
    if (cursor_has_room(c, p->n_finals, REAL_CHECKS_MAX, "`output` commands"))
        p->final[p->n_finals++] = command;
    return (struct real_term){TERM_OUTPUT, (int64_t)p->n_finals - 1, NULL};
}

static void read_expression(struct cursor *c, struct real_expression *x)
{
    uint32_t stack[REAL_LIST_MAX], depth = 0, open = 0;
    const struct token *first = c->at;
    while (!c->failed) {
        for (; cursor_sees(c, "(") && cursor_has_room(c, depth, REAL_LIST_MAX, "parentheses"); c->at++, open++)
            stack[depth++] = PARENTHESIS;
        add_term(c, x, read_operand(c));
        for (; open > 0 && cursor_takes(c, ")"); open--)
            while (stack[--depth] != PARENTHESIS)
                add_term(c, x, (struct real_term){.kind = (enum real_term_kind)stack[depth]});
        /* TERM_NUMBER stands for "no further operator". */
        uint32_t next = cursor_takes(c, "+")   ? TERM_ADD
                        : cursor_takes(c, "-") ? TERM_SUBTRACT
                        : cursor_takes(c, "*") ? TERM_MULTIPLY
                                               : TERM_NUMBER;
        while (depth > 0 && stack[depth - 1] != PARENTHESIS &&
               (next != TERM_MULTIPLY || stack[depth - 1] == TERM_MULTIPLY))
            add_term(c, x, (struct real_term){.kind = (enum real_term_kind)stack[--depth]});
        if (next == TERM_NUMBER)
            break;
        if (cursor_has_room(c, depth, REAL_LIST_MAX, "parts in this expression"))
            stack[depth++] = next;
    }
    if (open > 0)
        cursor_need(c, ")");
    x->written = cursor_written(c, first);
}

static const struct real_term *find_term(const struct real_check *k, enum real_term_kind kind)
{
    for (uint32_t i = 0; i < k->left.n + k->right.n; i++) {
        const struct real_term *term = i < k->left.n ? &k->left.term[i] : &k->right.term[i - k->left.n];
        if (term->kind == kind)
            return term;
    }
    return NULL;
}

void real_read_check(struct cursor *c)
{
    static const char *const comparisons[] = {"=", "!=", "<", "<=", ">", ">=", NULL};
    struct real_check k = {.line = c->first->line};
    cursor_need(c, ":");
    cursor_need(c, "expect");
    const struct token *first = c->at;
    read_expression(c, &k.left);
    k.comparison = (enum real_comparison)cursor_choice(c, "comparison", comparisons);
    read_expression(c, &k.right);
    k.written = cursor_written(c, first);
    if (find_term(&k, TERM_OUTPUT) == NULL && find_term(&k, TERM_COUNT) == NULL)
        cursor_fail(c, first, "this is the same in every run; expected `output` or `count prints` in it");
    if (find_term(&k, TERM_TEXT) != NULL && (k.comparison > REAL_NE || k.left.n + k.right.n > 2))
        cursor_fail(c, first, "a text can only be compared with an output, by = or !=");
    if (cursor_has_room(c, c->plan->rules->n_checks, REAL_CHECKS_MAX, "`at end:` lines"))
        c->plan->rules->check[c->plan->rules->n_checks++] = k;
}

/* --- judging ------------------------------------------------------------------------------------------------- */

struct amount {
    const char *text; /* NULL: it was calculated */
    int64_t thousandths;
    bool is_number;
};

/* An empty output is 0: redis-cli prints nothing for a key that was never written. */
static struct amount amount_of(const char *text)
{
    struct amount a = {.text = text};
    const char *at = text + (text[0] == '-');
    size_t digits = strspn(at, "0123456789"), decimals = at[digits] == '.' ? strspn(at + digits + 1, "0123456789") : 0;
    if (text[0] != '\0' && (digits == 0 || digits > 15 || at[digits + decimals + (decimals > 0)] != '\0'))
        return a;
    for (size_t i = 0; i < digits; i++)
        a.thousandths = 10 * a.thousandths + (at[i] - '0');
    for (size_t i = 1; i <= 3; i++)
        a.thousandths = 10 * a.thousandths + (i <= decimals ? at[digits + i] - '0' : 0);
    a.thousandths = text[0] == '-' ? -a.thousandths : a.thousandths;
    a.is_number = decimals <= 3 || strspn(at + digits + 4, "0") == decimals - 3;
    return a;
}

static bool counts(const struct real_term *term, const struct real_plan *plan, const struct real_run *run,
                   const struct real_event *e)
{
    return term->kind == TERM_COUNT && real_is_statement(plan, run, e) && term->number >> e->node & 1 &&
           strstr(real_text(run, e), term->text) != NULL;
}

static struct amount operand(const struct real_term *term, const struct real_plan *plan, const struct real_run *run)
{
    struct amount a = {.text = term->kind == TERM_TEXT ? term->text : NULL};
    int64_t number = term->kind == TERM_NUMBER ? term->number : 0;
    for (const struct real_event *e = run->events; e < run->events + run->n_events; e++) {
        if (term->kind == TERM_OUTPUT && e->kind == REAL_OUTPUT && e->number == term->number)
            return amount_of(real_text(run, e));
        number += counts(term, plan, run, e);
    }
    a.is_number = term->kind != TERM_TEXT && !ckd_mul(&a.thousandths, number, ONE);
    return a;
}

static struct amount calculate(enum real_term_kind kind, struct amount a, struct amount b)
{
    struct amount result = {0};
    if (!a.is_number || !b.is_number)
        return a.is_number ? b : a;
    if (kind == TERM_ADD)
        result.is_number = !ckd_add(&result.thousandths, a.thousandths, b.thousandths);
    else if (kind == TERM_SUBTRACT)
        result.is_number = !ckd_sub(&result.thousandths, a.thousandths, b.thousandths);
    else
        result.is_number = !ckd_mul(&result.thousandths, a.thousandths, b.thousandths);
    result.thousandths /= kind == TERM_MULTIPLY ? ONE : 1;
    return result;
}

static struct amount evaluate(const struct real_expression *x, const struct real_plan *plan, const struct real_run *run)
{
    struct amount stack[REAL_LIST_MAX] = {0};
    uint32_t depth = 0;
    for (const struct real_term *term = x->term; term < x->term + x->n; term++) {
        if (term->kind < TERM_ADD) {
            stack[depth++] = operand(term, plan, run);
            continue;
        }
        ASSERT(depth >= 2);
        depth--;
        stack[depth - 1] = calculate(term->kind, stack[depth - 1], stack[depth]);
    }
    ASSERT(depth == 1);
    return stack[0];
}

/* `the output is 10`, `10 * (count prints "deposited") is 20`, or a constant alone. */
static void describe(const struct real_expression *x, struct amount a, char *out, size_t size)
{
    char number[32];
    uint64_t whole = a.thousandths < 0 ? 0 - (uint64_t)a.thousandths : (uint64_t)a.thousandths;
    int n = snprintf(number, sizeof number, "%s%llu", a.thousandths < 0 ? "-" : "", (unsigned long long)(whole / ONE));
    if (whole % ONE != 0)
        (void)snprintf(number + n, sizeof number - (size_t)n, ".%03u", (unsigned)(whole % ONE));
    const char *subject = x->n == 1 && x->term->kind == TERM_OUTPUT ? "the output" : x->written;
    if (x->n == 1 && x->term->kind <= TERM_TEXT)
        (void)snprintf(out, size, "%.120s", x->written);
    else if (a.text != NULL && (!a.is_number || a.text[0] == '\0'))
        (void)snprintf(out, size, "%.80s is \"%.60s\"", subject, a.text);
    else
        (void)snprintf(out, size, "%.100s is %s", subject, number);
}

void real_judge_check(struct judging *j, uint32_t promise)
{
    const struct real_plan *plan = j->plan;
    const struct real_run *run = j->run;
    const struct real_check *k = &plan->rules->check[plan->rules->promise[promise].source];
    struct amount a = evaluate(&k->left, plan, run), b = evaluate(&k->right, plan, run);
    bool are_numbers = a.is_number && b.is_number;
    if (!are_numbers && (a.text == NULL || b.text == NULL || k->comparison > REAL_NE)) {
        const char *text = a.is_number ? b.text : a.text;
        real_complain(&j->verdict->problem, run->injected == 0 ? TROUBLE_PROGRAM : TROUBLE_UNDECIDED, NONE32,
                      "line %u needs a number of up to 15 digits and 3 decimals, but got \"%.200s\"", (unsigned)k->line,
                      text == NULL ? "a larger one" : text);
        return;
    }
    int order = are_numbers ? (a.thousandths > b.thousandths) - (a.thousandths < b.thousandths)
                            : strcmp(a.text, b.text);
    const bool holds[] = {order == 0, order != 0, (order < 0), order <= 0, (order > 0), order >= 0};
    j->verdict->tested |= UINT64_C(1) << promise;
    if (!holds[k->comparison])
        real_violate(j, promise, run->end, 0, 0);
}

void real_check_words(const struct real_check *k, const struct real_plan *plan, const struct real_run *run, char *out,
                      size_t size)
{
    static const char *const wanted[] = {"equal to", "other than", "below", "at most", "above", "at least"};
    char left[160], right[160];
    bool is_constant = k->right.n == 1 && k->right.term->kind <= TERM_TEXT;
    describe(&k->left, evaluate(&k->left, plan, run), left, sizeof left);
    describe(&k->right, evaluate(&k->right, plan, run), right, sizeof right);
    if (is_constant)
        (void)snprintf(out, size, "%s, but line %u expects it to be %s %s", left, (unsigned)k->line,
                       wanted[k->comparison], right);
    else
        (void)snprintf(out, size, "%s, but %s (line %u)", left, right, (unsigned)k->line);
}

bool real_is_counted(const struct real_plan *plan, const struct real_run *run, const struct real_event *e)
{
    for (const struct real_check *k = plan->rules->check; k < plan->rules->check + plan->rules->n_checks; k++)
        for (uint32_t i = 0; i < k->left.n + k->right.n; i++)
            if (counts(i < k->left.n ? &k->left.term[i] : &k->right.term[i - k->left.n], plan, run, e))
                return true;
    return false;
}

const char *real_counted_text(const struct real_plan *plan)
{
    for (const struct real_check *k = plan->rules->check; k < plan->rules->check + plan->rules->n_checks; k++)
        if (find_term(k, TERM_OUTPUT) != NULL && find_term(k, TERM_COUNT) != NULL)
            return find_term(k, TERM_COUNT)->text;
    return NULL;
}
