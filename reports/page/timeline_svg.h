/* SPDX-License-Identifier: MIT
 *
 * timeline_svg.h - a run as one SVG picture, for a README, a slide or the front page.
 *
 * The picture has no script and brings its own background, light or dark. It shows less than the viewer: one row of
 * bars for each process, the faults, the most serious failure with the messages that lead to it, and every refused
 * write. A run that is still too long is cut to the parts around those. Its labels are 15 pixels high.
 */
#ifndef FENCEPOST_REPORTS_TIMELINE_SVG_H
#define FENCEPOST_REPORTS_TIMELINE_SVG_H

#include "reports/text/text.h"
#include "scenarios/src/runner/run.h"

enum { SVG_WIDE = 960, SVG_NARROW = 360 };
enum { SVG_SMALL_BELOW = 300 }; /* a narrower picture is for a card. Its sides are as 11 to 6, and it has few words */

extern const char timeline_styles[]; /* a <style> element */

void timeline_svg(struct text *t, const struct run *r, int width);
/* The same, but if one of these rules is violated, the picture marks that and not the gravest violation. */
void timeline_svg_of_rule(struct text *t, const struct run *r, rule_set shown, int width);
/* One sentence as HTML: what failed, or else the verdict. */
void timeline_caption(struct text *t, const struct run *r);

#endif
