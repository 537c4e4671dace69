/* SPDX-License-Identifier: MIT
 *
 * real_story_words.c - one row of a story in words: `w1 -> db: UPDATE jobs SET ...  => 1 row changed  (3 times, ...)`.
 *
 * real_part.h defines a story and its rows. The template syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/real/real_part.h"

#include <string.h>

enum { USUAL_SQL_BYTES = 120, USUAL_LINE_BYTES = 200 };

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

static struct text answer_words(const struct story_row *row, size_t most)
{
    if (row->answer == NULL || story_is_migration(row))
        return (struct text){0};
    return row->event->protocol == PROTOCOL_REDIS ? real_cut(row->answer, most) : sql_answer_words(row->answer, most);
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

static bool is_shown_whole(const struct trial *t, const struct story_row *row)
{
    const char *text = real_text(t->run, row->event);
    if (row->remark != NULL || row->is_evidence)
        return true;
    if (row->event->kind == REAL_PRINTS && t->plan->records_writes) /* a log line may have its token at the end */
        return strlen(text) <= USUAL_LINE_BYTES &&
               (real_may_be_claim(text) || real_is_judged(t->plan, t->run, row->event));
    return row->event->protocol == PROTOCOL_POSTGRES && !story_is_migration(row) &&
           (row->is_needed || strlen(real_statement(t->run, row->event)) <= USUAL_SQL_BYTES);
}

struct text story_words(const struct trial *t, const struct story_row *row, size_t most, bool has_room)
{
    const struct real_event *e = row->event;
    struct text words = real_step_words(t, e, has_room && is_shown_whole(t, row) ? REAL_TEXT_BYTES : most);
    SAY(&words, "[?  (it changes the schema)]", story_is_migration(row));
    SAY(&words, "{}", changed_pages(e->kind == REAL_WRITES ? e->size : 0));
    SAY(&words, "[, after it printed: {}]", real_cut(e->kind == REAL_EXITS ? real_error_of(t, e) : "", 2 * most));
    SAY(&words, "[  => {}]", answer_words(row, most / 2));
    if (row->at > e->at)
        SAY(&words, "  (sent at {:time}, but [?delayed in the network|answered only now])", in_milliseconds(e->at),
            e->arrived_at - e->at > NS_PER_MS);
    else if (e->kind == REAL_SENDS && !e->is_datagram && e->arrived == 0 && t->run->end - e->at > NS_PER_MS)
        text_add(&words, "  (it never arrived)");
    SAY(&words, "[?  ({} times[?, with other values too][?, until {:time}])]", row->count > 1, row->count,
        row->has_variants, row->last > row->at, in_milliseconds(row->last));
    return words;
}
