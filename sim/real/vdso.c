/* SPDX-License-Identifier: MIT
 *
 * vdso.c - lets programs read virtual clocks without a stop.
 *
 * libc and Go read clocks through the vDSO, a small shared library whose address the kernel puts on a new program's
 * stack. The engine puts the address of its own there. That one copies the time from memory that the engine writes.
 */
#include "sim/real/engine_part.h"

#if ENGINE_IS_BUILT
#include <elf.h>
#include <sys/mman.h>

enum { SYMBOLS = 1 + VDSO_FUNCTIONS, VERSION = 2, VERSION_HASH = 0x3ae75f6 /* of "LINUX_2.6" */ };

struct image {
    Elf64_Ehdr header;
    Elf64_Phdr segment[2];
    Elf64_Dyn dynamic[9];
    Elf64_Sym symbol[SYMBOLS];
    Elf64_Word hash[3 + SYMBOLS]; /* the two sizes, one bucket, and its chain */
    Elf64_Verdef version;         /* Go needs one */
    Elf64_Verdaux version_name;
    Elf64_Half version_of[SYMBOLS];
    char names[128];
    unsigned char code[512];
};

static void build(struct image *x)
{
    const struct vdso_code *code = &processor_vdso;
    const uint64_t dynamic = offsetof(struct image, dynamic);
    *x = (struct image){
        .header = {{ELFMAG0, ELFMAG1, ELFMAG2, ELFMAG3, ELFCLASS64, ELFDATA2LSB, EV_CURRENT},
                   .e_type = ET_DYN,
                   .e_machine = processor_elf_machine,
                   .e_version = EV_CURRENT,
                   .e_phoff = offsetof(struct image, segment),
                   .e_ehsize = sizeof x->header,
                   .e_phentsize = sizeof *x->segment,
                   .e_phnum = 2},
        .segment = {{PT_LOAD, PF_R | PF_X, 0, 0, 0, sizeof *x, sizeof *x, PAGE},
                    {PT_DYNAMIC, PF_R, dynamic, dynamic, dynamic, sizeof x->dynamic, sizeof x->dynamic, 8}},
        .dynamic = {{DT_HASH, {offsetof(struct image, hash)}},
                    {DT_STRTAB, {offsetof(struct image, names)}},
                    {DT_SYMTAB, {offsetof(struct image, symbol)}},
                    {DT_STRSZ, {sizeof x->names}},
                    {DT_SYMENT, {sizeof *x->symbol}},
                    {DT_VERDEF, {offsetof(struct image, version)}},
                    {DT_VERSYM, {offsetof(struct image, version_of)}},
                    {DT_SONAME, {1}}},
        .version = {VER_DEF_CURRENT, 0, VERSION, 1, VERSION_HASH, sizeof x->version, 0},
        .hash = {1, SYMBOLS, SYMBOLS - 1}};
    size_t n = append_text(x->names, sizeof x->names, 1, "linux-vdso.so.1") + 1;
    x->version_name.vda_name = (Elf64_Word)n;
    n = append_text(x->names, sizeof x->names, n, "LINUX_2.6") + 1;
    for (uint32_t i = 1; i < SYMBOLS; i++) {
        x->version_of[i] = VERSION;
        uint64_t entry = offsetof(struct image, code) + (uintptr_t)code->entry[i - 1] - (uintptr_t)code->entry[0];
        x->symbol[i] = (Elf64_Sym){(Elf64_Word)n, STB_GLOBAL << 4 | STT_FUNC, 0, 1, entry, 0};
        x->hash[3 + i] = i - 1;
        n = append_text(x->names, sizeof x->names, n, code->name[i - 1]) + 1;
    }
    size_t size = (uintptr_t)code->end - (uintptr_t)code->entry[0];
    ASSERT(n <= sizeof x->names && size <= sizeof x->code);
    memcpy(x->code, code->entry[0], size);
}

void vdso_make(struct node *n)
{
    struct image image;
    n->shared_file = (int)syscall(SYS_memfd_create, "fencepost-clock", 1 /* MFD_CLOEXEC */);
    engine_need(n->shared_file >= 0 && ftruncate(n->shared_file, sizeof *n->shared) == 0, "make a virtual clock");
    n->shared = mmap(NULL, sizeof *n->shared, PROT_READ | PROT_WRITE, MAP_SHARED, n->shared_file, 0);
    engine_need(n->shared != MAP_FAILED, "map a virtual clock");
    build(&image);
    memcpy(n->shared->vdso, &image, sizeof image);
}

void vdso_show_time(struct node *n)
{
    if (n->shared->monotonic != engine.now + MONOTONIC_ORIGIN)
        n->shared->readings = READINGS;
    n->shared->monotonic = engine.now + MONOTONIC_ORIGIN;
    n->shared->wall = engine.now + clock_origin(n, CLOCK_REALTIME) - n->shared->lead;
}

/* False: the system forbids to execute the pages. Then each reading of a clock is a system call. */
static bool map_shared(struct thread *t)
{
    char path[64];
    uint64_t below_stack = processor_stack(t) - 256;
    (void)snprintf(path, sizeof path, "/proc/%d/fd/%d", (int)getpid(), t->node->shared_file);
    (void)poke(t, below_stack, path, sizeof path);
    int64_t fd = processor_call_at_entry(t, (struct call){SYS_openat, {(uint64_t)AT_FDCWD, below_stack, O_RDWR}});
    (void)poke(t, below_stack, (char[sizeof path]){0}, sizeof path);
    struct call map = {SYS_mmap,
                       {SHARED_ADDRESS, sizeof(struct shared), PROT_READ | PROT_WRITE | PROT_EXEC,
                        MAP_SHARED | MAP_FIXED, (uint64_t)fd}};
    bool executes = fd >= 0 && processor_call_at_entry(t, map) == SHARED_ADDRESS;
    if (fd == -ENOEXEC && t->state != THREAD_GONE)
        engine_stop(TROUBLE_PROGRAM, t->node, "started a program for another kind of processor");
    errno = (int)-fd;
    engine_need(t->state == THREAD_GONE || executes ||
                    (fd >= 0 && processor_call_at_entry(t, with_arg(map, 2, PROT_READ | PROT_WRITE)) == SHARED_ADDRESS),
                "give a program its virtual clock through /proc");
    if (t->state != THREAD_GONE)
        (void)processor_call_at_entry(t, (struct call){SYS_close, {(uint64_t)fd}});
    return executes;
}

/* The stack has the number of arguments, the arguments, the environment, and then the auxiliary vector. */
void vdso_install(struct thread *t)
{
    uint64_t word[2] = {0}, at = processor_stack(t);
    bool executes = map_shared(t);
    (void)peek(t, at, word, 8);
    for (at += 8 * (word[0] + 2); peek(t, at, word, 8) && word[0] != 0;)
        at += 8;
    for (at += 8; peek(t, at, word, sizeof word) && word[0] != AT_NULL; at += sizeof word) {
        if (word[0] == AT_SYSINFO_EHDR)
            (void)poke(t, at, (uint64_t[]){executes ? AT_SYSINFO_EHDR : AT_IGNORE, SHARED_ADDRESS}, sizeof word);
        else if (word[0] == AT_RANDOM)
            poke_random(t, word[1], 16);
        else if (word[0] == AT_BASE)
            t->process->is_static = word[1] == 0;
        else if (word[0] == AT_EXECFN && t->has_changed_arguments)
            exec_restore_name(t, word[1]);
    }
}

#endif
