/* SPDX-License-Identifier: MIT
 *
 * feed.c - see feed.h.
 *
 *  1. What counts is the run of the bytes, played from them. A child's run, which is played from its parent's whole
 *     addresses and drawn on the way, is taken for it only where the two cannot differ: each of its addresses is the
 *     only one of the run with that low half, and where two faults strike at one point, where those that are drawn come
 *     last and those of bytes come in the order of the menu, the drawn one is the last in both.
 *  2. The places of memory for parents are found by hash, and the bytes are compared: a wrong one is never taken.
 */
#include "fuzz/libfuzzer/feed.h"

#include <stdlib.h>
#include <string.h>

#include "fuzz/schedules/initial_faults.h"
#include "fuzz/schedules/mix.h"
#include "fuzz/schedules/mutate.h"
#include "fuzz/schedules/unseat.h"

#define PARENTS 1024    /* remembered; a power of two */
#define UNSEAT_ONE_IN 3 /* of the mutations, as in the portfolio of `fuzz` */
#define CROSS_ONE_IN 4  /* libFuzzer crosses as often as it mutates: most of those are declined */

struct parent {
    uint32_t n; /* bytes; NONE32: nothing stands here */
    uint32_t n_passed;
    struct schedule made;
    uint8_t data[INPUT_MAX];
};

struct feed {
    struct space *sp;
    bool remember;
    struct player *player; /* of the last input, or of the last child */
    struct player *parents_player;
    bool last_good; /* the player's run is that of these bytes */
    size_t last_n;
    uint8_t last[INPUT_MAX];
    struct parent *parents; /* PARENTS */
    struct mixer mixer;
    struct mutation mutation; /* of a child with a narrow mix, only its base */
    uint32_t *passed;         /* SIEVE_LOG; low halves of the addresses that the child's run passes */
    uint64_t played, spared;
};

/* --- life ------------------------------------------------------------------------------------ */

struct feed *feed_new(struct space *sp, bool remember)
{
    struct feed *f = calloc(1, sizeof *f);
    if (f == NULL)
        return NULL;
    f->sp = sp;
    f->remember = remember;
    f->player = player_new(sp, player_verdict(sp));
    f->parents_player = player_new(sp, 0);
    f->parents = calloc(PARENTS, sizeof *f->parents);
    f->passed = calloc(SIEVE_LOG, sizeof *f->passed);
    if (f->player == NULL || f->parents_player == NULL || f->parents == NULL || f->passed == NULL ||
        !mixer_open(&f->mixer, f->parents_player)) {
        feed_free(f);
        return NULL;
    }
    for (uint32_t i = 0; i < PARENTS; i++)
        f->parents[i].n = NONE32;
    f->player->note_states = f->player->by_guide = true;
    f->parents_player->low_addresses = true;
    return f;
}

void feed_free(struct feed *f)
{
    if (f == NULL)
        return;
    player_free(f->player);
    player_free(f->parents_player);
    free(f->parents);
    free(f->passed);
    free(f);
}

struct player *feed_player(struct feed *f) { return f->player; }

uint64_t feed_played(const struct feed *f) { return f->played; }

uint64_t feed_spared(const struct feed *f) { return f->spared; }

/* --- playing bytes --------------------------------------------------------------------------------- */

static bool is_last(const struct feed *f, const uint8_t *data, size_t n)
{
    return f->remember && f->last_good && n == f->last_n && (n == 0 || memcmp(data, f->last, n) == 0);
}

static void set_last(struct feed *f, const uint8_t *data, size_t n, bool good)
{
    ASSERT(n <= INPUT_MAX);
    f->last_good = good;
    f->last_n = n;
    if (n > 0)
        memcpy(f->last, data, n);
}

static bool play(struct feed *f, struct player *p, const struct schedule *s)
{
    f->played++;
    return player_play(p, s);
}

enum fed feed_input(struct feed *f, const uint8_t *data, size_t n)
{
    struct schedule s;
    const bool has_record = n >= INPUT_RECORD; /* without a corpus, libFuzzer starts from one byte, and must keep it */
    if (n > INPUT_MAX || !input_read(f->sp, data, n, &s) || (s.n == 0 && has_record))
        return FED_IDLE;
    if (is_last(f, data, n)) {
        f->spared++;
    } else {
        f->player->low_addresses = true;
        bool played = play(f, f->player, &s);
        set_last(f, data, n, played);
        if (!played)
            return FED_BROKEN;
    }
    return f->player->made.n == 0 && has_record ? FED_IDLE : FED_RUN;
}

/* --- parents ------------------------------------------------------------------------------------------ */

static bool parent_is(const struct parent *p, const uint8_t *data, size_t n)
{
    return p->n == n && (n == 0 || memcmp(p->data, data, n) == 0);
}

/* What the bytes do, and how many points their run passes. NULL: they are none, or no memory. */
static const struct parent *find_parent(struct feed *f, const uint8_t *data, size_t n)
{
    struct schedule s;
    if (n > INPUT_MAX || !input_read(f->sp, data, n, &s))
        return NULL;
    struct parent *p = &f->parents[sample_hash(hash_bytes(data, n), 1) & (PARENTS - 1)];
    if (f->remember && parent_is(p, data, n))
        return p;
    const struct player *player = is_last(f, data, n) ? f->player : f->parents_player;
    p->n = NONE32;
    if (player == f->parents_player && !play(f, f->parents_player, &s))
        return NULL;
    p->n = (uint32_t)n;
    p->n_passed = player->n_passed;
    p->made = player->made;
    if (n > 0)
        memcpy(p->data, data, n);
    return p;
}

