/* SPDX-License-Identifier: MIT
 *
 * input.c - see input.h.
 */
#include "fuzz/shrink/input.h"

#include <string.h>

enum input_record { RECORD_FROZEN, RECORD_OFFER, RECORD_SIZE, RECORD_START, RECORDS };
enum { KIND_AT = INPUT_RECORD - 1 };

static uint64_t read_number(const uint8_t *data, unsigned bytes)
{
    uint64_t value = 0;
    for (unsigned i = 0; i < bytes; i++)
        value |= (uint64_t)data[i] << 8 * i;
    return value;
}

static size_t write_record(uint8_t *out, enum input_record kind, uint64_t value)
{
    for (unsigned i = 0; i < KIND_AT; i++)
        out[i] = (uint8_t)(value >> 8 * i);
    out[KIND_AT] = (uint8_t)kind;
    return INPUT_RECORD;
}

static bool is_time(const uint8_t *record) { return record[KIND_AT] == RECORD_SIZE || record[KIND_AT] == RECORD_START; }

static bool is_on_menu(const struct space *sp, const uint8_t *record)
{
    return read_number(record + 4, 2) < (record[KIND_AT] == RECORD_OFFER ? sp->n_offers : sp->n_frozen);
}

bool input_read(const struct space *sp, const uint8_t *data, size_t n, struct schedule *out)
{
    const uint8_t *end = n == 0 ? data : data + (n - n % INPUT_RECORD); /* an empty input may be NULL */
    uint32_t deviations = 0;
    out->n = 0;
    for (const uint8_t *record = data; record < end && deviations <= SCHEDULE_MAX; record += INPUT_RECORD) {
        if (is_time(record))
            continue;
        struct step step = {read_number(record, 4), sp->own + (uint32_t)read_number(record + 4, 2), 0, 0};
        for (const uint8_t *more = record + INPUT_RECORD; more < end && is_time(more); more += INPUT_RECORD) {
            uint64_t time = read_number(more, KIND_AT) % (NS_MAX + 1);
            if (more[KIND_AT] == RECORD_SIZE)
                step.size = (ns)time;
            else
                step = (struct step){time, step.fault, STEP_DATED, step.size};
        }
        if (is_on_menu(sp, record))
            (void)schedule_put(out, step_from_stored(sp, step));
        deviations++;
    }
    out->n = deviations > SCHEDULE_MAX ? 0 : out->n;
    return deviations <= SCHEDULE_MAX;
}

size_t input_write(const struct space *sp, const struct schedule *s, uint8_t *out, size_t size)
{
    size_t n = 0;
    for (uint32_t i = 0; i < s->n; i++) {
        const struct step stored = step_to_stored(sp, s->row[i]), *step = &stored;
        uint64_t offer = step->fault - sp->own, address = step_is_dated(step) ? 0 : (uint32_t)step->address;
        size_t records = 1U + (step->size > 0) + step_is_dated(step);
        ASSERT(step->fault >= sp->own);
        if (step->fault >= sp->room || n + records * INPUT_RECORD > size)
            continue;
        n += write_record(out + n, offer < sp->n_frozen ? RECORD_FROZEN : RECORD_OFFER, offer << 32 | address);
        if (step->size > 0)
            n += write_record(out + n, RECORD_SIZE, (uint64_t)step->size);
        if (step_is_dated(step))
            n += write_record(out + n, RECORD_START, step->address);
    }
    return n;
}

const char *input_problem(const struct space *sp, const uint8_t *data, size_t n)
{
    struct schedule schedule;
    if (n % INPUT_RECORD != 0)
        return "the input is cut short: its size must be a multiple of 8 bytes";
    if (!input_read(sp, data, n, &schedule))
        return "more than 64 faults";
    for (const uint8_t *record = data; record < data + n; record += INPUT_RECORD) {
        if (is_time(record) ? record == data || read_number(record, KIND_AT) > NS_MAX
                            : record[KIND_AT] >= RECORDS || record[6] != 0)
            return "a record has no meaning: this is no input of this version";
        if (!is_time(record) && !is_on_menu(sp, record))
            return "the input names a fault that is not possible in this case";
    }
    return NULL;
}
