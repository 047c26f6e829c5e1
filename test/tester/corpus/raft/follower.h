/** Receives AppendEntries and InstallSnapshot, as in figures 2 and 13 of the Raft paper. */
#pragma once

/** The result of a request is this, or else the index from which the leader should try again. */
enum { ACCEPTED = 0 };

void handle_append(int fd, const char *body);
void handle_snapshot(int fd, const char *body);
