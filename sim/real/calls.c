/* SPDX-License-Identifier: MIT
 *
 * calls.c - makes the seccomp filter from the table of system calls, and hands each stop to its row's handler.
 *
 * The filter is a classic BPF program. For each call it returns ALLOW (the kernel runs it), FAIL with an errno, or
 * TRACE (the thread stops, and calls_handle() is called). A call of another ABI kills the process. engine_part.h
 * explains handlers. For debugging, FENCEPOST_LOG_CALLS=FILE logs each call that stops, with its result.
 */
#include "sim/real/engine_part.h"

#if ENGINE_IS_BUILT
#include <sys/ioctl.h>
#include <sys/prctl.h>

/* --- the filter ---------------------------------------------------------------------------------------------- */

/* From linux/filter.h and linux/seccomp.h, which musl does not have. */
enum { LOAD_WORD = 0x20, JUMP_IF_EQUAL = 0x15, JUMP_IF_AT_LEAST = 0x35, RETURN = 0x06 };
enum { NUMBER_OFFSET = 0, ARCH_OFFSET = 4, FIRST_ARG_OFFSET = 16, SECOND_ARG_OFFSET = 24, MODE_FILTER = 2 };
enum { FAIL = 0x50000, TRACE = 0x7ff00000, ALLOW = 0x7fff0000 };
#define KILL UINT32_C(0x80000000)

static struct instruction {
    uint16_t code;
    uint8_t if_true, if_false;
    uint32_t value;
} filter[2 * CALL_NUMBERS + 64];
static uint16_t filter_length;

const char *call_name(int64_t number) { return number >= 0 && number < CALL_NUMBERS ? call_table[number].name : NULL; }

static uint32_t action_of(uint32_t number)
{
    switch (number < CALL_NUMBERS ? call_table[number].treatment : CALL_LACKING) {
    case CALL_MAPS_MEMORY: return engine.chooses_addresses ? TRACE : ALLOW;
    case CALL_ALLOWED: return ALLOW;
    case CALL_IGNORED: return FAIL | 0;
    case CALL_OPTIONAL: return FAIL | ENOSYS;
    default: return TRACE;
    }
}

/* Appends two instructions, which return `action` if the outcome of the comparison with `value` equals `returns_if`. */
static void add_test(uint16_t jump, uint32_t value, bool returns_if, uint32_t action)
{
    ASSERT(filter_length + 2U <= sizeof filter / sizeof *filter);
    filter[filter_length++] = (struct instruction){jump, !returns_if, returns_if, value};
    filter[filter_length++] = (struct instruction){RETURN, 0, 0, action};
}

/* The engine answers requests about network interfaces. Others could change a file, or type into a terminal. */
static void add_ioctl(void)
{
    static const uint32_t harmless[] = {TCGETS,     TCSETS,   TCSETSW, TCSETSF, TIOCGWINSZ, TIOCSWINSZ, TIOCGPTN,
                                        TIOCSPTLCK, FIONREAD, FIONBIO, FIOCLEX, FIONCLEX,   0x802C542A /* TCGETS2 */};
    const uint16_t jump = filter_length++;
    filter[filter_length++] = (struct instruction){LOAD_WORD, 0, 0, SECOND_ARG_OFFSET};
    for (size_t i = 0; i < sizeof harmless / sizeof *harmless; i++)
        add_test(JUMP_IF_EQUAL, harmless[i], true, ALLOW);
    /* These fail on Linux too: a node has no controlling terminal, and `cp` tries to clone a file first. */
    add_test(JUMP_IF_EQUAL, TIOCGPGRP, true, FAIL | ENOTTY);
    add_test(JUMP_IF_EQUAL, 0x40049409 /* FICLONE */, true, FAIL | ENOTTY);
    filter[filter_length++] = (struct instruction){RETURN, 0, 0, TRACE};
    filter[jump] = (struct instruction){JUMP_IF_EQUAL, 0, (uint8_t)(filter_length - jump - 1), SYS_ioctl};
}

/* Only a call for another process has an id to translate. Redis asks for its own limits ten times a second. */
static void add_prlimit(void)
{
    filter[filter_length++] = (struct instruction){JUMP_IF_EQUAL, 0, 4, SYS_prlimit64};
    filter[filter_length++] = (struct instruction){LOAD_WORD, 0, 0, FIRST_ARG_OFFSET};
    add_test(JUMP_IF_EQUAL, 0, true, ALLOW);
    filter[filter_length++] = (struct instruction){RETURN, 0, 0, TRACE};
}

/* One test for each range of numbers that have the same action. */
void calls_prepare(void)
{
    uint32_t action = action_of(0);
    filter[filter_length++] = (struct instruction){LOAD_WORD, 0, 0, ARCH_OFFSET};
    add_test(JUMP_IF_EQUAL, processor_audit_arch, false, KILL);
    filter[filter_length++] = (struct instruction){LOAD_WORD, 0, 0, NUMBER_OFFSET};
    add_ioctl();
    add_prlimit();
    for (uint32_t number = 1; number <= CALL_NUMBERS; number++) {
        uint32_t next = action_of(number);
        if (next != action)
            add_test(JUMP_IF_AT_LEAST, number, false, action);
        action = next;
    }
    add_test(JUMP_IF_AT_LEAST, processor_foreign_calls, false, TRACE);
    filter[filter_length++] = (struct instruction){RETURN, 0, 0, KILL};
}

