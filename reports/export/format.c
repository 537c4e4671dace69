/* SPDX-License-Identifier: MIT
 *
 * format.c - see format.h.
 */
#include "reports/export/format.h"

const struct format_word format_table[FORMATS] = {
    [FORMAT_TEXT] = {"text", "plain text (the default)", FORMAT_OF_RUN | FORMAT_OF_TRACE | FORMAT_OF_CHECK, NULL},
    [FORMAT_JSON] = {"json", "one JSON object per file, or per event of a trace",
                     FORMAT_OF_RUN | FORMAT_OF_TRACE | FORMAT_OF_CHECK, export_json},
    [FORMAT_FENCE] = {"fence", "the scenario file itself, in standard layout", FORMAT_OF_RUN, NULL},
    [FORMAT_TAP] = {"tap", "TAP 13 with one test per case, for prove and similar tools", FORMAT_OF_RUN, NULL},
    [FORMAT_JUNIT] = {"junit", "JUnit XML with one test per case or cell, for CI servers",
                      FORMAT_OF_RUN | FORMAT_OF_CHECK, NULL},
    [FORMAT_MARKDOWN] = {"markdown", "the answer and its table in Markdown, for a review", FORMAT_OF_CHECK, NULL},
#define X(id, name, sentence) [id] = {#name, sentence, FORMAT_OF_TRACE, export_##name},
    EXPORT_TABLE(X)
#undef X
};
