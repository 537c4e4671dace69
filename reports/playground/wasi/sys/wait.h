/* SPDX-License-Identifier: MIT
 *
 * wait.h - WASI has no such header. fork() always fails there, so there is no process to wait for.
 */
#ifndef FENCEPOST_PLAYGROUND_WAIT_H
#define FENCEPOST_PLAYGROUND_WAIT_H

#define waitpid(process, status, options) (-1)
#define WIFEXITED(status) ((status) == 0)
#define WEXITSTATUS(status) (status)
#define WIFSIGNALED(status) 0
#define WTERMSIG(status) 0

#endif
