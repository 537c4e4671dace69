/* SPDX-License-Identifier: MIT
 *
 * proofs.c - lets two commands of one script share the cells of a design, so that it is searched only once.
 *
 * `make coverage` shows each lesson and its fix in a coverage report, and then again on the lesson's own page. The
 * first command saves the cells in the folder check_options.proofs, and the second one reads them. The files are plain
 * memory, so the folder must be temporary, and both commands must be the same program.
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "fuzz/check/table_part.h"
#include "scenarios/src/files/files.h"
#include "sim/base/shortcut.h"

#define PROOF_BYTES (ROW_OWN_FAULTS * sizeof(struct check_cell))

/* False: this design is not shared. A cell has line numbers, so the name depends on the file too. */
static bool find_path(const struct design *d, char path[PLACE_BYTES])
{
    if (!shortcut_is_on(SHORTCUT_PROOFS) || d->o->proofs == NULL || d->quick || is_second_search(d) ||
        d->o->may_reduce || d->narrowing != NULL || d->kin.hash == 0)
        return false;
    uint64_t hash = hash_step(design_hash(d), JUDGE_VERSION);
    for (const char *c = d->o->file; *c != '\0'; c++)
        hash = hash_step(hash, (unsigned char)*c);
    return snprintf(path, PLACE_BYTES, "%s/%016" PRIx64, d->o->proofs, hash) < PLACE_BYTES;
}

void proof_load(struct design *d)
{
    char path[PLACE_BYTES], *bytes;
    size_t n;
    if (d->o->lines || !find_path(d, path) || file_read(path, &bytes, &n, &(int){0}) != FILE_OK)
        return;
    if (n == PROOF_BYTES) {
        memcpy(d->cell, bytes, n);
        d->known |= SINGLE_ROWS;
    }
    free(bytes);
}

/* An undecided cell may be decided by a command with a greater budget. If the write fails, it searches too. */
void proof_save(const struct design *d)
{
    char path[PLACE_BYTES];
    for (uint32_t row = 0; row < ROW_OWN_FAULTS; row++)
        if (d->cell[row].kind == CELL_UNDECIDED)
            return;
    if (d->o->lines && find_path(d, path))
        (void)file_write(path, (const char *)d->cell, PROOF_BYTES, FILE_DERIVED);
}
