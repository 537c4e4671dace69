/* SPDX-License-Identifier: MIT
 *
 * death_text.c - says why a node in C has died, with the most telling line of what it printed.
 */
#include "model/native/guard.h"

#include "sim/base/hasher.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>

#define IF_SLOW ". If it is only slow, as under valgrind, set FENCEPOST_CALLBACK_SECONDS=60"

static const char *cause_text(int cause)
{
    switch (cause) {
    case BY_EXIT: return "it called exit()";
    case BY_QUICK_EXIT: return "it ended its process, as _exit() does";
    case BY_REPORT: return "a sanitizer reported an error";
    case BY_MISUSE: return "a wrong call";
    case BY_LOOP: return "the callback did not return, as in an endless loop" IF_SLOW;
    case BY_BLOCKING: return "the callback did not return, because it waits for a lock, a file or a real clock";
    case SIGABRT: return "it aborted";
    case SIGFPE: return "an arithmetic error, such as a division by zero";
    case SIGILL:
    case SIGTRAP: return "an illegal instruction or a trap";
    case SIGBUS:
    case SIGSEGV: return "a segmentation fault, from a bad pointer or a stack overflow";
    default: return "a signal ended its process";
    }
}

/* A sanitizer's summary, or else the last line, which is where assert() writes. libstdc++ prints an exception's type
 * and its text in two lines. */
static const char *telling_line(char *printed)
{
    static const char what[] = "\n  what():  ";
    char *rest, *text = strstr(printed, what);
    const char *chosen = "";
    if (text != NULL) {
        memmove(text + 2, text + strlen(what), strlen(text + strlen(what)) + 1);
        text[0] = ':';
    }
    for (char *line = strtok_r(printed, "\n", &rest); line != NULL; line = strtok_r(NULL, "\n", &rest)) {
        chosen = line;
        if (strstr(line, "SUMMARY: ") != NULL || strstr(line, "runtime error") != NULL)
            break;
    }
    return chosen;
}

void death_describe(struct death *d, int cause, const char *detail, char *printed)
{
    if (cause == BY_MISUSE && *detail != '\0') {
        (void)snprintf(d->text, sizeof d->text, "%s", detail);
        return;
    }
    if (*detail == '\0' && (cause == BY_REPORT || cause == BY_EXIT || cause == BY_QUICK_EXIT || cause == SIGABRT))
        detail = telling_line(printed);
    if (strstr(detail, "Assertion `") != NULL) /* go by the text: a compiler may merge two asserts into one call */
        d->identity = hash_text(detail);
    (void)snprintf(d->text, sizeof d->text, "%s%s%.300s", cause_text(cause), *detail == '\0' ? "" : ": ", detail);
    if (d->text[strlen(d->text) - 1] == '.') /* it becomes part of a sentence */
        d->text[strlen(d->text) - 1] = '\0';
}
