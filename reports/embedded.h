/* SPDX-License-Identifier: MIT
 *
 * embedded.h - the scripts and styles that the build puts into the program.
 */
#ifndef FENCEPOST_REPORTS_EMBEDDED_H
#define FENCEPOST_REPORTS_EMBEDDED_H

#include "scenarios/embedded.h"

/* The first script says "use strict" for all, and the last one starts the viewer. */
EMBED_PAGE(embedded_viewer_js, "viewer_time.js", "viewer_scale.js", "viewer_lanes.js", "viewer_svg.js",
           "viewer_layout.js", "viewer_ground.js", "viewer_bars.js", "viewer_messages.js", "viewer_events.js",
           "viewer_panel.js", "viewer_text.js", "viewer_look.js", "viewer_acts.js", "viewer_projector.js",
           "viewer_figure.js", "viewer.js");
EMBED_PAGE(embedded_viewer_css, "viewer.css");
EMBED_PAGE(embedded_page_css, "page.css");
EMBED_PAGE(embedded_index_js, "index.js");
EMBED_PAGE(embedded_lesson_css, "lesson.css");
EMBED_PAGE(embedded_coverage_css, "coverage.css");
EMBED_PAGE(embedded_covered_lines_js, "covered_lines.js");

/* The parts of `fencepost completion` that no command or option changes. */
EMBED_FILE(embedded_completion_bash, "completion.bash");
EMBED_FILE(embedded_completion_zsh, "completion.zsh");
EMBED_FILE(embedded_completion_fish, "completion.fish");

#endif