/* --- children ------------------------------------------------------------------------------------------- */

/* How many points of the child's run share the low half of their address with one of its faults. */
static uint32_t count_alike(const struct feed *f)
{
    const struct schedule *made = &f->player->made;
    struct sieve struck = {0};
    uint32_t n = 0;
    for (uint32_t k = 0; k < made->n; k++)
        sieve_name(&struck, made->row[k].address);
    for (uint32_t i = 0; i < f->player->n_passed; i++)
        for (uint32_t k = 0; sieve_names(&struck, f->passed[i]) && k < made->n; k++)
            n += f->passed[i] == (uint32_t)made->row[k].address;
    return n;
}

/* Drawn, and so struck behind one of the base that comes after it in the menu. */
static bool struck_early(const struct feed *f, uint32_t i)
{
    const struct step *row = f->player->made.row;
    return i + 1 < f->player->made.n && row[i].address == row[i + 1].address &&
           !schedule_has(&f->mutation.base, row[i].address, row[i].fault);
}

/* Rule 1. */
static bool same_from_bytes(const struct feed *f)
{
    const struct schedule *made = &f->player->made;
    if (f->player->n_passed > SIEVE_LOG || made->n > f->sp->at_most || count_alike(f) != made->n)
        return false;
    for (uint32_t i = 0; i < made->n; i++)
        if (struck_early(f, i))
            return false;
    return true;
}

static void begin_child(struct feed *f, uint32_t seed)
{
    f->player->phase_seed = sample_hash(seed, 33);
    f->player->order_seed = sample_hash(seed, 37);
    f->player->low_addresses = false;
    f->player->draws.log = f->passed;
    f->played++;
    f->last_good = false;
}

/* Writes down what struck in the child that was just played. */
static size_t write_child(struct feed *f, uint8_t *out, size_t max)
{
    if (f->player->made.n == 0)
        return 0;
    size_t n = input_write(f->sp, &f->player->made, out, max);
    struct schedule written;
    bool whole = input_read(f->sp, out, n, &written) && written.n == f->player->made.n;
    set_last(f, out, n, whole && same_from_bytes(f));
    return n;
}

static size_t play_mutation(struct feed *f, uint32_t seed, uint8_t *out, size_t max)
{
    begin_child(f, seed);
    return mutate_play(f->player, &f->mutation) ? write_child(f, out, max) : 0;
}

/* An input has no room to name its mix, so each mutation draws one. */
size_t feed_mutate(struct feed *f, uint8_t *data, size_t n, size_t max, uint32_t seed)
{
    const struct parent *p = find_parent(f, data, n);
    if (p == NULL)
        return 0;
    if (edges_draw_short(&f->mixer, sample_hash(seed, 36), &f->mutation.base)) {
        begin_child(f, seed);
        return player_play(f->player, &f->mutation.base) ? write_child(f, data, max) : 0;
    }
    const uint32_t number = mix_draw_number(&f->mixer, sample_hash(seed, 32));
    const bool unseats = can_unseat(&f->sp->c.model) && sample_below(sample_hash(seed, 34), UNSEAT_ONE_IN) == 0;
    if (number != WIDE_MIX || unseats) {
        const struct mix mix = unseats ? mix_that_unseats(&f->mixer, sample_hash(seed, 35)) : mix_of(&f->mixer, number);
        const struct schedule *kept = unseats ? NULL : &p->made; /* they would use up the time that elections need */
        begin_child(f, seed);
        if (!mix_play(f->player, &mix, kept, seed, &f->mutation.base) || schedule_equal(&f->player->made, &p->made))
            return 0;
        return write_child(f, data, max);
    }
    mutate(f->sp, &p->made, p->n_passed, NULL, seed, &f->mutation);
    f->mutation.kinds = mixer_useful(&f->mixer, f->mutation.kinds);
    if (f->mutation.n == 0 && schedule_equal(&f->mutation.base, &p->made))
        return 0;
    return play_mutation(f, seed, data, max);
}

/* Some of the other's deviations beside those of the first, where there is room; without any of the first's half of the
 * time. */
static void cross(const struct space *sp, const struct schedule *a, const struct schedule *b, uint64_t h,
                  struct mutation *m)
{
    m->sp = sp;
    m->n = 0;
    m->base.n = 0;
    for (uint32_t i = 0; i < a->n; i++)
        if (h & 1 || sample_hash(h, i) & 1)
            (void)schedule_put(&m->base, a->row[i]);
    for (uint32_t i = 0; i < b->n && schedule_faults(sp, &m->base) < sp->at_most; i++)
        if (sample_hash(h, SCHEDULE_MAX + i) & 1 &&
            !schedule_delays_again(sp, &m->base, b->row[i].address, b->row[i].fault))
            (void)schedule_put(&m->base, b->row[i]);
}

size_t feed_cross(struct feed *f, const uint8_t *a, size_t a_n, const uint8_t *b, size_t b_n, uint8_t *out, size_t max,
                  uint32_t seed)
{
    uint64_t h = sample_hash(seed, 31);
    if (sample_below(h, CROSS_ONE_IN) != 0)
        return 0;
    const struct parent *p = find_parent(f, a, a_n);
    if (p == NULL)
        return 0;
    struct schedule first = p->made; /* the other may need its place */
    p = find_parent(f, b, b_n);
    if (p == NULL)
        return 0;
    cross(f->sp, &first, &p->made, sample_hash(h, 1), &f->mutation);
    if (schedule_equal(&f->mutation.base, &first) || schedule_equal(&f->mutation.base, &p->made))
        return 0;
    return play_mutation(f, seed, out, max);
}
