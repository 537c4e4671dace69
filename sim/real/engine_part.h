/* SPDX-License-Identifier: MIT
 *
 * engine_part.h - one run: a discrete-event simulation whose processes are real. Include it before any other header.
 *
 *  1. One thread of one process runs at a time, in a fixed order, until it would wait. Computing takes no time.
 *  2. A seccomp filter stops a thread at each call that waits, reads a clock, draws a random number, names a file or
 *     uses the network (call_table.c). Its handler answers it, or lets the kernel try it with a timeout of zero.
 *  3. If nothing is ready, the thread is parked and wound back. It makes the same call again after any change on its
 *     node, or at its deadline.
 *  4. Time jumps to the next deadline only at quiescence: no thread can run, and each has asked since the last change.
 *
 * Each run has a process of its own, so its state is one global, and it frees nothing at its end.
 *
 * A *stop* is a ptrace stop. At a stop for a system call, the handler finds the call in t->call, and has four choices:
 *
 *     return GOES_ON               the kernel runs the call as it was made
 *     answer(t, result)            the call is skipped, and returns this result
 *     run_call(), INJECT()         the thread makes another call, whose result becomes the answer
 *     wait_and_repeat()            the thread is *parked* (left stopped), and later makes the same call again
 *
 * A *change* is anything that may end a wait, such as a completed call or a packet; node_changed() counts them. A
 * *lack* is a feature that the engine does not simulate. A *worker* is a node that is no server. The *final commands*
 * are those of the scenario's `output` expressions; they run after the workers, on an extra node.
 */
#ifndef FENCEPOST_SIM_LINUX_ENGINE_PART_H
#define FENCEPOST_SIM_LINUX_ENGINE_PART_H

#include "sim/real/workspace_part.h"

#if ENGINE_IS_BUILT
#include "sim/real/call_table_part.h"

#include <time.h>

enum {
    THREADS_MAX = 500,
    FIRST_CLUSTER = 100 /* cluster i has the address FIRST_ADDRESS + FIRST_CLUSTER + i */,
    FIRST_ID = 5000000, /* virtual process ids begin here, above all real ids */
    IDS_PER_NODE = 100000,
    SCRIPT_ARGUMENTS_MAX = 8192,
    PAGE = 4096
};
#define FIRST_ADDRESS UINT32_C(0xC0000201) /* 192.0.2.1, which is reserved for documentation */

/* Pages that a node's processes share with the engine, at the same address in each. See vdso.c. */
#define SHARED_ADDRESS UINT64_C(0x4ff000000000)
struct shared {
    unsigned char vdso[PAGE];
    ns wall, monotonic; /* without the lead */
    ns lead;            /* by which both clocks are ahead. Each reading adds 1 ns, so that no two are equal */
    int64_t readings;   /* how often clocks may still be read before time must move */
    unsigned char unused[PAGE - 32];
    unsigned char scratch[2][PAGE];           /* for the arguments of calls that the engine changes */
    uint64_t arguments[SCRIPT_ARGUMENTS_MAX]; /* see calls_exec.c */
    char program[PATH_MAX];                   /* the path that the last execve gave, if the engine has changed it */
};

struct call {
    int64_t number;
    uint64_t arg[6];
};

struct registers {
    uint64_t word[34];
};

enum thread_state {
    THREAD_GONE,
    THREAD_READY,
    THREAD_SLEEPS,         /* until its deadline */
    THREAD_SPINS,          /* the same, or until a message arrives */
    THREAD_WAITS,          /* for a change on its node */
    THREAD_WAITS_FOR_LOCK, /* for a change on any node */
    THREAD_WAITS_ON_FUTEX,
    THREAD_HELD /* by vfork; or a main thread that has ended before the others */
};

struct process {
    struct process *next; /* of its node, in the order of their creation */
    pid_t pid;
    int id; /* the virtual pid, which programs see */
    uint32_t threads;
    uint64_t mapped; /* how much address space the engine has handed out */
    struct process *parent;
    int pidfd;      /* -1: the system has none */
    ns counted_cpu; /* what the stall limit has seen of its CPU time */
    bool is_static, has_had_sigterm, stops_at_close;

