/* SPDX-License-Identifier: MIT
 *
 * interrupt.c - see interrupt.h.
 */
#include "fuzz/workers/interrupt.h"

#include <stddef.h>

volatile sig_atomic_t interrupt_signal;
ns time_limit = NS_NEVER;

static void note(int number) { interrupt_signal = number; }

/* An ignored signal stays ignored: nohup and a script's `&` rely on that. */
static void listen_to(int number)
{
    struct sigaction action = {.sa_handler = note}, before;
    (void)sigemptyset(&action.sa_mask);
    if (sigaction(number, NULL, &before) == 0 && before.sa_handler != SIG_IGN)
        (void)sigaction(number, &action, NULL);
}

void interrupt_listen(void)
{
    listen_to(SIGINT);
    listen_to(SIGTERM);
    listen_to(SIGHUP);
}
