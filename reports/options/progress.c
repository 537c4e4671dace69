/* SPDX-License-Identifier: MIT
 *
 * progress.c - see progress.h.
 */
#include "reports/options/progress.h"

#include "fuzz/workers/interrupt.h"
#include "sim/base/base.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

static bool progress_shown;
static ns last; /* when the line was last replaced */

size_t terminal_columns(int fd)
{
    before_io();
    const char *term = getenv("TERM");
    if (!isatty(fd) || term == NULL || strcmp(term, "dumb") == 0)
        return 0;
#ifdef TIOCGWINSZ
    struct winsize size;
    if (ioctl(fd, TIOCGWINSZ, &size) == 0 && size.ws_col > 0)
        return size.ws_col;
#endif
    return 80;
}

void looking_progress(const char *format, ...)
{
    static bool has_no_terminal;
    ns now = machine_now();
    if (has_no_terminal || (progress_shown && now - last < 100 * NS_PER_MS))
        return;
    size_t columns = terminal_columns(2);
    has_no_terminal = columns == 0;
    if (has_no_terminal)
        return;
    char line[512] = "";
    va_list args;
    va_start(args, format);
    (void)vsnprintf(line, sizeof line, format, args);
    va_end(args);
    size_t n = strnlen(line, columns - 1);    /* a line that wraps cannot be erased */
    while (n > 0 && (line[n] & 0xc0) == 0x80) /* keep UTF-8 characters whole */
        n--;
    (void)fprintf(stderr, "\r\033[K%.*s", (int)n, line);
    (void)fflush(stderr);
    last = now;
    progress_shown = true;
}

bool progress_is_stale(void) { return machine_now() - last >= NS_PER_S; }

void looking_progress_keep(void)
{
    before_io();
    if (progress_shown)
        (void)fputc('\n', stderr);
    progress_shown = false;
}

void looking_progress_end(void)
{
    before_io();
    if (progress_shown)
        (void)fputs("\r\033[K", stderr);
    progress_shown = false;
}

void looking_die(void)
{
    const int number = (int)interrupt_signal;
    if (number == 0)
        return;
    (void)fflush(stdout);
    (void)signal(number, SIG_DFL);
    (void)raise(number);
}
