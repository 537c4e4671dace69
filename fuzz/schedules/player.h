/* SPDX-License-Identifier: MIT
 *
 * player.h - schedules, and how one is played.
 *
 * A schedule is a set of deviations: (address of a decision point, fault). It is kept sorted by address and fault, so
 * equal sets are equal arrays; at one point faults strike in the order of the menu. What it does depends on nothing
 * else. A deviation may also be dated, and give its fault another size. One whose point did not occur is inert: played
 * without it, the run is the same.
 *
 * While it plays a schedule a player can draw more deviations, by a function of each point; what was drawn and struck
 * is written into `made`, which alone plays the same run again.
 */
#ifndef FENCEPOST_FUZZ_PLAYER_H
#define FENCEPOST_FUZZ_PLAYER_H

#include "fuzz/schedules/fault_free_run.h"
#include "fuzz/schedules/space.h"
#include "model/abstract.h"
#include "scenarios/src/history/situations.h"

struct schedule {
    uint32_t n;
    struct step {
        uint64_t address; /* of a dated step: its time */
        uint32_t fault;   /* index into the space's faults */
        uint32_t at;      /* STEP_DATED; else how many points the run had passed when it struck, which changes no run */
        ns size;          /* as in struct strike */
    } row[SCHEDULE_MAX];
};

#define STEP_DATED NONE32
static inline bool step_is_dated(const struct step *step) { return step->at == STEP_DATED; }
static inline struct strike step_strike(struct step step) { return (struct strike){step.fault, step.size}; }
/* For a dated step, before the run comes to its time. It is in order.c, because a late start takes more. */
void step_strike_later(const struct space *sp, struct step step, struct sim *s);
static inline struct fault_plan step_fault(const struct space *sp, struct step step)
{
    return fault_sized(&sp->faults[step.fault], step.size);
}
static inline ns step_size(const struct space *sp, struct step step)
{
    return step.size > 0 ? step.size : fault_size(&sp->faults[step.fault]);
}
/* The step with another size, or another start. */
static inline struct step step_with(struct step step, bool start, ns value)
{
    return (struct step){start ? (uint64_t)value : step.address, step.fault, step.at, start ? step.size : value};
}
static inline bool step_is_timing(const struct space *sp, struct step step)
{
    return kind_has(sp->faults[step.fault].kind, KIND_TIMING);
}
static inline bool step_is_phase(const struct space *sp, struct step step)
{
    return step.fault >= sp->own + sp->first_phase && step.fault < sp->own + sp->first_late;
}
/* It is a late start or a late message of order.h. */
static inline bool step_varies_order(const struct space *sp, struct step step)
{
    return step.fault >= sp->own + sp->first_late && step.fault < sp->room;
}

/* In its place; false: its fault is at that address already, or there is no room. */
bool schedule_put(struct schedule *s, struct step step);
/* The same for a fault with its own size. */
static inline bool schedule_add(struct schedule *s, uint64_t address, uint32_t fault, uint32_t at)
{
    return schedule_put(s, (struct step){address, fault, at, 0});
}
bool schedule_varies_order(const struct space *sp, const struct schedule *s);
uint32_t schedule_faults(const struct space *sp, const struct schedule *s); /* its steps without those of timing */
/* `up to` bounds the whole delay of a message, so a search delays it, or a copy of it, once. Whether this would be the
 * second time. */
bool schedule_delays_again(const struct space *sp, const struct schedule *s, uint64_t address, uint32_t fault);
uint32_t schedule_losses(const struct space *sp, const struct schedule *s); /* with the file's faults: see losses.h */
/* Whether this further fault would be one too many of its kind, or lose more nodes than the space allows. A player lets
 * no such fault strike. */