    char title[REAL_TITLE_BYTES]; /* its command line at the last execve */
    ns started_at;
    uint32_t pauses;                    /* the faults that pause it alone, a bit each */
    bool is_stopped, has_reported_stop; /* by SIGSTOP, and to its parent */
    bool has_acted;                     /* it has sent or printed, or a child has for it (processes.c) */
    struct real_event *first_line;      /* that it has printed */
    struct real_process *listed;        /* its row in run->process, or NULL */
};

enum { NOT_BEGUN = -1 }; /* a fault has stopped the thread in front of its call */

struct thread {
    struct thread *next; /* of its node, in the order of their creation */
    struct node *node;
    struct process *process;
    pid_t tid;
    int id; /* the virtual one, which programs see */
    enum thread_state state;
    ns deadline;
    uint64_t seen;          /* the count of changes when it was parked */
    uint32_t tries_in_vain; /* how often in a row it has made its call again, and found nothing */
    bool has_written_byte;  /* its last call was a write() of one byte */
    bool may_have_signal;
    bool takes_signal; /* it was last resumed with one */

    struct call call; /* at which it stands */
    struct registers registers;
    bool repeats;   /* the thread was rewound, and will make this call again */
    bool is_repeat; /* for handlers: it has made this call before */
    bool has_run;   /* the kernel has run a call at this stop, so another one needs a new stop */
    bool restarts;  /* after a signal handler, this call is made again */
    ns call_ends;   /* the call's deadline, or NOT_BEGUN */
    uint64_t moved; /* bytes that a blocking call has written or read so far */
    uint64_t rest;  /* the address at which an interrupted sleep stores its remaining time, or 0 */

    uint32_t waited, slept; /* see struct real_event */
    ns period, period_ends; /* the length and the deadline of its latest sleep or wait on a futex */
    struct {
        ns began;
        uint32_t waited, slept; /* as they were before it */
    } wait;                     /* its latest wait that is no sleep */
    ns ran_out;                 /* the length of the latest such wait that ran out since its latest event, or 0 */
    struct real_event *latest;  /* its latest event since then, or NULL */
    struct real_event *reading; /* its latest reading transaction in SQLite */

    uint64_t futex_order;       /* engine.order when its futex wait began */
    bool is_woken;              /* its futex wait has been woken */
    bool has_downgraded;        /* its last event of a file lock was a downgrade */
    ns spins_since;             /* NS_NEVER: it has waited or done something since it last spun */
    int put_off_signal;         /* a signal to send when the thread is next resumed, or 0 */
    int fork_result;            /* the virtual pid that its fork must return, or 0 */
    bool has_changed_arguments; /* of an execve; if that fails, they are restored */
    struct thread *vfork_parent;
};

struct node {
    uint32_t index;
    const char *command;
    struct thread *threads;
    struct process *processes, *last_process; /* also those that have ended, until procfs.c finds them reaped */
    uint32_t n_threads, n_ids;
    uint64_t changes;
    uint32_t reboots;
    ns wall_offset;
    uint64_t random, ticks; /* the state of its random generator; its readings of the cycle counter */
    uint64_t sent, printed; /* bytes */

    struct process *last_actor; /* that sent or printed */
    pid_t first_pid;            /* whose exit status counts */
    int status;
    bool has_started, is_being_killed;
    bool has_signalfd;
    bool is_off;      /* its machine is down, and answers no packet */
    bool is_stopping; /* for a deployment */
    ns restarts_at;   /* by `restart after` or a deployment; NS_NEVER: it does not wait for that */
    bool was_primary; /* by its last log line, also before a crash */

    struct shared *shared;
    int shared_file, terminal;
    struct stat terminal_file;
    char *line; /* the printed line that has no newline yet, in REAL_LINE_BYTES */
    size_t line_length;
};

