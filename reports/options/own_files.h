/* SPDX-License-Identifier: MIT
 *
 * own_files.h - tells the files that Fencepost wrote from those of the user, which `-o` never replaces.
 *
 * A file may be replaced only if it is empty, or is known to be ours:
 *
 *     a finding   has the comments of a search and one case, and is a scenario from its first line to its last
 *     a shard     has a checksum of its text
 *     a page      or another file of an output folder, has words that go with its name
 *
 * A fuzzer input has no mark, so it is kept like any other file. A command asks before its search, so that no time is
 * wasted, and again before it writes. Both functions complain, and return an exit status.
 */
#ifndef FENCEPOST_REPORTS_OWN_FILES_H
#define FENCEPOST_REPORTS_OWN_FILES_H

/* For `-o FILE`, which may be a device, a pipe, or a link to a file. */
int own_files_check_result(const char *path);
/* For a file in the folder of `-o DIR`. The folder may be NULL, if there is no such option. */
int own_files_check_page(const char *folder, const char *name);
/* Whether the folder has a file of this name that lacks these words. */
bool own_files_lacks_mark(const char *folder, const char *name, const char *mark);

#endif