bool schedule_exceeds_limit(const struct space *sp, const struct schedule *s, uint32_t fault);
void schedule_remove(struct schedule *s, uint32_t i);
uint32_t schedule_find(const struct schedule *s, uint64_t address, uint32_t fault); /* NONE32: it is not there */
static inline bool schedule_has(const struct schedule *s, uint64_t address, uint32_t fault)
{
    return schedule_find(s, address, fault) != NONE32;
}
bool schedule_equal(const struct schedule *a, const struct schedule *b);
uint64_t schedule_hash(const struct schedule *s);

/* stored.c. Each undoes the other. Neither changes a step whose fault is not on the menu. */
struct step step_to_stored(const struct space *sp, struct step step);
struct step step_from_stored(const struct space *sp, struct step step);
/* One of these two, for each step. */
struct schedule schedule_mapped(const struct space *sp, const struct schedule *s,
                                struct step (*map)(const struct space *sp, struct step step));

/* --- what broke ---------------------------------------------------------------------------------- */

/* An invariant and whose message, grant ... broke it; or an `always` line; or a situation, which is found where it is
 * reached. */
struct culprit {
    /* enum invariant; RULES + i: expectation i of the space's case; EXCUSED + i: rule i, which harmed no data;
     * ASKS + i: the question with bit i; FAILS + i: an error on line i; REACHED + i: cell i */
    uint32_t invariant;
    name_id node;
};
static inline bool same_culprit(struct culprit a, struct culprit b)
{
    return a.invariant == b.invariant && a.node == b.node;
}
bool culprit_among(const struct culprit *list, uint32_t n, struct culprit c);

#define EXCUSED (UINT32_C(1) << 19)
#define ASKS (UINT32_C(3) << 18)
#define FAILS (UINT32_C(1) << 20)
#define REACHED (UINT32_C(1) << 24)
static inline bool is_excused_rule(struct culprit c) { return c.invariant >= EXCUSED && c.invariant < ASKS; }
static inline bool is_question(struct culprit c) { return c.invariant >= ASKS && c.invariant < FAILS; }
static inline bool is_error(struct culprit c) { return c.invariant >= FAILS && c.invariant < REACHED; }
static inline bool is_reached(struct culprit c) { return c.invariant >= REACHED; }

/* A search looks for a rule_set, as in judgement.h. One more bit is for the harmless findings of `only_if_harm`. */
#define EXCUSED_WANTED (UINT64_C(1) << 61)
#define WHOLE_WORK_WANTED (UINT64_C(1) << INV_WHOLE_WORK)

static inline uint64_t culprit_bit(struct culprit c)
{
    if (is_question(c))
        return RULE_BIT(c.invariant - ASKS);
    return c.invariant < RULES  ? UINT64_C(1) << c.invariant
           : is_error(c)        ? ERRORS_WANTED
           : is_excused_rule(c) ? EXCUSED_WANTED
                                : ALWAYS_WANTED;
}

/* The first of these that a run has broken so far. An excusable rule counts only once the run is over. False: none. */
bool run_culprit(const struct space *sp, const struct run *r, bool over, uint64_t wanted, struct culprit *out);
void space_note_seen(struct space *sp, const struct judgement *j);

/* Whether the rule asks that something gets done in time. */
bool is_deadline(const struct model_plan *p, uint32_t rule);

/* --- playing ---------------------------------------------------------------------------------------- */

/* Called at each point, after what the schedule does there: says which fault strikes besides, or NO_STRIKE. s is the
 * run as it stands, to be asked; `at` counts the points of it so far, from 0. */
#define NO_STRIKE ((struct strike){NONE32, 0})
typedef struct strike (*draw_fn)(void *context, const struct sim *s, const struct choice_point *p, uint32_t at);

/* One point that a run passed. */
struct passed {
    struct choice_point p;
    uint32_t event; /* how many events had run before the one in which it stands */
    ns at;
};

/* How far a run was when it first came to an abstract state. */
struct slot_time {
    uint32_t event, passed, made; /* so many events, points and deviations */
};

/* Where a draw function may draw anything, as in struct sieve. A run that says so skips its calm beginning. */
struct draws {
    const uint32_t *from; /* the function may raise it; NULL: at every point */
    uint64_t seed, rate;
    uint32_t *log;
};

