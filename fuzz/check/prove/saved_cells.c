/* SPDX-License-Identifier: MIT
 *
 * saved_cells.c - writes the cells of a design to a file named by its hash, and reads them: see saved_cells.h.
 */
#include "fuzz/check/prove/saved_cells.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/src/files/files.h"
#include "sim/base/shortcut.h"

#define SAVED_BYTES (ROW_OWN_FAULTS * sizeof(struct check_cell)) /* the rows before that one are SINGLE_ROWS */

/* False: this design is not shared. A cell has line numbers, so the name depends on the file too. */
static bool find_path(const struct design *d, char path[PLACE_BYTES])
{
    const bool is_partial = d->quick || d->narrowing != NULL;
    const bool may_be_approximate = is_second_search(d) || d->o->may_reduce;
    if (!shortcut_is_on(SHORTCUT_PROOFS) || d->o->proofs == NULL || d->kin.hash == 0)
        return false;
    if (is_partial || may_be_approximate)
        return false;
    uint64_t hash = hash_step(design_hash(d), JUDGE_VERSION);
    for (const char *c = d->o->file; *c != '\0'; c++)
        hash = hash_step(hash, (unsigned char)*c);
    return snprintf(path, PLACE_BYTES, "%s/%016" PRIx64, d->o->proofs, hash) < PLACE_BYTES;
}

void cells_load(struct design *d)
{
    char path[PLACE_BYTES], *bytes;
    size_t n;
    if (d->o->lines || !find_path(d, path) || file_read(path, &bytes, &n, &(int){0}) != FILE_OK)
        return;
    if (n == SAVED_BYTES) {
        memcpy(d->cell, bytes, n);
        d->known |= SINGLE_ROWS;
    }
    free(bytes);
}

/* Nothing is saved if a cell is undecided, because the second command may have a greater budget. A failed write is no
 * error: that command then searches by itself. */
void cells_save(const struct design *d)
{
    char path[PLACE_BYTES];
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++)
        if (d->cell[row].kind == CELL_UNDECIDED)
            return;
    if (d->o->lines && find_path(d, path))
        (void)file_write(path, (const char *)d->cell, SAVED_BYTES, FILE_DERIVED);
}