struct engine {
    const struct workspace *workspace;
    const struct real_plan *plan;
    struct real_run *run;
    size_t text_room, traffic_room;
    char folder[ROOT_BYTES + 8], upper[ROOT_BYTES + 16]; /* the slot's folder, and the overlay's upper folder in it */
    char work[PATH_MAX];                                 /* the real path of the folder in which workers start */
    dev_t upper_device;
    bool spans_devices; /* a folder of another device than that has been copied */
    struct early_copies *early_copies;
    struct arena arena;
    struct node node[REAL_NODES_MAX + 1];
    uint32_t n_nodes, n_threads;
    ns now;
    uint64_t changes;                            /* on all nodes */
    uint64_t order;                              /* counts up, for first come, first served */
    uint32_t paused, closed[REAL_NODES_MAX + 1]; /* sets of nodes: those paused; by sender, those cut off */
    struct roles roles;
    struct thread *running;
    pid_t early_thread; /* a new thread that has stopped before its parent reported the fork, or 0 */
    bool has_fault_due;
    bool plays_finals;      /* the final commands have begun; until then, their node runs the commands of failovers */
    bool chooses_addresses; /* address randomisation cannot be switched off */
    bool nodes_share;       /* a unix socket may join two nodes, so a change on one may concern all */
};
extern struct engine engine;

static inline const char *name_of(const struct node *n) { return real_node_name(engine.plan, n->index); }
static inline bool is_paused(const struct node *n) { return engine.paused >> n->index & 1; }
static inline bool is_suspended(const struct thread *t)
{
    return is_paused(t->node) || t->process->pauses != 0 || t->process->is_stopped;
}
/* What the command of a failover does is part of that fault, and makes no events. */
static inline bool is_recorded(uint32_t node) { return node < engine.plan->n_nodes || engine.plays_finals; }
/* For one file, and for all copies together. Databases make files of 100 MB at their start. */
static inline uint32_t file_megabytes(void)
{
    return engine.plan->limits.megabytes > 1000 ? engine.plan->limits.megabytes : 1000;
}
static inline ns earlier(ns a, ns b) { return a < b ? a : b; }
static inline void node_changed(struct node *n)
{
    n->changes++;
    engine.changes++;
}
/* NOLINTBEGIN(bugprone-macro-parentheses): it declares t */
#define FOR_THREADS(t, n)                                         \
    for (struct thread *t = (n)->threads; t != NULL; t = t->next) \
        if ((t)->state != THREAD_GONE)
/* NOLINTEND(bugprone-macro-parentheses) */

/* --- engine.c ------------------------------------------------------------------------------------------------ */

