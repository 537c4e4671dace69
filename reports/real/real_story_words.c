/* SPDX-License-Identifier: MIT
 *
 * real_story_words.c - one row of a story in words: `w1 -> db: UPDATE jobs SET ...  => 1 row changed  (3 times, ...)`.
 *
 * real_part.h defines a story and its rows. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/real/real_part.h"

#include <string.h>

enum { USUAL_SQL_BYTES = 120 };

/* PostgreSQL's answer is rows of values, and a tag for each statement, as in "7 2; UPDATE 1". Only values are cut. */
static struct text sql_answer_words(const char *answer, size_t most)
{
    struct text out = {0}, part = {0};
    uint32_t rows = 0;
    for (size_t n; *answer != '\0'; answer += n + strspn(answer + n, "; ")) {
        n = strcspn(answer, ";");
        text_clear(&part);
        text_bytes(&part, answer, n);
        const char *text = text_c(&part), *last_word = strrchr(text, ' ');
        uint64_t count = 0;
        const bool has_count = last_word != NULL && real_token_of(last_word, &count) != NULL;
        if (has_count && real_begins_with(text, "SELECT|" SQL_WRITES)) {
            SAY(&out, "[?, ]{#row|rows} [?read|changed]", out.n > 0, count, real_begins_with(text, "SELECT"));
            rows = 0;
        } else if (answer[n] == '\0' || real_begins_with(text, "BEGIN|COMMIT|SET")) {
            SAY(&out, "[?, ]{}", out.n > 0, real_cut(text, 4 * most));
        } else if (++rows <= 2) {
            SAY(&out, "[?, ][?({})|...]", out.n > 0, rows == 1, real_cut(text, most));
        }
    }
    text_done(&out, &part);
    return out;
}

static struct text answer_words(const struct trial *t, const struct story_row *row, size_t most)
{
    if (row->answer == NULL || row->answer->protocol == PROTOCOL_OTHER)
        return (struct text){0};
    const char *text = real_text(t->run, row->answer);
    return row->answer->protocol == PROTOCOL_REDIS ? real_cut(text, most) : sql_answer_words(text, most);
}

/* A prepared statement is sent as its values alone. Its text comes from the request that prepared it. */
static struct text step_words(const struct trial *t, const struct real_event *e, size_t most)
{
    if (e->statement == e->text)
        return real_event_words(t, e, most);
    const char *statement = real_statement(t->run, e), *values = strstr(statement, "; BIND");
    struct text sql = {0};
    text_bytes(&sql, statement, values == NULL ? strlen(statement) : (size_t)(values - statement));
    SAY(&sql, "; {}", real_text(t->run, e));
    struct text words = PHRASE("{} -> {}: {}", real_node_name(t->plan, e->node), real_node_name(t->plan, e->to),
                               real_cut(text_c(&sql), most));
    text_done(&words, &sql);
    return words;
}

/* Lists the SQLite pages that a transaction changed, which lets a reader tell tables apart. `pages` has a bit for
 * each. Page 1 is left out, because it has the header, which any commit may change. */
static struct text changed_pages(uint32_t pages)
{
    struct text list = {0};
    pages &= ~3U;
    for (uint32_t rest = pages; rest != 0; rest &= rest - 1)
        SAY(&list, "[?, ]{}[? or later]", list.n > 0, lowest_bit(rest), lowest_bit(rest) == REAL_LAST_PAGE);
    return PHRASE("[? ([?pages|page] {})]", pages != 0, (pages & (pages - 1)) != 0, list);
}

struct text story_words(const struct trial *t, const struct story_row *row, size_t most, bool whole_sql)
{
    const struct real_event *e = row->event;
    const bool is_whole = whole_sql && e->protocol >= PROTOCOL_POSTGRES &&
                          (row->is_needed || strlen(real_statement(t->run, e)) <= USUAL_SQL_BYTES);
    struct text words = step_words(t, e, is_whole ? REAL_TEXT_BYTES : most);
    SAY(&words, "{}", changed_pages(e->kind == REAL_WRITES ? e->size : 0));
    SAY(&words, "[, after it printed: {}]", real_cut(e->kind == REAL_EXITS ? real_error_of(t, e) : "", 2 * most));
    SAY(&words, "[  => [?(with earlier requests) ]{}]", row->is_pipelined, answer_words(t, row, most / 2));
    if (row->at > e->at)
        SAY(&words, "  (sent at {:time}, but [?delayed in the network|answered only now])", in_milliseconds(e->at),
            e->arrived_at - e->at > NS_PER_MS);
    else if (e->kind == REAL_SENDS && !e->is_datagram && e->arrived == 0 && t->run->end - e->at > NS_PER_MS)
        text_add(&words, "  (it never arrived)");
    SAY(&words, "[?  ({} times[?, with other values too][?, until {:time}])]", row->count > 1, row->count,
        row->has_variants, row->last > row->at, in_milliseconds(row->last));
    return words;
}
