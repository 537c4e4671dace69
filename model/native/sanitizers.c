/* SPDX-License-Identifier: MIT
 *
 * sanitizers.c - turns the reports of ASan, UBSan and LeakSanitizer into deaths, whatever their flags and options are.
 *
 * guard.h defines *death*. The sanitizers call the hooks below by name. Their own functions are weak symbols, which are
 * NULL in a build without them.
 */
#include "model/native/guard.h"

#include "sim/base/base.h"

#include <dlfcn.h>
#include <stdio.h>
#include <string.h>

int64_t sanitizer_blocks;
static struct death leak;

/* NOLINTBEGIN(bugprone-reserved-identifier): the sanitizers have chosen these names */
#ifdef __ELF__
#define OPTIONAL(type, name, ...) __attribute__((weak)) type name(__VA_ARGS__)
#else
#define OPTIONAL(type, name, ...) static type (*const name)(__VA_ARGS__) = NULL
#endif
OPTIONAL(void, __ubsan_get_current_report_data, const char **kind, const char **message, const char **file,
         unsigned *line, unsigned *column, char **address);
OPTIONAL(int, __sanitizer_install_malloc_and_free_hooks, void (*on_malloc)(const volatile void *, size_t),
         void (*on_free)(const volatile void *));
OPTIONAL(void, __asan_init, void);
OPTIONAL(int, __lsan_do_recoverable_leak_check, void);
OPTIONAL(void, __lsan_ignore_object, const void *block);

int __lsan_is_turned_off(void);
void __asan_on_error(void);
void __ubsan_on_report(void);

int __lsan_is_turned_off(void) { return leak.repeats; } /* a known leak has been reported as a finding */

void __asan_on_error(void)
{
    if (watched->call != 0)
        guard_sanitizer_reports();
    else
        before_io();
}

void __ubsan_on_report(void)
{
    const char *kind = "", *message = "", *file = "";
    unsigned line = 0, column;
    char *address;
    if (watched->call == 0)
        return;
    if (__ubsan_get_current_report_data != NULL)
        __ubsan_get_current_report_data(&kind, &message, &file, &line, &column, &address);
    if (*message != '\0')
        (void)snprintf(watched->text, sizeof watched->text, "%s:%u: runtime error: %c%s", file, line,
                       *message >= 'A' && *message <= 'Z' ? *message - 'A' + 'a' : *message, message + 1);
    guard_die(BY_REPORT);
}
/* NOLINTEND(bugprone-reserved-identifier) */

static void count_malloc(const volatile void *block, size_t size)
{
    (void)size;
    if (block != NULL && watched->call != 0)
        sanitizer_blocks++;
}

static void count_free(const volatile void *block)
{
    if (block != NULL && watched->call != 0)
        sanitizer_blocks--;
}

void sanitizer_install(void)
{
    if (__lsan_do_recoverable_leak_check != NULL && __sanitizer_install_malloc_and_free_hooks != NULL)
        (void)__sanitizer_install_malloc_and_free_hooks(count_malloc, count_free);
}

bool sanitizer_owns_heap(void)
{
#ifndef __ELF__
    if (dlsym(dlopen(NULL, RTLD_LAZY), "__asan_init") != NULL)
        return true;
#endif
    return __asan_init != NULL;
}

void sanitizer_give_up_state(const void *state)
{
    if (__lsan_ignore_object != NULL && state != NULL)
        __lsan_ignore_object(state);
}

/* A leak check takes as long as a thousand runs, and would report the first leak for ever. So the first leak found is
 * returned for all later requests. Until then only requests 1, 2, 4, 8 ... are checked, because a growing global
 * variable would trigger a check in every run. */
const struct death *sanitizer_confirm_leak(void)
{
    static uint64_t asked;
    if (leak.repeats)
        return &leak;
    asked++;
    if ((asked & (asked - 1)) != 0 || __lsan_do_recoverable_leak_check == NULL || watch_is_debugged())
        return NULL;
    guard_listen();
    leak.repeats = __lsan_do_recoverable_leak_check() != 0;
    char *caller = strstr(guard_heard(), " #1 ");
    if (caller != NULL)
        caller[strcspn(caller, "\n")] = '\0';
    const char *place = caller == NULL ? NULL : strstr(caller, " in "); /* without a symbolizer, it has no name */
    (void)snprintf(leak.text, sizeof leak.text, "it leaks memory that it allocated%s", place == NULL ? "" : place);
    return leak.repeats ? &leak : NULL;
}
