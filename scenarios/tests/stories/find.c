/* SPDX-License-Identifier: MIT
 *
 * find.c - makes a test of each story below the current folder. See story.h.
 */
#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>

#include "scenarios/src/files/encoding.h"
#include "scenarios/tests/stories/story.h"
#include "sim/base/base.h"

static uint32_t n_stories;

/* What follows `start` in the first line that begins with it. NULL: no line does. */
static const char *line_with(const char *text, const char *start)
{
    for (const char *line = text; *line != '\0'; line = next_line(line))
        if (begins_with(line, start))
            return line + strlen(start);
    return NULL;
}

static bool is_comment(const char *line) { return *line == '\n' || (*line == '#' && line[1] != '>'); }

static void add_story(const char *path, int line, const char *from, const char *to)
{
    struct story *s = calloc(1, sizeof *s + (size_t)(to - from) + 1);
    ASSERT(s != NULL);
    if (begins_with(from, "#> story ")) {
        (void)sscanf(from, "#> story %199[^\n]", s->title);
        from = next_line(from);
        line++;
    }
    const char *title = line_with(memcpy(s->text, from, (size_t)(to - from)), "scenario \"");
    if (s->title[0] == '\0' && title != NULL)
        (void)sscanf(title, "%199[^\"\n]", s->title);
    if (s->title[0] == '\0' && strstr(path, ".fence") != NULL)
        (void)snprintf(s->title, sizeof s->title, "%s", strrchr(path, '/') + 1);
    const enum test_tier tier = line_with(s->text, "#> nightly\n") != NULL ? TEST_AT_NIGHT
                                : line_with(s->text, "#> slow\n") != NULL  ? TEST_EACH_PUSH
                                                                           : TEST_QUICK;
    s->test = (struct test){s->title, strdup(path), line, tier, story_play, NULL};
    ASSERT(s->test.file != NULL);
    test_register(&s->test);
    n_stories++;
}

/* Anything but a comment above the first story begins one too, so that it is not passed over. */
static void add_stories(const char *path, const char *text)
{
    const char *from = NULL, *line = text;
    bool awaits_scenario = false;
    int first = 0;
    for (int number = 1; *line != '\0'; line = next_line(line), number++) {
        const bool is_title = begins_with(line, "#> story "), is_scenario = begins_with(line, "fencepost ");
        if (is_title || (is_scenario && !awaits_scenario) || (from == NULL && !is_comment(line))) {
            if (from != NULL)
                add_story(path, first, from, line);
            from = line;
            first = number;
        }
        awaits_scenario = is_title || (awaits_scenario && !is_scenario && !begins_with(line, "#> fencepost "));
    }
    if (from != NULL)
        add_story(path, first, from, line);
}

static int visit(const char *path, const struct stat *status, int kind, struct FTW *place)
{
    const char *type = strrchr(path + place->base, '.');
    char *read;
    size_t n;
    int error;
    (void)status;
    if (kind != FTW_F || type == NULL || strstr(path, "/tests/") == NULL ||
        (strcmp(type, ".stories") != 0 && strcmp(type, ".fence") != 0))
        return 0;
    if (file_read_text(path, &read, &n, &error) != FILE_OK) { /* some .fence files are bad input on purpose */
        ASSERT(strcmp(type, ".fence") == 0);
        return 0;
    }
    char *text = strndup(read, n);
    ASSERT(text != NULL);
    if (strcmp(type, ".stories") == 0)
        add_stories(path, text);
    else if (line_with(text, "#>") != NULL)
        add_story(path, 1, text, text + strlen(text));
    free(text);
    free(read);
    return 0;
}

__attribute__((constructor)) static void find_stories(void)
{
    static const char *const tops[] = {"fuzz", "model", "reports", "scenarios", "sim"};
    for (size_t i = 0; i < sizeof tops / sizeof *tops; i++)
        (void)nftw(tops[i], visit, 16, FTW_PHYS);
}

TEST("stories were found, so the tests run at the top of the tree") { CHECK(n_stories > 0); }
