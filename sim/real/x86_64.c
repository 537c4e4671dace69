/* SPDX-License-Identifier: MIT
 *
 * x86_64.c - all that the engine knows of the processor: registers, the cycle counter, and the code of the clock
 * functions. Another processor needs a file like this, a line in engine.h, and its own rows in call_table.c.
 */
#include "sim/real/engine_part.h"

#if ENGINE_IS_BUILT
#include <elf.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/user.h>
#include <sys/wait.h>

/* AUDIT_ARCH_X86_64, and the bit that marks the calls of the x32 ABI. */
const uint32_t processor_audit_arch = 0xC000003E, processor_foreign_calls = 0x40000000;
const uint16_t processor_elf_machine = EM_X86_64;

/* --- registers ----------------------------------------------------------------------------------------------- */

enum { SYSCALL_BYTES = 2 };
/* In orig_rax, this value makes the kernel skip the call. */
#define NO_CALL UINT64_MAX

static struct user_regs_struct saved(const struct thread *t)
{
    struct user_regs_struct r;
    static_assert(sizeof r <= sizeof t->registers, "the registers fit");
    memcpy(&r, &t->registers, sizeof r);
    return r;
}

static void load(const struct thread *t, const struct user_regs_struct *r)
{
    trace(t, PTRACE_SETREGS, 0, (uintptr_t)r);
}

static struct user_regs_struct with_call(const struct thread *t, const struct call *call)
{
    struct user_regs_struct r = saved(t);
    r.orig_rax = (uint64_t)call->number;
    r.rdi = call->arg[0];
    r.rsi = call->arg[1];
    r.rdx = call->arg[2];
    r.r10 = call->arg[3];
    r.r8 = call->arg[4];
    r.r9 = call->arg[5];
    return r;
}

void processor_read_call(struct thread *t)
{
    trace(t, PTRACE_GETREGS, 0, (uintptr_t)&t->registers);
    struct user_regs_struct r = saved(t);
    t->call = (struct call){(int64_t)r.orig_rax, {r.rdi, r.rsi, r.rdx, r.r10, r.r8, r.r9}};
}

void processor_set_call(const struct thread *t, const struct call *call)
{
    struct user_regs_struct r = with_call(t, call);
    load(t, &r);
}

bool processor_is_answered(const struct thread *t)
{
    uint64_t number = NO_CALL;
    trace(t, PTRACE_PEEKUSER, offsetof(struct user_regs_struct, orig_rax), (uintptr_t)&number);
    return number == NO_CALL;
}

int64_t processor_result(const struct thread *t)
{
    int64_t result = -ESRCH;
    trace(t, PTRACE_PEEKUSER, offsetof(struct user_regs_struct, rax), (uintptr_t)&result);
    return result;
}

void processor_set_result(const struct thread *t, int64_t result)
{
    trace(t, PTRACE_POKEUSER, offsetof(struct user_regs_struct, rax), (uint64_t)result);
}

void processor_answer(const struct thread *t, int64_t result)
{
    struct user_regs_struct r = saved(t);
    r.orig_rax = NO_CALL;
    r.rax = (uint64_t)result;
    load(t, &r);
}

void processor_rewind(const struct thread *t)
{
    struct user_regs_struct r = saved(t);
    r.rax = r.orig_rax;
    r.orig_rax = NO_CALL;
    r.rip -= SYSCALL_BYTES;
    load(t, &r);
}

void processor_interrupt(const struct thread *t, int restart_error)
{
    struct user_regs_struct r = saved(t);
    r.rax = 0 - (uint64_t)restart_error;
    load(t, &r);
}

uint64_t processor_stack(const struct thread *t) { return saved(t).rsp; }

/* The program's first instructions are replaced by `syscall; int3` for a moment. */
int64_t processor_call_at_entry(struct thread *t, struct call call)
{
    const struct user_regs_struct entry = saved(t);
    struct user_regs_struct r = with_call(t, &call);
    uint64_t code = 0;
    int status;
    trace(t, PTRACE_PEEKTEXT, entry.rip, (uintptr_t)&code);
    trace(t, PTRACE_POKETEXT, entry.rip, 0xcc050f);
    r.rax = r.orig_rax;
    r.orig_rax = NO_CALL;
    load(t, &r);
    do {
        trace(t, PTRACE_CONT, 0, 0);
        status = thread_wait(t);
        if (t->state == THREAD_GONE || WSTOPSIG(status) == SIGILL || WSTOPSIG(status) == SIGSEGV)
            return -ENOEXEC;
        t->put_off_signal = WSTOPSIG(status) == SIGTRAP ? t->put_off_signal : WSTOPSIG(status);
    } while (status >> 8 != SIGTRAP);
    int64_t result = processor_result(t);
    trace(t, PTRACE_POKETEXT, entry.rip, code);
    load(t, &entry);
    return result;
}

