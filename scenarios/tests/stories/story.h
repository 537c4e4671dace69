/* SPDX-License-Identifier: MIT
 *
 * story.h - a story is a test that is only data: a scenario, and what commands must say about it. The stories of a
 * .stories file each begin at a `fencepost N` line, or at `#> story`. A .fence file with a directive is one story.
 * CONTRIBUTING.md lists the directives, which are the lines that begin with `#>`.
 *
 * find.c makes a test of each story, and play.c plays it.
 */
#ifndef FENCEPOST_SCENARIOS_TESTS_STORY_H
#define FENCEPOST_SCENARIOS_TESTS_STORY_H

#include "sim/tests/test.h"

struct story {
    struct test test; /* its line is that of text[0] */
    char title[200];
    char text[]; /* with its directives, but without a `#> story` line */
};

static inline bool begins_with(const char *text, const char *start) { return strncmp(text, start, strlen(start)) == 0; }

static inline const char *next_line(const char *line)
{
    line += strcspn(line, "\n");
    return line + (*line == '\n');
}

void story_play(void); /* the body of the running test, which is a story */

#endif
