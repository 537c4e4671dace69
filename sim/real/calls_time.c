/* SPDX-License-Identifier: MIT
 *
 * calls_time.c - clocks, sleeps and busy waits.
 *
 * A clock reads engine.now plus its *origin*, which includes the node's `lead` (struct shared in engine_part.h). A
 * sleep parks its thread until a virtual deadline. Computing takes no virtual time, so a loop that polls a clock would
 * never end. Therefore each node has a budget of READINGS per instant, and spin() parks the thread that exhausts it.
 */
#include "sim/real/engine_part.h"

#if ENGINE_IS_BUILT
#include <time.h>

#define SHORTEST_SLEEP (50 * NS_PER_US) /* Linux's timer slack */

ns clock_origin(const struct node *n, int clock)
{
    if (is_processor_clock(clock))
        return n->shared->lead;
    return n->shared->lead + (is_wall_clock(clock) ? REAL_EPOCH * NS_PER_S + n->wall_offset : MONOTONIC_ORIGIN);
}

ns clock_read(const struct node *n, int clock)
{
    n->shared->lead++;
    return engine.now + clock_origin(n, clock);
}

/* The wait is rounded up to microseconds, so that a few more readings of the clock do not change its length. */
ns deadline_at(const struct node *n, int clock, ns reading)
{
    const ns left = reading - clock_origin(n, clock) - engine.now;
    return left <= 0 ? engine.now : engine.now + (left + NS_PER_US - 1) / NS_PER_US * NS_PER_US;
}

static bool waits_for_wall_time(const struct call *call)
{
    if (call->number == SYS_clock_nanosleep)
        return call->arg[1] & TIMER_ABSTIME && is_wall_clock((int)call->arg[0]);
    return call->number == SYS_futex && futex_waits_for_wall_time(call);
}

void clock_step_wall(struct node *n, ns amount)
{
    n->wall_offset += amount;
    FOR_THREADS (t, n)
        if (t->repeats && t->deadline != NS_NEVER && t->deadline >= engine.now && waits_for_wall_time(&t->call))
            t->deadline -= amount;
    timers_follow_step(n, amount);
}

/* The step grows with the length of the wait, so that a busy wait of a minute stays cheap. */
enum next spin(struct thread *t, int64_t cost)
{
    if ((t->node->shared->readings -= cost) > 0)
        return GOES_ON;
    t->node->shared->readings = READINGS;
    t->spins_since = t->spins_since == NS_NEVER ? engine.now : t->spins_since;
    ns step = earlier((engine.now - t->spins_since) / 8, 100 * NS_PER_MS);
    return park(t, THREAD_SPINS, engine.now + (step < NS_PER_MS ? NS_PER_MS : step));
}

static enum next answer_reading(struct thread *t, int64_t result)
{
    (void)answer(t, result);
    return spin(t, 1);
}

enum next call_clock_gettime(struct thread *t)
{
    poke_time(t, t->call.arg[1], clock_read(t->node, (int)t->call.arg[0]), 1);
    return answer_reading(t, 0);
}

enum next call_gettimeofday(struct thread *t)
{
    poke_time(t, t->call.arg[0], clock_read(t->node, CLOCK_REALTIME), NS_PER_US);
    poke_zeros(t, t->call.arg[1], 8);
    return answer_reading(t, 0);
}

enum next call_time(struct thread *t)
{
    int64_t seconds = (engine.now + clock_origin(t->node, CLOCK_REALTIME)) / NS_PER_S;
    (void)poke(t, t->call.arg[0], &seconds, sizeof seconds);
    return answer_reading(t, seconds);
}

enum next call_times(struct thread *t)
{
    poke_zeros(t, t->call.arg[0], 32);
    return answer_reading(t, (engine.now + MONOTONIC_ORIGIN) / CLOCK_TICK);
}

enum next call_getrusage(struct thread *t)
{
    poke_zeros(t, t->call.arg[1], USAGE_BYTES);
    return answer_reading(t, 0);
}

static enum next sleep_for(struct thread *t, uint64_t length, uint64_t rest)
{
    ns wanted = peek_time(t, length, 1);
    t->rest = rest;
    return wait_and_repeat(t, THREAD_SLEEPS, deadline_after(t, wanted < SHORTEST_SLEEP ? SHORTEST_SLEEP : wanted));
}

enum next call_nanosleep(struct thread *t) { return sleep_for(t, t->call.arg[0], t->call.arg[1]); }

enum next call_clock_nanosleep(struct thread *t)
{
    if (!(t->call.arg[1] & TIMER_ABSTIME))
        return sleep_for(t, t->call.arg[2], t->call.arg[3]);
    return wait_and_repeat(t, THREAD_SLEEPS,
                           deadline_at(t->node, (int)t->call.arg[0], peek_time(t, t->call.arg[2], 1)));
}

enum next call_pause(struct thread *t) { return wait_and_repeat(t, THREAD_SLEEPS, NS_NEVER); }

enum next call_sched_yield(struct thread *t)
{
    (void)answer(t, 0);
    return spin(t, IDLE_CALL) == STOPS ? STOPS : park(t, THREAD_READY, NS_NEVER);
}

#endif
