/* SPDX-License-Identifier: MIT
 *
 * ops.c - see ops.h.
 */
#include "model/plan/ops.h"

#include <string.h>

#include "model/plan/request.h"
#include "model/plan/words.h"

#define X(op, ...) ROW_OF_##op,
enum { OP_TABLE(X) ROWS };
#undef X

/* The compiler checks the opcodes' numbers: a gap puts an index beyond this array, and a duplicate repeats a `case` in
 * client.c. */
const struct op_row op_table[ROWS] = {
#define X(op, number, action, text, ...) [op] = {.word = (text), .properties = __VA_ARGS__},
    OP_TABLE(X)
#undef X
};
const uint32_t n_ops = ROWS;

uint32_t op_of_word(const char *word)
{
    for (uint32_t op = 0; op < ROWS && word[0] != '\0'; op++)
        if (op_table[op].word[0] == word[0] && strcmp(op_table[op].word, word) == 0)
            return op;
    return NONE32;
}
