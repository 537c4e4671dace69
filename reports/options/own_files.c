/* SPDX-License-Identifier: MIT
 *
 * own_files.c - see own_files.h. What cannot be read counts as the user's.
 */
#include "reports/options/own_files.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "fuzz/saved/shard.h"
#include "reports/options/front.h"
#include "scenarios/src/files/encoding.h"
#include "scenarios/src/real/real.h"

#define MARK_BYTES 80

enum owner { OWNER_FENCEPOST, OWNER_USER, OWNER_UNKNOWN /* memory ran out */ };

static int status_of(enum owner owner, const char *path, const char *other_choice)
{
    if (owner == OWNER_UNKNOWN)
        return front_no_memory();
    if (owner == OWNER_FENCEPOST)
        return STATUS_GOOD;
    front_complain("%s may be yours, and would be lost; move it, or choose another %s for -o", path, other_choice);
    return STATUS_WRONG;
}

static bool ends_with(const char *text, const char *end)
{
    return strlen(text) >= strlen(end) && strcmp(text + strlen(text) - strlen(end), end) == 0;
}

/* --- findings and shards ----------------------------------------------------------------------------------------- */

/* A log or a note may quote a finding, but is no scenario as a whole. */
static enum owner owner_of_finding(const char *path, const char *text, size_t n)
{
    static struct diags diags;
    bool is_whole;
    diags = (struct diags){0};
    if (text_is_real(text, n) != 0) {
        struct real_plan *plan = real_parse(text, n, &diags);
        is_whole = plan != NULL;
        real_plan_free(plan);
    } else {
        struct scenario *s = scenario_parse_loosely(text, n, path, NULL, 0, file_read_used, &diags);
        is_whole = s != NULL;
        scenario_free(s);
    }
    if (diags.no_memory)
        return OWNER_UNKNOWN;
    return is_whole ? OWNER_FENCEPOST : OWNER_USER;
}

static enum owner owner_of_shard(const char *text, size_t n)
{
    struct shards shards = {0};
    const enum shard_result result = shards_read(text, n, &shards, &(uint32_t){0});
    shards_free(&shards);
    if (result == SHARD_NO_MEMORY)
        return OWNER_UNKNOWN;
    return result == SHARD_OK ? OWNER_FENCEPOST : OWNER_USER;
}

static enum owner owner_of_result(const char *path)
{
    char *text;
    size_t n;
    const enum file_problem problem = file_read_text(path, &text, &n, &(int){0});
    if (problem != FILE_OK)
        return problem == FILE_NO_MEMORY ? OWNER_UNKNOWN : OWNER_USER;
    enum owner owner = OWNER_USER;
    switch (text_authorship(text, n)) {
    case WRITTEN_BY_USER: break;
    case WRITTEN_BY_SEARCH: owner = owner_of_finding(path, text, n); break;
    case NO_SCENARIO: owner = owner_of_shard(text, n); break;
    case AUTHOR_UNKNOWN: owner = OWNER_UNKNOWN; break;
    }
    free(text);
    return owner;
}

int own_files_check_result(const char *path)
{
    struct stat st;
    if (lstat(path, &st) != 0)
        return STATUS_GOOD;
    const bool is_broken_link = stat(path, &st) != 0;
    if (!is_broken_link && (!S_ISREG(st.st_mode) || st.st_size == 0))
        return STATUS_GOOD;
    return status_of(is_broken_link ? OWNER_USER : owner_of_result(path), path, "name");
}

/* --- the files of an output folder ------------------------------------------------------------------------------- */

/* A page can be large, so it is read byte by byte. */
static bool has_mark(const char *path, const char *mark)
{
    char last[MARK_BYTES] = {0};
    const size_t n = strlen(mark);
    ASSERT(n > 0 && n <= sizeof last);
    FILE *f = fopen(path, "rb");
    if (f == NULL)
        return false;
    for (int c; memcmp(last, mark, n) != 0 && (c = getc(f)) != EOF;) {
        memmove(last, last + 1, n - 1);
        last[n - 1] = (char)c;
    }
    (void)fclose(f);
    return memcmp(last, mark, n) == 0;
}

static bool is_scenario_file(const char *path)
{
    char *text;
    size_t n;
    if (file_read_text(path, &text, &n, &(int){0}) != FILE_OK)
        return false;
    const enum authorship author = text_authorship(text, n);
    free(text);
    return author == WRITTEN_BY_USER || author == WRITTEN_BY_SEARCH;
}

/* All tools write the same format. Ours is known by the first source file that it names. */
static bool is_our_tracefile(const char *path)
{
    char source[PLACE_BYTES];
    static_assert(sizeof source == 4096, "as in the format below");
    FILE *f = fopen(path, "rb");
    if (f == NULL)
        return false;
    const bool has_source = fscanf(f, "TN:%*[^\n] SF:%4095[^\n]", source) == 1;
    (void)fclose(f);
    return has_source &&
           (ends_with(source, ".fence") || ends_with(source, "/protocol.spec") || is_scenario_file(source));
}

/* Every version has put these words into its files. A user's page may have a title like ours, so pages need two. */
static bool is_our_page(const char *path)
{
    static const struct {
        const char *end, *mark;
    } marks[] = {{".html", " - Fencepost</title>"},
                 {".html", "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; "},
                 {".svg", "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"timeline\" role=\"img\" "},
                 {"viewer.css", "Fencepost's viewer"},
                 {"viewer.js", "Fencepost's viewer"},
                 {".txt", "Without faults, "},
                 {".spec", "# What the safeguards can say"},
                 {".vim", "`fencepost editors`"},
                 {"situations.json", "\"reachable\":"},
                 {"package.json", "\"name\": \"fencepost\""},
                 {"tmLanguage.json", "\"source.fence\""},
                 {"language-configuration.json", "|-(?!>))*"}};
    if (ends_with(path, ".info"))
        return is_our_tracefile(path);
    bool is_known = false, has_all = true;
    for (size_t i = 0; i < sizeof marks / sizeof *marks; i++) {
        if (!ends_with(path, marks[i].end))
            continue;
        is_known = true;
        has_all = has_all && has_mark(path, marks[i].mark);
    }
    ASSERT(is_known);
    return has_all;
}

/* Whether a new file of this name would take the place of something. A folder in the way makes the write fail. */
static bool is_taken(const char *folder, const char *name, char path[PLACE_BYTES], struct stat *st)
{
    if (snprintf(path, PLACE_BYTES, "%s%s%s", folder, folder[0] == '\0' ? "" : "/", name) >= PLACE_BYTES)
        return false;
    return lstat(path, st) == 0 && !S_ISDIR(st->st_mode) && !(S_ISREG(st->st_mode) && st->st_size == 0);
}

int own_files_check_page(const char *folder, const char *name)
{
    char path[PLACE_BYTES];
    struct stat st;
    if (folder == NULL || !is_taken(folder, name, path, &st))
        return STATUS_GOOD;
    return status_of(S_ISREG(st.st_mode) && is_our_page(path) ? OWNER_FENCEPOST : OWNER_USER, path, "folder");
}

bool own_files_lacks_mark(const char *folder, const char *name, const char *mark)
{
    char path[PLACE_BYTES];
    struct stat st;
    return is_taken(folder, name, path, &st) && !(S_ISREG(st.st_mode) && has_mark(path, mark));
}
