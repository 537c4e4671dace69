/* SPDX-License-Identifier: MIT
 *
 * Five clients share a lease and a fenced store. A client reads when it gets the lease, works, writes, and rests.
 * Work and rest take 1 to 4 rounds, so work can outlast the lease. The rule: no update is lost.
 *
 * A message takes one round. Each client has one pending event, on its own tick of a round, so events never tie.
 * One event is one d_step, so Spin stores the same states as lock.c.
 */
#define CLIENTS 5
#define ROUND CLIENTS
#define LEASE (4 * ROUND)

mtype = { RESTED, ACQUIRE, GRANTED, WORKED, WRITE, REST };

mtype event[CLIENTS] = RESTED;
byte due[CLIENTS] = { 1, 2, 3, 4, 5 }; /* ticks from now */
byte c;      /* the client whose event is next */
byte holder; /* its bit */
byte lease;  /* ticks left */
byte fresh;  /* bits: clients that have read the latest write */
hidden byte ticks;

#define ME (1 << c)
#define WAITS (event[c] == GRANTED || event[c] == REST)
#define AGE(i) due[i] = due[i] - ticks
#define PICK(i) c = (due[i] < due[c] -> i : c)

inline step(rounds) {
    ticks = due[c];
    AGE(0); AGE(1); AGE(2); AGE(3); AGE(4);
    lease = (lease > ticks -> lease - ticks : 0);
    if
    :: event[c] == RESTED -> event[c] = ACQUIRE
    :: event[c] == ACQUIRE && lease > 0 -> event[c] = REST
    :: event[c] == ACQUIRE && lease == 0 -> holder = ME; lease = LEASE; fresh = fresh | ME; event[c] = GRANTED
    :: event[c] == GRANTED -> event[c] = WORKED
    :: event[c] == WORKED -> event[c] = WRITE
    :: event[c] == WRITE && holder == ME -> assert(fresh & ME); holder = 0; lease = 0; fresh = 0; event[c] = REST
    :: event[c] == WRITE && holder != ME -> fresh = fresh & ~ME; event[c] = REST
    :: event[c] == REST -> event[c] = RESTED
    fi;
    due[c] = rounds * ROUND;
    c = 0; PICK(1); PICK(2); PICK(3); PICK(4)
}

active proctype world() {
    do
    :: d_step { step(1) }
    :: d_step { WAITS -> step(2) }
    :: d_step { WAITS -> step(3) }
    :: d_step { WAITS -> step(4) }
    od
}
