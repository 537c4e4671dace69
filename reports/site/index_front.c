/* SPDX-License-Identifier: MIT
 *
 * index_front.c - the top of index.html in the site that `fencepost report` writes.
 *
 * It has three parts: the "story", which is the timeline of one featured run; the "ways", which are links for getting
 * started; and a searchable list of lessons and incidents. An incident is a scenario of a real failure, whose `source`
 * line begins with "INC-". A part appears only if the report has content for it.
 *
 * index_story() and index_lesson() collect HTML in the struct index, and index_front() assembles it. The template
 * syntax of SAY() and PHRASE() is in reports/text/template.h.
 */
#include "reports/page/timeline_svg.h"
#include "reports/site/index.h"
#include "reports/site/lesson_report.h"
#include "reports/text/html.h"
#include "reports/text/template.h"

#include <string.h>

enum { WORDS_MAX = 8 };

/* An incident belongs to the first system that has a word in its `source` line. The last one takes the rest. */
static const struct {
    const char *name, *words[WORDS_MAX];
} systems[] = {
    {"Redis locks", {"redis", "Redis", "nexspence"}},
    {"Kubernetes", {"kubernetes", "Kubernetes", "k8s", "openshift"}},
    {"Locks and job tables in SQL", {"ShedLock", "db-scheduler", "good_job", "linkid", "lion-reader", "sidequest"}},
    {"etcd", {"etcd"}},
    {"Bull, Celery, Airflow, Hangfire", {"/bull", "celery", "airflow", "Hangfire"}},
    {"AWS: DynamoDB, SQS, Kinesis", {"AWS", "awslabs", "SQS", "delta-rs"}},
    {"ZooKeeper, Chubby, Hazelcast", {"ZooKeeper", "bookkeeper", "Chubby", "Hazelcast"}},
    {"Consul, Vault, Nomad", {"hashicorp"}},
    {"Distributed databases", {"cockroach", "elasticsearch", "tarantool", "atlasdb", "vespa"}},
    {"Other systems", {NULL}},
};
#define SYSTEMS (sizeof systems / sizeof *systems)

const char *index_incident_of(const struct scenario *s)
{
    const char *source = scenario_source(s);
    if (source == NULL || strncmp(source, "INC-", 4) != 0 || scenario_to_mend(s) >= 0)
        return NULL;
    for (size_t i = 0; i < SYSTEMS; i++)
        for (size_t k = 0; k < WORDS_MAX && systems[i].words[k] != NULL; k++)
            if (strstr(source, systems[i].words[k]) != NULL)
                return systems[i].name;
    return systems[SYSTEMS - 1].name;
}

/* The first run with the highest rank is featured: a failure of redis-lock, else any failure, else any run. */
static uint32_t story_rank(const struct run *r, const char *name)
{
    const char *slash = strrchr(name, '/');
    if (r->verdict != VERDICT_VIOLATES)
        return 1;
    return strcmp(slash == NULL ? name : slash + 1, "redis-lock.html") == 0 ? 3 : 2;
}

void index_story(struct index *x, const struct scenario *s, const struct run *r, const char *name)
{
    struct text *t = &x->story;
    if (story_rank(r, name) <= x->story_rank)
        return;
    x->story_rank = story_rank(r, name);
    text_clear(t);
    text_add(t, "<figure>\n");
    timeline_svg(t, r, SVG_WIDE);
    timeline_svg(t, r, SVG_NARROW);
    SAY(t, "<figcaption><b>{:html}</b><br>", scenario_title(s));
    timeline_caption(t, r);
    SAY(t, " <a href=\"{:link}#case={:link}\">Step through it</a></figcaption>\n</figure>\n", name, r->c->name);
    x->failed = x->failed || t->failed;
}

/* The lesson's topics go into a <template> element, which index.js searches and a browser does not show. */
void index_lesson(struct index *x, const struct lesson_row *lesson)
{
    SAY(&x->lesson_links, "<li data-run=\"{:link}\"><a href=\"{:link}\">{:html}</a><template>{}</template></li>\n",
        lesson->run, lesson->name[LESSON_READ], &lesson->title, &lesson->topics);
    x->lessons++;
    x->failed = x->failed || x->lesson_links.failed;
}

static void put_ways(struct text *t, const struct index *x)
{
    text_add(t, "<nav class=\"ways\">\n<div><b>Try your own lock</b><code>fencepost new redis-lock &gt; my.fence</code>"
                "<code>fencepost check my.fence</code></div>\n");
    if (x->lessons > 0)
        SAY(t,
            "<a href=\"{}\"><b>Start with lesson 1</b>{#lesson|lessons} with worksheets[? and answers]. Predict the "
            "failure, then fix it.</a>\n",
            LESSON_LIST, x->lessons, !x->students);
    if (x->incidents > 0)
        SAY(t,
            "<a href=\"#incidents\"><b>Find your failure</b>{#incident|incidents} from bug reports, post-mortems and "
            "manuals, by system.</a>\n",
            x->incidents);
    text_add(t, "</nav>\n");
}

static void put_system(struct text *t, const struct index *x, const char *system)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < x->n; i++) {
        if (x->row[i].incident_of != system)
            continue;
        if (n++ == 0)
            SAY(t, "<section><h3>{}</h3><ul>\n", system);
        SAY(t, "<li>{}</li>\n", &x->row[i].link);
    }
    text_add(t, n > 0 ? "</ul></section>\n" : "");
}

void index_front(struct text *t, const struct index *x)
{
    text_add(t, "<header>\n<h1>Fencepost</h1>\n<p class=\"tagline\">See how your distributed lock fails, before it "
                "does so in production.</p>\n");
    text_bytes(t, x->story.n > 0 ? x->story.bytes : "", x->story.n);
    if (native_linked == NULL) /* `check` takes no C code */
        put_ways(t, x);
    if (x->also.n > 0)
        SAY(t, "<nav class=\"ways also\" aria-label=\"More pages\">\n{}</nav>\n", &x->also);
    text_add(t, "</header>\n<main>\n");
    if (x->incidents == 0 && x->lessons == 0)
        return;
    SAY(t,
        "<h2 id=\"incidents\">[?What happened to others|Find a lesson]</h2>\n<input id=\"find\" type=\"search\" hidden "
        "aria-label=\"Search the incidents and lessons\" placeholder=\"Search: Redis, clock, Raft ...\">\n"
        "<p id=\"found\" role=\"status\"></p>\n<div class=\"systems\">\n",
        x->incidents > 0);
    for (size_t i = 0; i < SYSTEMS; i++)
        put_system(t, x, systems[i].name);
    SAY(t, "[<section class=\"lessons\"><h3>Lessons</h3><ul>\n{}</ul></section>\n]</div>\n", &x->lesson_links);
}
