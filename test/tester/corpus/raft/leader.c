#include "leader.h"

#include <stdio.h>
#include <sys/param.h>

#include "election.h"
#include "follower.h"
#include "http.h"
#include "log.h"
#include "options.h"
#include "store.h"
#include "system.h"

enum { HEARTBEAT_MS = 50, MAX_ENTRIES_PER_APPEND = 4 };

/** The progress of each host in the term `led_term`. The leader's own match is what it has synced. */
static long next[MAX_HOSTS + 1], match[MAX_HOSTS + 1], confirmed_round[MAX_HOSTS + 1];
static long led_term, last_round, next_round_time;

static void replicate_to(int peer);

static bool has_majority_reached(const long *progress, long goal) {
  int count = 0;
  for (int host = 1; host <= options.host_count; host++) count += progress[host] >= goal;
  return count > options.host_count / 2;
}

static void advance_commit(void) {
  long index = last_index();
  while (index > commit_index() && !has_majority_reached(match, index)) index--;
  if (term_at(index) == current_term() || has_bug("old-term-committed")) commit_up_to(index);
}

static void record_progress(Call call, const char *body) {
  long term, result;
  if (sscanf(body, "%ld %ld", &term, &result) != 2) return;
  observe_term(term);
  if (!is_leader() || call.term != current_term()) return;
  int peer = call.peer;
  long old_next = next[peer];
  confirmed_round[peer] = MAX(confirmed_round[peer], call.round);
  if (result == ACCEPTED) {
    match[peer] = MAX(match[peer], call.last_index);
    next[peer] = MAX(old_next, call.last_index + 1);
    advance_commit();
  } else {
    next[peer] = MIN(old_next, result);
  }
  if (next[peer] != old_next && next[peer] <= last_index()) replicate_to(peer);
}

static void replicate_to(int peer) {
  Call call = {.peer = peer, .term = current_term(), .round = last_round, .on_reply = record_progress};
  long previous = next[peer] - 1;
  Text body = {0};
  append_text(&body, "%ld %d\n", current_term(), options.self);
  if (previous < base_index()) {
    call.last_index = base_index();
    append_text(&body, "%s", latest_snapshot());
    call_peer(call, "/raft/snapshot", body.bytes);
  } else {
    call.last_index = MIN(last_index(), previous + MAX_ENTRIES_PER_APPEND);
    append_text(&body, "%ld %ld %ld\n", previous, term_at(previous), commit_index());
    for (long index = previous + 1; index <= call.last_index; index++)
      append_text(&body, "%ld %s %s\n", term_at(index), entry_at(index)->key, entry_at(index)->value);
    call_peer(call, "/raft/append", body.bytes);
  }
  clear_text(&body);
}

static void begin_term(void) {
  led_term = current_term();
  for (int host = 1; host <= options.host_count; host++) {
    next[host] = last_index();
    match[host] = 0;
  }
  request_round();
}

long run_leader(void) {
  if (led_term != current_term()) begin_term();
  if (now_ms() < next_round_time) return next_round_time;
  sync_log();
  match[options.self] = last_index();
  confirmed_round[options.self] = ++last_round;
  for (int peer = 1; peer <= options.host_count; peer++)
    if (peer != options.self) replicate_to(peer);
  next_round_time = now_ms() + HEARTBEAT_MS;
  return next_round_time;
}

long request_round(void) {
  next_round_time = 0;
  return last_round + 1;
}

bool is_round_confirmed(long round) { return has_majority_reached(confirmed_round, round); }