/* Ends the run and all its processes. The text follows the node's name, if there is a node. */
[[noreturn]] void engine_stop(enum real_trouble trouble, const struct node *n, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void engine_need(bool good, const char *what); /* if not good, ends the run with "cannot WHAT" and errno */
void *engine_alloc(size_t size);
/* Stops the run if it was told to, or if time has stood still for too long while this node ran. */
void engine_watch(const struct node *n);
void engine_count_cpu(struct process *p);
/* NULL: there is no room for it. */
struct real_event *engine_record_file(struct thread *t, enum real_event_kind kind, const char *text);
struct real_event *engine_record(enum real_event_kind kind, const struct node *n, const char *text);
/* The same note is made only once. */
void engine_note(const struct node *n, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* For an option or call that is not simulated, such as "IPv6 sockets (refused)". The answer lists them. */
static inline void engine_note_lack(const struct node *n, const char *what)
{
    real_lacks_add(&engine.run->lacks, what, 1U << n->index);
}

/* --- faults.c ------------------------------------------------------------------------------------------------ */

void faults_prepare(void);
/* Counts an event. True: a fault is due, and the thread must yield so that it can begin. */
bool faults_see(enum real_when when, const struct node *n, enum real_event_kind verb, const char *text);
/* The same before an attempt that may fail, and so is not counted yet. */
bool faults_foresee(const struct node *n, enum real_event_kind verb, const char *text);
bool faults_are_under_way(void); /* a deployment or a failover */
bool faults_apply(void);         /* begins and ends the faults that are due. True: there were any */
ns faults_next(void);
bool faults_will_restart(uint32_t nodes);
bool faults_end_all(void); /* true: a server was paused, down or cut off */
struct duplicates {
    ns after[REAL_FAULTS_MAX];
    uint32_t n;
};
/* What becomes of the next message: by how much it is late, or NS_NEVER if it is dropped.
 * `duplicates` is NULL for TCP. */
ns faults_on_message(uint32_t from, uint32_t to, struct duplicates *duplicates);

/* --- nodes.c, processes.c, output.c -------------------------------------------------------------------------- */

void node_prepare(struct node *n, uint32_t index);
void node_start(struct node *n);
void node_kill(struct node *n);
void node_kill_process(struct node *n, const struct process *p);
void node_terminate(struct node *n); /* with SIGTERM. It starts again after its end */
void node_end_grace(struct node *n);
void node_ended(struct node *n); /* its last thread has gone */
void node_follow_role(struct node *n, const char *log_line);
uint64_t node_random(struct node *n);

void process_read_title(const struct process *p, char title[REAL_TITLE_BYTES]);
/* The ordinal-th oldest whose command line contains the text. NULL: there is none. */
struct process *process_find(const struct node *n, const char *text, uint32_t ordinal);
void processes_describe(const struct node *n, char *out, size_t size);
void process_has_acted(struct node *n, struct process *p, struct real_event *e);
void process_has_ended(const struct process *p);

void output_open(struct node *n);
int output_for_final_command(void);
/* If `st` is the node's terminal, or the pipe of a final command. */
bool output_is(const struct node *n, const struct stat *st);
/* Counts the lines that these bytes would end. True: a fault is due. */
bool output_foresee(struct node *n, const struct stat *st, const char *bytes, size_t size);
bool output_take(struct node *n, const struct stat *st, const char *bytes, size_t size);
void output_flush(struct node *n);
const char *output_take_final(void); /* valid until the next command prints */

/* --- threads.c, tracee.c ------------------------------------------------------------------------------------- */

struct thread *thread_new(struct node *n, struct process *p, pid_t tid); /* p NULL: a new process */
void thread_run(struct thread *t);                                       /* until it waits or ends */
/* The next stop of this thread, as a status of waitpid(). If it has ended, it is THREAD_GONE. */
int thread_wait(struct thread *t);
void threads_reap_killed(struct node *n);
void threads_sweep(struct node *n); /* frees those that have gone */
void threads_may_have_signal(struct node *n, const struct process *p);
pid_t real_id(const struct node *n, int id); /* 0: the node has never had it */
int virtual_id(pid_t pid);
bool node_has_id(struct node *n, int id); /* of a living thread, or of a zombie */

/* ptrace(2). An error ends the run, unless the thread has just been killed: thread_wait() will then report that. */
void trace(const struct thread *t, int request, uint64_t address, uint64_t data);
/* The same, for a caller that needs the result. False: the thread was killed, or this stop has no signal to ask for. */
bool try_trace(const struct thread *t, int request, uint64_t address, uint64_t data);
/* peek() reads the thread's memory, and poke() writes it. False: the address is bad. */
bool peek(const struct thread *t, uint64_t address, void *to, size_t size);
bool poke(const struct thread *t, uint64_t address, const void *from, size_t size);
void peek_text(const struct thread *t, uint64_t address, char *to, size_t size);
/* A timespec has the unit 1, and a timeval NS_PER_US. */
ns peek_time(const struct thread *t, uint64_t address, ns unit);
static inline ns peek_timeout(const struct thread *t, uint64_t address, ns unit)
{
    return address == 0 ? NS_NEVER : peek_time(t, address, unit);
}
void poke_zeros(const struct thread *t, uint64_t address, size_t size);
void poke_time(const struct thread *t, uint64_t address, ns time, ns unit);
void poke_random(const struct thread *t, uint64_t address, size_t size);
/* Copies an argument into shared page `place` (0 or 1), and returns its address in the thread. */
uint64_t scratch(const struct thread *t, int place, const void *from, size_t size);
bool descriptor_stat(const struct thread *t, uint64_t fd, struct stat *st);
bool descriptor_path(const struct thread *t, int fd, char path[PATH_MAX]);  /* as the kernel has it; also of AT_FDCWD */
void descriptor_info(const struct thread *t, uint64_t fd, char text[PAGE]); /* its file in /proc/PID/fdinfo */
int descriptor_find(const struct thread *t, const struct stat *file, int after); /* the next one; -1: none */
uint64_t descriptor_offset(const struct thread *t, uint64_t fd);
int descriptor_copy(const struct thread *t, uint64_t fd); /* the caller closes it. -1: there is none */
bool descriptor_blocks(const struct thread *t, uint64_t fd);
/* Polls in the engine, which costs no stop. It cannot tell in a container that forbids pidfd_getfd. A signalfd would
 * answer for the engine's own signals, also through an epoll, so the caller must rule out that one is ready. */
enum readiness { CANNOT_TELL, NOT_READY, IS_READY };
enum readiness descriptor_poll(const struct thread *t, uint64_t fd, short events);
bool descriptor_is_ready(struct thread *t, uint64_t fd, short events);
const char *blocking_call(const struct thread *t); /* in which it sleeps in the kernel; NULL: it does not */
uint64_t number_after(const char *text, const char *field, unsigned base); /* 0: there is none */
void read_page(const char *path, char text[PAGE]);                         /* empty if it cannot be read */
uint64_t proc_number(const struct thread *t, const char *file, const char *field, unsigned base);

enum next answer(struct thread *t, int64_t result);
enum next park(struct thread *t, enum thread_state state, ns deadline);
/* Parks the thread so that it makes the same call again. */
enum next wait_and_repeat(struct thread *t, enum thread_state state, ns deadline);
void wait_has_run_out(struct thread *t); /* on a futex, or in poll or select */
/* A call that is made again keeps its first deadline. */
static inline ns deadline_after(const struct thread *t, ns timeout)
{
    return t->is_repeat ? t->call_ends : timeout == NS_NEVER ? NS_NEVER : engine.now + timeout;
}
/* Has the thread make any call. The result also becomes the answer to its own. */
int64_t run_call(struct thread *t, struct call call);
#define INJECT(t, number, ...) run_call(t, (struct call){number, {__VA_ARGS__}})
static inline struct call with_arg(struct call call, int i, uint64_t value)
{
    call.arg[i] = value;
    return call;
}

/* --- x86_64.c: all that belongs to the processor ---------------------------------------------------------------- */

extern const uint32_t processor_audit_arch,
    processor_foreign_calls; /* call numbers from this value on belong to another ABI */
extern const uint16_t processor_elf_machine;
void processor_read_call(struct thread *t);
void processor_set_call(const struct thread *t, const struct call *call);
bool processor_is_answered(const struct thread *t);
int64_t processor_result(const struct thread *t);
void processor_set_result(const struct thread *t, int64_t result);   /* at the end of any call */
void processor_answer(const struct thread *t, int64_t result);       /* skips the call, and restores its arguments */
void processor_rewind(const struct thread *t);                       /* the call is made again */
void processor_interrupt(const struct thread *t, int restart_error); /* as if a signal had interrupted the call */
uint64_t processor_stack(const struct thread *t);
/* Makes a call in a thread that has just come out of execve. */
int64_t processor_call_at_entry(struct thread *t, struct call call);
void processor_trap_counter(void);
void processor_speed_up_stops(void); /* from then on, the engine must not read a real clock */
/* If the thread stands at an instruction that reads the cycle counter, gives it this value. */
bool processor_emulate_counter(struct thread *t, uint64_t value);
enum { VDSO_FUNCTIONS = 3 };
struct vdso_code {
    const char *name[VDSO_FUNCTIONS];
    const unsigned char *entry[VDSO_FUNCTIONS], *end; /* the code begins with the first entry */
};
extern const struct vdso_code processor_vdso;

/* --- vdso.c, calls*.c ---------------------------------------------------------------------------------------- */

void vdso_make(struct node *n);
void vdso_install(struct thread *t);
void vdso_show_time(struct node *n);

/* After an execve whose path the engine has changed. The address is that of AT_EXECFN. */
void exec_restore_name(struct thread *t, uint64_t path_address);

const char *call_name(int64_t number); /* NULL: unknown */
void calls_open_log(void);             /* before the engine becomes the programs' user */
void calls_prepare(void);
/* For WUNTRACED: the id of a child that SIGSTOP has stopped since it was last asked for, or 0. */
int take_stopped_child(const struct thread *t, int id);
bool calls_install_filter(void);
void calls_stop_at_close(struct thread *t);
enum next calls_handle(struct thread *t);
enum next file_event_finish(struct thread *t, enum next next); /* `next` is what the handler returned */
enum next call_is_lacking(struct thread *t, const char *detail);

#define MONOTONIC_ORIGIN (1000 * NS_PER_S)
#define CLOCK_TICK (10 * NS_PER_MS) /* the unit of times() and of /proc */

/* So many readings of a clock at one instant are a busy wait. A call that finds nothing to do counts as several. */
enum { READINGS = 20000, IDLE_CALL = 20 };
enum { USAGE_BYTES = 144 }; /* of the kernel's struct rusage */
static inline bool is_processor_clock(int clock)
{
    return clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID || clock < 0;
}
static inline bool is_wall_clock(int clock)
{
    return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_REALTIME_ALARM ||
           clock == CLOCK_TAI;
}
ns deadline_at(const struct node *n, int clock, ns reading); /* never in the past */
ns clock_origin(const struct node *n, int clock);
ns clock_read(const struct node *n, int clock);
/* For a new process or a worker's new file, which is often named after the time in microseconds. */
static inline void clock_pass_microsecond(const struct node *n) { n->shared->lead += NS_PER_US; }
void clock_step_wall(struct node *n, ns amount);
bool futex_waits_for_wall_time(const struct call *call);
void timers_follow_step(const struct node *n, ns amount);
/* For a call that may be part of a busy wait. If too many came at one instant, time must move. */
enum next spin(struct thread *t, int64_t cost);
/* Whether a parked thread would certainly find nothing if it made its call again. */
bool wait_is_in_vain(const struct thread *t);
void futexes_wake_changed(struct node *n, const struct process *p); /* p NULL: those that processes share */
bool timers_fire(struct node *n);
ns timers_next(void);
void timers_forget(const struct process *p, bool at_exec);
void segments_release(const struct node *n);
/* A program's unix socket may only lie in the run. Changes the address to lead there. If it lies outside, the
 * result is -ECONNREFUSED for a file that exists, and otherwise -EXDEV. */
struct sockaddr_un;
int socket_path_resolve(const struct thread *t, struct sockaddr_un *address, bool binds);
/* To be called before a file is changed or locked through its descriptor. For an original it starts the run again.
 * False: it is a device, or belongs to the kernel. */
bool descriptor_claim(const struct thread *t, int fd);

/* --- the files (files/overlay_part.h) ------------------------------------------------------------------------ */

void originals_prepare(void); /* before the engine becomes the programs' user */
void file_times_note_read(const struct node *n, const struct stat *st);
void landlock_restrict(void);
void overlay_prepare(void);
int overlay_replace(const char *path); /* by an empty file, which it opens. -1: see errno */

/* --- net/ ---------------------------------------------------------------------------------------------------- */

void network_open(void);
/* Before a machine goes down: its connections vanish, and their peers are not told. */
void network_forget(const struct node *n);
/* Before the final commands: retransmits at once, and resets half-open connections. True: there were any. */
bool network_recover(void);
void network_notice_closes(void);
bool network_deliver(void); /* true: something has arrived */
ns network_next(void);

#endif
#endif
