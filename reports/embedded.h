/* SPDX-License-Identifier: MIT
 *
 * embedded.h - the scripts and styles that the build puts into the program.
 */
#ifndef FENCEPOST_REPORTS_EMBEDDED_H
#define FENCEPOST_REPORTS_EMBEDDED_H

#include "scenarios/src/embedded.h"

/* The first script says "use strict" for all, and the last one starts the viewer. */
EMBED_PAGE(embedded_viewer_js, "page/viewer/viewer_time.js", "page/viewer/viewer_scale.js",
           "page/viewer/viewer_lanes.js", "page/viewer/viewer_svg.js", "page/viewer/viewer_layout.js",
           "page/viewer/viewer_ground.js", "page/viewer/viewer_bars.js", "page/viewer/viewer_messages.js",
           "page/viewer/viewer_events.js", "page/viewer/viewer_panel.js", "page/viewer/viewer_text.js",
           "page/viewer/viewer_look.js", "page/viewer/viewer_acts.js", "page/viewer/viewer_projector.js",
           "page/viewer/viewer_figure.js", "page/viewer/viewer.js");
EMBED_PAGE(embedded_viewer_css, "page/viewer/viewer.css");
EMBED_PAGE(embedded_page_css, "page/page.css");
EMBED_PAGE(embedded_check_css, "check/check.css");
EMBED_PAGE(embedded_index_js, "site/index.js");
EMBED_PAGE(embedded_lesson_css, "site/lesson.css");
EMBED_PAGE(embedded_survey_css, "survey/survey.css");
EMBED_PAGE(embedded_gallery_css, "survey/gallery.css");
EMBED_PAGE(embedded_gallery_js, "survey/gallery.js");
EMBED_PAGE(embedded_design_css, "coverage/design.css");
EMBED_PAGE(embedded_coverage_css, "counts/coverage.css");
EMBED_PAGE(embedded_covered_lines_js, "counts/covered_lines.js");

/* Lessons as they were handed out earlier. Solutions to them are still graded, so they never change. Those of language
 * 1 have the names of today's, and the .key files beside them are the released answers, for the tests. */
EMBED_FOLDER(released_lessons, "site/released");
EMBED_FOLDER_OF(hidden_runs, "../scenarios/lessons", "hidden"); /* see site/hidden_run.h */

/* The parts of `fencepost completion` that no command or option changes. */
EMBED_FILE(embedded_completion_bash, "cli/completion.bash");
EMBED_FILE(embedded_completion_zsh, "cli/completion.zsh");
EMBED_FILE(embedded_completion_fish, "cli/completion.fish");

/* The files of `fencepost new c-election`. */
EMBED_FILE(embedded_node_source, "../model/native/examples/election.c");
EMBED_FILE(embedded_node_scenario, "../model/native/examples/election.fence");
EMBED_FILE(embedded_node_makefile, "../model/native/examples/node.mk");

/* Those of `fencepost new c-lock-service`. */
EMBED_FILE(embedded_course_page, "../model/native/course/README.md");
EMBED_FILE(embedded_course_server, "../model/native/course/server.c");
EMBED_FILE(embedded_course_stages, "../model/native/course/stages.fence");
EMBED_FILE(embedded_course_grader, "../model/native/course/grade.sh");
EMBED_FILE(embedded_course_makefile, "../model/native/course/course.mk");

/* The files of `fencepost editors`, with gaps for the words. */
EMBED_FILE(embedded_vim_compiler, "cli/editors/vim_compiler.vim");
EMBED_FILE(embedded_vim_ftdetect, "cli/editors/vim_ftdetect.vim");
EMBED_FILE(embedded_vim_ftplugin, "cli/editors/vim_ftplugin.vim");
EMBED_FILE(embedded_vim_syntax, "cli/editors/vim_syntax.vim");
EMBED_FILE(embedded_vscode_grammar, "cli/editors/vscode_grammar.json");
EMBED_FILE(embedded_vscode_language, "cli/editors/vscode_language.json");
EMBED_FILE(embedded_vscode_package, "cli/editors/vscode_package.json");

#endif
