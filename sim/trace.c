/* SPDX-License-Identifier: MIT
 *
 * trace.c - records, and the trace digest d1.
 *
 * A record goes to the kept trace, into the digest, to the model's invariants, to the triggers
 * and to the decision points, in this order.
 *
 *  1. The digest covers, of every record that is not a note: the hash of the names of verb, actor
 *     and object, true time, which start, and of each field that the verb has the hash of its
 *     tag's name and its value; for a text or name the hash of it. Never an id, an enum's value,
 *     a cause or a line: so it outlives a reordering of any table.
 *  2. The words of one record are spread and summed by odd factors, which the processor does side
 *     by side; one dependent step folds the sum in. So the digest costs next to nothing.
 *  3. Without SIM_NOTES a note has no index: causes pass over it. Causes are in no digest, so
 *     options change no digest. A note that nobody keeps and nobody hears is not made at all. An aside is kept only
 *     with SIM_ASIDES.
 */
#include "sim/trace.h"

#include <string.h>

#include "sim/choice.h"
#include "sim/fault.h"

static uint32_t uses_of(const struct sim *s, uint16_t verb)
{
    uint8_t flags = s->plan->verbs[verb].flags;
    bool note = flags & VERB_NOTE;
    uint32_t uses = note ? USE_NOTE : 0;
    if (flags & VERB_ASIDE && !(s->options & SIM_ASIDES))
        return USE_NOTE;
    if (!note || s->options & SIM_NOTES)
        uses |= USE_LISTED | (s->options & SIM_KEEP_TRACE ? USE_KEPT : 0);
    if (!note && s->options & SIM_DIGEST)
        uses |= USE_FOLDED | (flags >= VERB_TAIL ? USE_TAIL : 0);
    if (!note && flags & VERB_AFTER)
        uses |= USE_POINT;
    return uses;
}

static void set_uses(struct sim *s, uint32_t verb, uint32_t uses)
{
    s->verbs[verb].uses = (uint16_t)uses;
    s->head.drafts[verb] = uses == USE_NOTE ? NULL : uses & USE_LISTED && !(uses & USE_KEPT) ? s->trace : &s->unlisted;
}

void trace_prepare(struct sim *s)
{
    static const char *const tag_name[TAGS] = {"none", "int", "ns", "text", "name", "bool"};
    static const uint64_t factor[RECORD_FIELDS] = {
        UINT64_C(0x9FB21C651E98DF25), UINT64_C(0xC2B2AE3D27D4EB4F), UINT64_C(0x165667B19E3779F9),
        UINT64_C(0xD6E8FEB86659FD93), UINT64_C(0xA0761D6478BD642F), UINT64_C(0xE7037ED1A0B428DB),
        UINT64_C(0x8CB92BA72F3D8DD7), UINT64_C(0x9E6C63D0876A9A47),
    };
    for (int field = 0; field < RECORD_FIELDS; field++)
        for (int tag = 0; tag < TAGS; tag++)
            s->tag_word[field][tag] = hash_spread(hash_text(tag_name[tag]), factor[field]);
    for (uint32_t v = 0; v < s->plan->n_verbs; v++) {
        uint64_t hash = hash_text(s->plan->verbs[v].name);
        s->verbs[v].hash = hash;
        s->verbs[v].word = hash_spread(hash, UINT64_C(0xBF58476D1CE4E5B9));
        set_uses(s, v, uses_of(s, (uint16_t)v));
        s->verbs[v].most = s->plan->verbs[v].fields;
        uint32_t covered = s->plan->verbs[v].fields - (s->plan->verbs[v].flags & VERB_EXTRA ? 1u : 0u);
        s->verbs[v].fixed = (uint16_t)(covered - s->plan->verbs[v].flags / VERB_TAIL);
        for (uint32_t i = s->verbs[v].fixed; i < covered; i++)
            s->verbs[v].tail[i] = UINT8_MAX;
    }
    for (uint32_t name = 0; name < s->plan->names->n; name++) {
        s->actor_word[name + 1] = hash_spread(s->name_hash[name], UINT64_C(0x85EBCA77C2B2AE63));
        s->object_word[name + 1] = hash_spread(s->name_hash[name], UINT64_C(0xFF51AFD7ED558CCD));
    }
}

void trace_ask_model(struct sim *s)
{
    for (uint16_t v = 0; v < s->plan->n_verbs && s->model->recorded != NULL; v++) {
        bool left_out = s->plan->verbs[v].flags & VERB_ASIDE && !(s->options & SIM_ASIDES);
        if (s->model->hears != NULL ? s->model->hears(s, v) : !left_out)
            set_uses(s, v, s->verbs[v].uses | USE_HEARD);
    }
}

static ALWAYS_INLINE uint64_t field_word(const struct sim *s, const struct record *r, uint32_t i)
{
    static const uint64_t factor[RECORD_FIELDS] = {
        UINT64_C(0x8EBC6AF09C88C6E3), UINT64_C(0x589965CC75374CC3), UINT64_C(0x1D8E4E27C47D124F),
        UINT64_C(0xEB44ACCAB455D165), UINT64_C(0x27D4EB2F165667C5), UINT64_C(0x94D049BB133111EB),
        UINT64_C(0xAEF17502108EF2D9), UINT64_C(0xD1B54A32D192ED03),
    };
    size_t tag = r->tag[i];
    uint64_t value = (uint64_t)r->field[i];
    if (RARELY(tag == TAG_TEXT || tag == TAG_NAME))
        value = name_hash(s, (name_id)value);
    return s->tag_word[i][tag] + hash_spread(value, factor[i]);
}