#define POINTS_MAX (UINT32_C(1) << 20) /* with note_points, a run that has more points fails */

struct player {
    struct space *sp;
    struct run *run;
    /* what to do: set before play */
    uint64_t wanted;             /* which violations count as found, */
    const struct culprit *known; /* but for these; the caller's */
    uint32_t n_known;
    struct situation_set reach; /* and which situations, of a player that reads them */
    draw_fn draw;               /* NULL: nothing besides the schedule */
    void *draw_context;
    uint64_t phase_seed; /* for the next run alone: it draws clock skew, and if it is odd, phases. 0: neither */
    uint64_t order_seed; /* likewise: it may draw another order of the nodes. 0: it does not */
    struct draws draws;  /* for the next run alone */
    /* the schedule is read from bytes (input.h): its addresses have their low 32 bits alone, and what may not strike at
     * a point, or would be one too many, does not. `made` has whole addresses */
    bool low_addresses;
    bool sampling;             /* see player_set_sampling() */
    bool is_brief;             /* its runs stop at the space's `brief_end`, unless they find something */
    bool note_points;          /* keep points[] */
    bool note_states;          /* mark slots[] */
    enum abstract_level level; /* the same in all runs */
    bool by_guide;             /* the states are those of abstract_guide(), and not of `level` */
    /* what came of it */
    bool found;             /* the first wanted violation, unless it comes as the run fails: no file can show it */
    struct culprit culprit; /* the first of them */
    ns found_at;
    bool is_due_to_order; /* `culprit` was found, and passed over: see passes_over_order in struct space */
    bool recovers;        /* a wanted rule was broken at the end, but not once the run had settled */
    bool fails;           /* the run ended with an error of the scenario, wanted or not */
    struct culprit error;
    bool whole;            /* the run came to its own end, or its horizon */
    uint32_t n_passed;     /* points of the run */
    uint32_t struck;       /* deviations that met their point */
    struct schedule made;  /* what struck: the schedule without what was inert, and what was drawn */
    struct passed *points; /* with note_points: the first n_points */
    uint32_t n_points, points_max;
    uint16_t *slots; /* with note_states: abstract states in the order of their first time, and when */
    uint32_t n_slots;
    struct slot_time *slot_time;
    uint8_t *slot_seen;
    /* Events of all runs so far, and of what their judge has played on. A run counts from where it went on from a copy,
     * or as if it did. */
    uint64_t steps_played;
    uint64_t played_on;         /* the judge's part of them */
    uint64_t steps_with_deaths; /* those of the runs in which a node in C died */

    /* with from_event > 0: plays as if on from a copy that was kept then. Before, nothing is drawn and no state noted;
     * from then on the schedule does nothing */
    uint32_t from_event;
    uint16_t calm_slot[CALM_EVENTS]; /* by event of the calm run: 1 + its slot; 0: not known yet */
    uint32_t calm_slots;             /* the first so many events have theirs */
    ns exchange;                     /* see space_exchange() */
    struct calm *calm;               /* NULL: not made yet */
    struct settler *settler;         /* likewise */

    /* within one run */
    bool reaching;          /* it looks for situations */
    uint64_t late_messages; /* the seed that chooses them: see order.h. 0: it has none */
    bool only_ties;         /* the next run draws nothing but those */
    bool confirming;        /* it plays a run with lags again: see confirm() */
    bool fails_by_lag;      /* some run failed only because a clock or a deadline noticed a lag */
    const struct schedule *schedule;
    struct sieve sieve;
    uint32_t stale; /* waits since the last new state: see is_stale() */
    uint64_t stale_sign;
    uint32_t passed_in_time;        /* the points up to the space's last_start; 0: the run has not come that far */
    uint64_t awaited[SCHEDULE_MAX]; /* the addresses of steps that have not struck */
    ns skew_kept_until;             /* the dated jumps have kept to `may skew` up to here; NS_NEVER: one has not */
    bool failed;                    /* no memory */
};

