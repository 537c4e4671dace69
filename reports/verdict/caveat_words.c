/* SPDX-License-Identifier: MIT
 *
 * caveat_words.c - see caveat_words.h.
 */
#include "reports/verdict/caveat_words.h"

#include "reports/text/json.h"
#include "reports/text/template.h"

struct text caveats_subjects(const struct caveats *all, caveat_set kinds)
{
    const uint32_t n = caveats_count(all, kinds);
    struct text t = {0};
    for (uint32_t i = 0, told = 0; i < all->list.n; i++) {
        const struct caveat *c = &all->list.row[i];
        if (!(kinds >> c->kind & 1))
            continue;
        SAY(&t, "[?[? and |, ]|[?line[?s] ]]", told > 0, told + 1 == n, c->name == NULL, n > 1);
        SAY(&t, "[{:shown}|{}]", c->name, c->line);
        told++;
    }
    return t;
}

struct text caveats_text(const struct caveats *all, caveat_set kinds)
{
    struct text t = {0};
    for (uint32_t kind = 0; kind < CAVEAT_KINDS; kind++) {
        if (caveats_count(all, kinds & CAVEAT_BIT(kind)) == 0)
            continue;
        SAY(&t, "[?; ]", t.n > 0);
        SAY(&t, caveat_table[kind].words, NAMED("what", caveats_subjects(all, CAVEAT_BIT(kind))));
    }
    return t;
}

void caveats_json(struct text *t, const char *key, const struct caveats *all)
{
    json_open(t, key, '[');
    for (uint32_t i = 0; i < all->list.n; i++) {
        const struct caveat *c = &all->list.row[i];
        JSON_BEGIN(t, "kind", caveat_table[c->kind].name, "name", c->name);
        json_number_or_null(t, "line", c->line > 0, c->line);
        text_char(t, '}');
    }
    text_char(t, ']');
}

void excuses_json(struct text *t, excuse_set set)
{
    json_open(t, "excuses", '[');
    for (uint32_t e = 0; e < EXCUSES; e++)
        if (set >> e & 1)
            JSON_ITEMS(t, excuse_table[e].name);
    text_char(t, ']');
}

struct text overdue_text(const struct model_plan *p, uint32_t line, ns false_for)
{
    bool can_be_hard = false;
    for (const struct own_line *l = p->own_lines; l < p->own_lines + p->n_own_lines; l++)
        can_be_hard |= l->line == line && l->when == OWN_ALWAYS;
    return PHRASE("line {} was false for [?{:time}, which is ]longer than its limit, but a fault excused it"
                  "[?; to forbid that, write `even during faults` after the limit]",
                  line, false_for > 0, false_for, can_be_hard);
}

struct text mishap_text(uint32_t mishaps)
{
    if (mishaps & MISHAP_RACE)
        return PHRASE("two threads updated the variables of an `always` line at once, so it may have missed a value. "
                      "Set them in one thread");
    if (mishaps & MISHAP_ALIVE_FAILS)
        return PHRASE("an `alive` condition had a division by zero or an overflow, so its lease counted as over. Test "
                      "the divisor first, as in `n != 0 and ...`");
    return PHRASE("[?the parts of a `wait for` or `alive` condition take turns at deciding it over 1,000 times, so a "
                  "later change may have been missed. Use a schedule that repeats sooner]",
                  (mishaps & MISHAP_TOO_MANY_TURNS) != 0);
}
