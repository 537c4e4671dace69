// SPDX-License-Identifier: MIT
//
// hold.hh - the workload of sim/bench/bench_phold.c for the peers, with the same draws and delays.
// A peer only schedules a call. It has no network, no faults and no digest to pay for.
#pragma once

#include "meter.h"

// A token waits for a timer at a node, and then travels to another node as a message.
struct Token {
    uint64_t node = 0, payload = 0;
    bool travels = false;

    static inline uint64_t nodes, random;

    static uint64_t draw()
    {
        uint64_t z = (random += 0x9E3779B97F4A7C15);
        z = (z ^ (z >> 30)) * 0xBF58476D1CE4E5B9;
        z = (z ^ (z >> 27)) * 0x94D049BB133111EB;
        return z ^ (z >> 31);
    }
    static uint64_t draw_below(uint64_t n) { return ((draw() >> 32) * n) >> 32; }
    static uint64_t draw_wait() { return 1 + draw_below(1000000); }

    // Handles an event, and returns the nanoseconds until the next.
    uint64_t step()
    {
        payload = draw();
        travels = !travels;
        if (!travels)
            return draw_wait();
        node = draw_below(nodes);
        return 500000;
    }
};