bool calls_install_filter(void)
{
    const struct {
        uint16_t length;
        const struct instruction *filter;
    } program = {filter_length, filter};
    return prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L) == 0 && prctl(PR_SET_SECCOMP, (long)MODE_FILTER, &program) == 0;
}

/* To close a file releases its locks. Most processes take none, so only those that do get this second filter. */
void calls_stop_at_close(struct thread *t)
{
    enum { SET_MODE_FILTER = 1, ALL_THREADS = 1 };
    static const struct instruction code[] = {{LOAD_WORD, 0, 0, NUMBER_OFFSET},
                                              {JUMP_IF_EQUAL, 0, 1, SYS_close},
                                              {RETURN, 0, 0, TRACE},
                                              {RETURN, 0, 0, ALLOW}};
    if (t->process->stops_at_close)
        return;
    t->process->stops_at_close = true;
    const uint64_t program[] = {sizeof code / sizeof *code, scratch(t, 0, code, sizeof code)};
    (void)INJECT(t, SYS_seccomp, SET_MODE_FILTER, ALL_THREADS, scratch(t, 1, program, sizeof program));
}

/* --- a stop -------------------------------------------------------------------------------------------------- */

enum next call_is_lacking(struct thread *t, const char *detail)
{
    char name[64];
    if (call_name(t->call.number) == NULL)
        (void)snprintf(name, sizeof name, "number %lld", (long long)t->call.number);
    else
        (void)snprintf(name, sizeof name, "%s%s", call_name(t->call.number), detail);
    engine_note(t->node, "made the system call %s, which Fencepost does not simulate", name);
    real_complain(&engine.run->problem, TROUBLE_UNDECIDED, t->node->index,
                  "%s made the system call %s, which Fencepost does not simulate", name_of(t->node), name);
    return answer(t, -ENOSYS);
}

static enum next note_and_answer(struct thread *t, const char *treatment, int result)
{
    char what[64];
    (void)snprintf(what, sizeof what, "the call %s (%s)", call_name(t->call.number), treatment);
    engine_note_lack(t->node, what);
    return answer(t, result);
}

enum next call_refuse(struct thread *t) { return note_and_answer(t, "refused", -ENOSYS); }
enum next call_pretend(struct thread *t) { return note_and_answer(t, "accepted", 0); }

static int log_file = -1;

void calls_open_log(void)
{
    const char *path = getenv("FENCEPOST_LOG_CALLS");
    if (path == NULL || path[0] == '\0')
        return;
    log_file = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0644);
    engine_need(log_file >= 0, "open the file of FENCEPOST_LOG_CALLS");
}

/* The call is written before it is handled, so that the log shows one that never returns. */
static void log_call(const struct thread *t)
{
    const char *name = call_name(t->call.number);
    const struct path_argument *named = name == NULL ? NULL : call_table[t->call.number].path;
    const uint64_t *arg = t->call.arg;
    char path[PATH_MAX] = "";
    /* A row without paths is all zeros, so its `path` equals its `folder`. */
    if (named != NULL && named->path != NO_ARG && named->path != named->folder)
        peek_text(t, arg[named->path], path, sizeof path);
    for (char *c = path; *c != '\0'; c++)
        if ((unsigned char)*c < ' ')
            *c = '?';
    (void)dprintf(log_file, "%lld.%06llds %s %d %s(%#lx, %#lx, %#lx, %#lx)%s%s", (long long)(engine.now / NS_PER_S),
                  (long long)(engine.now % NS_PER_S / NS_PER_US), name_of(t->node), t->id,
                  name == NULL ? "unknown" : name, arg[0], arg[1], arg[2], arg[3], path[0] == '\0' ? "" : " ", path);
}

static void log_result(const struct thread *t)
{
    enum { LAST_ERROR = 4095 };
    const int64_t result = t->state == THREAD_GONE ? -ESRCH : processor_result(t);
    if (t->repeats)
        (void)dprintf(log_file, " waits\n");
    else if (t->state != THREAD_GONE && !processor_is_answered(t))
        (void)dprintf(log_file, " goes to the kernel\n");
    else if (result < 0 && result >= -LAST_ERROR)
        (void)dprintf(log_file, " fails: %s\n", strerror((int)-result));
    else
        (void)dprintf(log_file, " = %lld\n", (long long)result);
}

enum next calls_handle(struct thread *t)
{
    call_handler *handle = call_name(t->call.number) == NULL ? NULL : call_table[t->call.number].handle;
    t->is_repeat = t->repeats;
    t->repeats = t->has_run = t->restarts = false;
    t->rest = 0;
    if (log_file >= 0)
        log_call(t);
    enum next next = handle == NULL ? call_is_lacking(t, "") : file_event_finish(t, handle(t));
    if (log_file >= 0)
        log_result(t);
    t->has_written_byte = t->call.number == SYS_write && t->call.arg[2] == 1;
    if (!t->repeats) {
        t->moved = 0;
        node_changed(t->node);
    }
    return next;
}

#endif
