/** Terms and votes, as in sections 5.2 and 5.4.1 of the Raft paper. */
#pragma once
#include <stdbool.h>

/** The leader of the current term, or NOBODY if it is unknown. */
int current_leader(void);
bool is_leader(void);
/** Becomes a follower if the term is newer than the current one. */
void observe_term(long term);
/** Follows a host that has sent a request as the leader. Returns false if its term is over. */
bool accept_leader(int host, long term);

void reset_election_timer(void);
/** Starts an election if one is due, and returns the time of the next check. */
long run_election_timer(void);
void handle_vote(int fd, const char *body);
/** Syncs the log, and replies `TERM RESULT`. */
void reply_to_peer(int fd, long result);
