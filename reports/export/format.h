/* SPDX-License-Identifier: MIT
 *
 * format.h - the values of --format. The help, the manual page, the completions and `list` all read this table.
 *
 * To add an export, write export_NAME() in export_NAME.c and add its row to EXPORT_TABLE. export.h has the helpers.
 */
#ifndef FENCEPOST_REPORTS_FORMAT_H
#define FENCEPOST_REPORTS_FORMAT_H

#include "reports/text/text.h"

/* X(id, name, what it is for) */
#define EXPORT_TABLE(X)                                                                                     \
    X(FORMAT_JSONL, jsonl,                                                                                  \
      "JSON Lines: a header, every event and note, and a summary (see scenarios/manual/trace.schema.json)") \
    X(FORMAT_SHIVIZ, shiviz, "a log with vector clocks, for ShiViz")                                        \
    X(FORMAT_PERFETTO, perfetto, "trace-event JSON, for ui.perfetto.dev")                                   \
    X(FORMAT_EDN, edn, "a history of operations, for Jepsen and its checkers")                              \
    X(FORMAT_MERMAID, mermaid, "a sequence diagram, for a README or an issue")                              \
    X(FORMAT_DOT, dot, "a graph of events and messages, for Graphviz")                                      \
    X(FORMAT_CSV, csv, "a table with one line per event, for a spreadsheet")

enum format {
    FORMAT_TEXT,
    FORMAT_JSON,
    FORMAT_FENCE,
    FORMAT_TAP,
    FORMAT_JUNIT,
    FORMAT_MARKDOWN,
#define X(id, name, sentence) id,
    EXPORT_TABLE(X)
#undef X
        FORMATS
};

struct exported;
/* Appends a whole run to the text. Sets t->failed if memory runs out. */
typedef void export_writer(struct text *t, const struct exported *x);

export_writer export_json;
#define X(id, name, sentence) export_writer export_##name;
EXPORT_TABLE(X)
#undef X

enum {
    FORMAT_OF_RUN = 1,
    FORMAT_OF_TRACE = 2,
    FORMAT_OF_CHECK = 524288
}; /* fencepost.c uses the same bits for these commands */

struct format_word {
    const char *name;
    const char *sentence;
    uint64_t of;          /* FORMAT_OF_x: which commands have it */
    export_writer *write; /* NULL for plain text, and for formats that `trace` does not have */
};
extern const struct format_word format_table[FORMATS];

#endif
