/** Replicates and commits entries. A round is one request to each follower, with or without entries. */
#pragma once
#include <stdbool.h>

/** Sends a round if one is due, and returns the time of the next one. */
long run_leader(void);
/** Makes the next round due at once, and returns its number. */
long request_round(void);
/** Whether a majority has accepted this host as the leader in that round or a later one. */
bool is_round_confirmed(long round);
