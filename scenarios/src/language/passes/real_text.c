/* SPDX-License-Identifier: MIT
 *
 * real_text.c - tells a file for `--real`, which runs real programs, from a model, without parsing either.
 *
 * The word `runs` is not reserved, so it is not enough. A file is for real programs if a `node` or `server` line has
 * `runs` before a quote. So is a file with `server NAME runs ...`, and no `protocol` or `use` line that could define
 * a protocol called `runs`. The byte 0xE2 counts as a quote, because typographic quotes begin with it.
 */
#include "scenarios/src/language/scenario.h"

#include <string.h>

struct scanner {
    const char *at, *end;
};

static bool is_blank(char c) { return c == ' ' || c == '\t'; }
static bool ends_line(const struct scanner *s) { return s->at == s->end || strchr("\r\n#", *s->at) != NULL; }
static bool sees_quote(const struct scanner *s) { return !ends_line(s) && strchr("\"'\xe2", *s->at) != NULL; }

/* Passes over the next word, and says whether it was this one. */
static bool takes(struct scanner *s, const char *word)
{
    const char *first = s->at;
    while (!ends_line(s) && !is_blank(*s->at) && (s->at == first || !sees_quote(s)))
        s->at++;
    bool is_it = (size_t)(s->at - first) == strlen(word) && memcmp(first, word, strlen(word)) == 0;
    while (s->at < s->end && is_blank(*s->at))
        s->at++;
    return is_it;
}

static bool begins(struct scanner s, const char *word) { return takes(&s, word); }

uint32_t text_is_real(const char *text, size_t n)
{
    uint32_t number = 1, server_line = 0;
    bool has_protocols = false;
    for (struct scanner s = {text, text + n}; s.at < s.end; number++) {
        bool is_server = begins(s, "server"), declares = is_server || begins(s, "node");
        has_protocols |= begins(s, "protocol") || begins(s, "use");
        for (uint32_t word = 0; declares && !ends_line(&s); word++) {
            if (!takes(&s, "runs") || word < 2)
                continue;
            if (sees_quote(&s))
                return number;
            if (is_server && word == 2 && server_line == 0 && !ends_line(&s))
                server_line = number;
        }
        const char *line_end = memchr(s.at, '\n', (size_t)(s.end - s.at));
        s.at = line_end == NULL ? s.end : line_end + 1;
    }
    return has_protocols ? 0 : server_line;
}
