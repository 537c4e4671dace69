/* SPDX-License-Identifier: MIT
 *
 * notes.c - the notes that a search writes at the top of what it found, told from a person's own comments.
 *
 * They say what is broken and how it was found, which is true of that one file: whoever writes another from it leaves
 * them out, or they would pile up. Two lines, one right below the other, are such notes by their words, and a third may
 * follow:
 *
 *     # no-stale-write is broken by w1 at 13.005s
 *     # minimal: without a fault it holds (...)
 *     # found by: fencepost fuzz ...
 *
 * One of them alone is what somebody wrote. A finding without a proof, such as the faults of a seed, has FOUND_NOTE.
 */
#include <string.h>

#include "scenarios/src/language/syntax/tree.h"

/* The comment that stands alone on line `index`, right below the one before if `below`; "": there is none. */
static const char *comment_at(const struct scenario *s, uint32_t index, bool below)
{
    if (index >= s->src.lines.n)
        return "";
    const struct line *line = &s->src.lines.row[index];
    return line->n > 0 || line->comment == NULL || (below && line->blank_before) ? "" : line->comment;
}

static bool begins(const char *text, const char *with) { return strncmp(text, with, strlen(with)) == 0; }

/* Whether two notes begin on this line. */
static bool notes_begin(const struct scenario *s, uint32_t index)
{
    const char *what = comment_at(s, index, false), *proof = comment_at(s, index + 1, true);
    bool says = strstr(what, " is broken by ") != NULL || strstr(what, " is broken at ") != NULL ||
                strstr(what, " is reached at ") != NULL || strstr(what, " `always` line is false at ") != NULL ||
                begins(what, "# the run stops with an error ");
    bool proves = begins(proof, "# minimal: ") || begins(proof, "# may not be minimal: ");
    /* Findings of earlier versions have these words. */
    says = says || strstr(what, " says of always is false at ") != NULL;
    proves = proves || begins(proof, "# no certificate that it is minimal: ");
    return says && proves;
}

bool line_notes_finding(const struct scenario *s, uint32_t index)
{
    const char *comment = comment_at(s, index, false);
    if (strcmp(comment, "# " FOUND_NOTE) == 0)
        return true;
    if (strcmp(comment, NOTE_OF_COLUMNS) == 0 || strcmp(comment, NOTE_OF_SHARED) == 0 ||
        strcmp(comment, NOTE_OF_STEPS) == 0 || notes_begin(s, index) || (index >= 1 && notes_begin(s, index - 1)))
        return true;
    return index >= 2 && notes_begin(s, index - 2) && begins(comment_at(s, index, true), "# found by: fencepost ");
}

bool has_note(const struct scenario *s, const char *note)
{
    s = unexpanded(s);
    for (uint32_t i = 0; i < s->src.lines.n; i++)
        if (strcmp(comment_at(s, i, false), note) == 0)
            return true;
    return false;
}

bool scenario_is_finding(const struct scenario *s)
{
    s = unexpanded(s);
    for (uint32_t i = 0; i < s->src.lines.n; i++)
        if (s->src.lines.row[i].n == 0 && line_notes_finding(s, i))
            return true;
    return false;
}

/* It reads only the tokens, so that a draft still counts as a scenario, even if it lacks its first line. */
enum authorship text_authorship(const char *text, size_t length)
{
    static struct diags ignored;
    struct scenario s = {0};
    bool is_scenario = false;
    uint32_t cases = 0;
    ignored = (struct diags){0};
    source_read(&s.src, &s.arena, text, length, &ignored);
    for (uint32_t i = 0; i < s.src.lines.n && !s.arena.failed; i++) {
        const struct line *line = &s.src.lines.row[i];
        if (line->n == 0 || line->indent > 0)
            continue;
        const struct token *t = line_token(&s, line, 0);
        is_scenario |= token_is(t, "fencepost") && t[1].kind == T_NUMBER && t[2].kind == T_END;
        is_scenario |= token_is(t, "scenario") && t[1].kind == T_STRING; /* in a shard, a hash follows this word */
        is_scenario |= token_is(t, "protocol") || token_is(t, "node");
        cases += token_is(t, "case");
    }
    enum authorship result = WRITTEN_BY_USER;
    if (s.arena.failed)
        result = AUTHOR_UNKNOWN;
    else if (!is_scenario)
        result = NO_SCENARIO;
    else if (scenario_is_finding(&s) && cases <= 1) /* a search writes one case, so the user has added the others */
        result = WRITTEN_BY_SEARCH;
    arena_free(&s.arena);
    return result;
}