/* --- the cycle counter --------------------------------------------------------------------------------------- */

/* Go seeds the order of `select` and of maps from it. */
void processor_trap_counter(void) { (void)prctl(PR_SET_TSC, PR_TSC_SIGSEGV); }

/* If only one of two processes traps the counter, each switch between them writes a control register, which is slow
 * in a virtual machine. So the engine traps it too, unless it has a sanitizer, whose malloc reads the clock. */
void processor_speed_up_stops(void)
{
    extern void __sanitizer_print_stack_trace(void) __attribute__((weak)); /* NOLINT: the sanitizers' name */
    if (__sanitizer_print_stack_trace == NULL)
        processor_trap_counter();
}

bool processor_emulate_counter(struct thread *t, uint64_t value)
{
    struct user_regs_struct r = {0};
    unsigned char code[3] = {0};
    trace(t, PTRACE_GETREGS, 0, (uintptr_t)&r);
    (void)peek(t, r.rip, code, sizeof code);
    bool is_rdtscp = memcmp(code, "\x0f\x01\xf9", 3) == 0;
    if (!is_rdtscp && memcmp(code, "\x0f\x31", 2) != 0)
        return false;
    r.rip += is_rdtscp ? 3 : 2;
    r.rax = (uint32_t)value;
    r.rdx = value >> 32;
    r.rcx = is_rdtscp ? 0 : r.rcx;
    load(t, &r);
    return true;
}

/* --- the clock functions of the vDSO ------------------------------------------------------------------------- */

/* Each function decrements shared.readings, adds the lead to the time, and splits the sum into seconds and the rest.
 * When no readings are left, or for an unusual clock, it makes the real call. From %rcx, the offsets 0, 8, 16 and 24
 * are `wall`, `monotonic`, `lead` and `readings`. The mask 0xf3 has the wall clocks 0 and 5, and the monotonic
 * clocks 1, 4, 6 and 7. */
static_assert(SHARED_ADDRESS + offsetof(struct shared, wall) == 0x4ff000001000, "the code below has this address");
__asm__(".pushsection .rodata\n"
        "fencepost_clock_gettime:\n"
        "  cmp $7, %edi; ja 2f; mov $0xf3, %eax; bt %edi, %eax; jnc 2f\n"
        "  movabs $0x4ff000001000, %rcx; decq 24(%rcx); js 2f\n"
        "  incq 16(%rcx); mov 16(%rcx), %rax; test %edi, %edi; jz 1f; cmp $5, %edi; je 1f; add $8, %rcx\n"
        "1:add (%rcx), %rax; xor %edx, %edx; mov $1000000000, %ecx; div %rcx\n"
        "  mov %rax, (%rsi); mov %rdx, 8(%rsi); xor %eax, %eax; ret\n"
        "2:mov $228, %eax; syscall; ret\n"
        "fencepost_gettimeofday:\n"
        "  test %rdi, %rdi; jz 2f; movabs $0x4ff000001000, %rcx; decq 24(%rcx); js 2f\n"
        "  test %rsi, %rsi; jz 1f; movq $0, (%rsi)\n"
        "1:incq 16(%rcx); mov 16(%rcx), %rax; add (%rcx), %rax; xor %edx, %edx; mov $1000000000, %ecx; div %rcx\n"
        "  mov %rax, (%rdi); mov %edx, %eax; xor %edx, %edx; mov $1000, %ecx; div %ecx\n"
        "  mov %rax, 8(%rdi); xor %eax, %eax; ret\n"
        "2:mov $96, %eax; syscall; ret\n"
        "fencepost_time:\n"
        "  movabs $0x4ff000001000, %rcx; decq 24(%rcx); js 2f\n"
        "  mov 16(%rcx), %rax; add (%rcx), %rax; xor %edx, %edx; mov $1000000000, %ecx; div %rcx\n"
        "  test %rdi, %rdi; jz 1f; mov %rax, (%rdi)\n"
        "1:ret\n"
        "2:mov $201, %eax; syscall; ret\n"
        "fencepost_vdso_end:\n"
        ".popsection");
extern const unsigned char fencepost_clock_gettime[], fencepost_gettimeofday[], fencepost_time[], fencepost_vdso_end[];

const struct vdso_code processor_vdso = {{"__vdso_clock_gettime", "__vdso_gettimeofday", "__vdso_time"},
                                         {fencepost_clock_gettime, fencepost_gettimeofday, fencepost_time},
                                         fencepost_vdso_end};

#endif