/* NULL: no memory. The space outlives it. wanted: see above. */
struct player *player_new(struct space *sp, uint64_t wanted);
/* The same, which looks for situations and nothing else. */
struct player *player_new_reaching(struct space *sp, const struct situation_set *reach);
void player_free(struct player *p);
/* Samples are many, so each is cut after the space's sample_steps, and its result is judged with EFFORT_SAMPLES. */
void player_set_sampling(struct player *p, bool sampling);

/* Plays it from the start. False: no memory. schedule NULL: the calm run. It may be &p->made. */
bool player_play(struct player *p, const struct schedule *schedule);

/* False: its last run is only counted, because it stopped at an error or a limit, or for the space's `no_signs`. */
bool player_was_judged(const struct player *p);

/* The points of its last run at which a fault could begin. */
static inline uint32_t player_open_points(const struct player *p)
{
    return p->passed_in_time > 0 ? p->passed_in_time : p->n_passed;
}

extern const uint32_t draws_nowhere;          /* for draws.from */
extern const struct player *player_under_way; /* NULL: none is in the middle of a run */

/* Plays the first events of a schedule, and returns a copy of the run there: see run_keep(). `made` and `n_passed` say
 * what happened until then. NULL: the run ends before, or there is no memory. */
void *player_keep(struct player *p, const struct schedule *schedule, uint32_t events, size_t *size);

/* Plays on from a copy: passed points were n_passed, and what struck by then is `prefix`. from_event says when it was
 * kept. */
bool player_play_on(struct player *p, const void *copy, uint32_t n_passed, const struct schedule *prefix);

/* The values that the size of step i may have, or its start. It plays the schedule. False: it has none to sweep, or
 * p->failed. */
bool step_bounds(struct player *p, const struct schedule *s, uint32_t i, bool by_start, ns *least, ns *most);
const struct passed *player_point(const struct player *p, uint64_t address); /* of points[]; NULL: it was not passed */

ns step_time(const struct player *p, struct step step); /* when it struck in the last run, which kept points[] */

/* All that makes the verdict of the case. */
static inline uint64_t player_verdict(const struct space *sp) { return threshold_rules(&sp->c, THRESHOLD_RUN); }

/* --- settle.c: letting a run settle ------------------------------------------------------------------- */

/* Whether its runs may end while there is work left: at `until`, or although a loop could change data. */
static inline bool space_cuts_runs(const struct space *sp) { return sp->c.sim.horizon != NS_NEVER || sp->loops_change; }
static inline ns space_written_end(const struct space *sp)
{
    return sp->c.sim.horizon != NS_NEVER ? sp->c.sim.horizon : sp->calm_end;
}
ns space_longest_fault(const struct space *sp);
/* Finds the lines that the space's run without faults, with these `begins`, breaks only because it goes on past `end`.
 * False: no memory. */
bool space_find_ties(const struct space *sp, ns end, const ns *begins, struct leeway *out);
/* Gives the space a later end and SETTLES_ALL. Rules that are tied to the file's own end keep that. False: no
 * memory. */
bool space_settle_all(struct space *sp);
/* A space has no random lines, so its runs lack the time that those add. This gives it back if an `at end` line needs
 * it. It frees the case. False: no memory. */
bool space_end_as_seeded(struct space *sp, const struct compiled *seeded);

/* Whether the culprit of the player's last run is gone once that run has settled. */
bool player_recovers(struct player *p);
/* How far the runs of a space are played. */
struct space_end {
    struct until until;
    enum settling settling;
    ns recovers_from;
};
struct space_end space_end_of(const struct space *sp);
/* The end that is enough to shrink the finding of the player's last run. */
struct space_end player_needed_end(const struct player *p);
void player_set_end(struct player *p, struct space_end end); /* of its space, too */
uint64_t player_events(const struct player *p);              /* of its runs so far, with settling and reference runs */
void settler_free(struct settler *s);

#endif