static inline bool has_tail(const struct verb_row *v, const struct record *r)
{
    uint64_t tags, tail;
    memcpy(&tags, r->tag, sizeof tags);
    memcpy(&tail, v->tail, sizeof tail);
    return (tags & tail) != 0;
}

static ALWAYS_INLINE uint64_t fold(const struct sim *s, const struct verb_row *v, const uint64_t *digest,
                                   const struct record *r, bool tail)
{
    uint64_t sum = v->word + s->actor_word[(name_id)(r->actor + 1)] + s->object_word[(name_id)(r->object + 1)] +
                   hash_spread((uint64_t)r->at, UINT64_C(0xC4CEB9FE1A85EC53)) +
                   hash_spread(r->start, UINT64_C(0x2545F4914F6CDD1D));
    UNROLLED
    for (uint32_t i = 0; i < RECORD_FIELDS; i++) {
        if (i == v->fixed)
            break;
        sum += field_word(s, r, i);
    }
    for (uint32_t i = v->fixed; tail && i < RECORD_FIELDS; i++)
        sum += r->tag[i] & v->tail[i] ? field_word(s, r, i) : 0;
    return hash_step(*digest, sum);
}

uint64_t trace_fold(const struct sim *s, uint64_t digest, const struct record *r)
{
    return fold(s, &s->verbs[r->verb], &digest, r, true);
}

static inline bool is_awaited(const struct verb_row *v, const struct record *r)
{
    return v->awaited >> (r->actor & 63) & 1;
}

/* Shows a record to the invariants and to whoever waits for it. Returns it as a cause. */
APART static uint32_t show(struct sim *s, const struct record *r, const struct verb_row *v, uint32_t index)
{
    if (v->uses & USE_HEARD)
        s->model->recorded(s, r, index);
    if (is_awaited(v, r))
        trigger_after(s, r, s->cause);
    if (s->points && v->uses & USE_POINT && r->actor != s->plan->net_name &&
        !choice_sifts(s, CHOICE_AFTER, r->verb, r->actor, r->object))
        choice_after(s, r->actor, r->verb, r->object, s->cause);
    return s->cause;
}

/* plain: it is no note, and has no tail. */
static ALWAYS_INLINE uint32_t emit(struct sim *s, const struct record *r, const struct verb_row *v, bool plain)
{
    bool note = !plain && v->uses & USE_NOTE, listed = plain || v->uses & USE_LISTED;
    struct world *w = s->world;
    w->records += !note;
    if (listed)
        s->cause = ++w->trace_n;
    if (!RARELY(!(v->uses & USE_FOLDED)))
        w->digest = fold(s, v, &w->digest, r, !plain && has_tail(v, r));
    return RARELY(s->points || v->uses & USE_HEARD || is_awaited(v, r)) ? show(s, r, v, w->trace_n - listed) : s->cause;
}

APART static uint32_t emit_any(struct sim *s, const struct record *r, const struct verb_row *v)
{
    if (v->uses & USE_KEPT) {
        if (s->world->trace_n >= s->trace_max) {
            world_full(s, FULL_RECORDS);
            return 0;
        }
        s->trace[s->world->trace_n] = *r;
    }
    return emit(s, r, v, false);
}

uint32_t sim_emit(struct sim *s, struct record *r, uint16_t process, uint32_t n_fields)
{
    const struct verb_row *v = &s->verbs[r->verb];
    ASSERT(r->verb < s->plan->n_verbs && n_fields <= v->most);
    r->at = s->world->now;
    r->cause = s->cause;
    r->start = RARELY(process == NONE16) ? 0 : s->processes[process].start;
    return RARELY(v->uses & (USE_KEPT | USE_NOTE) || (v->uses & USE_TAIL && has_tail(v, r))) ? emit_any(s, r, v)
                                                                                             : emit(s, r, v, true);
}

bool sim_lists(const struct sim *s, uint16_t verb) { return s->verbs[verb].uses & USE_LISTED; }

uint32_t sim_listed(const struct sim *s) { return s->world->trace_n; }

struct value record_field(const struct sim_plan *plan, const struct record *r, const char *name)
{
    const struct verb *verb = &plan->verbs[r->verb];
    for (unsigned i = 0; i < verb->fields; i++) {
        const char *field = verb->field_name[i];
        if (strcmp(field[0] == '.' ? field + 1 : field, name) == 0)
            return (struct value){r->field[i], r->tag[i]};
    }
    return (struct value){0, TAG_NONE};
}

uint32_t sim_cause(const struct sim *s) { return s->cause; }

void sim_set_cause(struct sim *s, uint32_t cause) { s->cause = cause; }

const struct record *sim_trace(const struct sim *s, uint32_t *n)
{
    uint32_t all = s->world->trace_n;
    *n = s->options & SIM_KEEP_TRACE || all == 0 ? all : 1;
    return s->trace;
}

void sim_trace_back(struct sim *s, const struct record *trace, uint32_t n)
{
    ASSERT(s->options & SIM_KEEP_TRACE || n <= 1);
    ASSERT(n <= s->trace_max);
    memcpy(s->trace, trace, n * sizeof *trace);
}

uint64_t sim_records(const struct sim *s) { return s->world->records; }

uint64_t sim_trace_digest(const struct sim *s) { return s->world->digest; }
