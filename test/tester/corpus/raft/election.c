#include "election.h"

#include <stdio.h>
#include <sys/random.h>

#include "http.h"
#include "log.h"
#include "options.h"
#include "system.h"

enum { MIN_TIMEOUT_MS = 150, MAX_JITTER_MS = 150 };

static int leader;
/** A bit for each host that has voted for this one. Only a candidate has any. */
static unsigned votes;
static long deadline;
/** The random part of a timeout is drawn once the fixed part is over, which saves a system call for each heartbeat. */
static bool needs_jitter;

int current_leader(void) { return leader; }
bool is_leader(void) { return leader == options.self; }

void reset_election_timer(void) {
  needs_jitter = !options.election_timeout;
  deadline = now_ms() + (needs_jitter ? MIN_TIMEOUT_MS : options.election_timeout);
}

void observe_term(long term) {
  if (term <= current_term()) return;
  if (is_leader()) {
    printf("stepping down in term %ld\n", term);
    reset_election_timer();
  }
  set_term(term);
  leader = NOBODY;
  votes = 0;
}

bool accept_leader(int host, long term) {
  observe_term(term);
  if (term < current_term()) return false;
  if (leader != host) printf("following node %d in term %ld\n", host, term);
  leader = host;
  votes = 0;
  reset_election_timer();
  return true;
}

void reply_to_peer(int fd, long result) {
  char body[64];
  snprintf(body, sizeof body, "%ld %ld", current_term(), result);
  sync_log();
  send_response(fd, 200, body);
}

static bool is_up_to_date(long index, long term) {
  if (has_bug("longest-log-wins") || term == term_at(last_index())) return index >= last_index();
  return term > term_at(last_index());
}

void handle_vote(int fd, const char *body) {
  long term = -1, index = 0, index_term = 0;
  int candidate = NOBODY;
  sscanf(body, "%ld %d %ld %ld", &term, &candidate, &index, &index_term);
  observe_term(term);
  bool can_vote = term == current_term() && (voted_for() == NOBODY || voted_for() == candidate);
  bool is_granted = can_vote && is_up_to_date(index, index_term);
  if (is_granted) {
    set_vote(candidate);
    reset_election_timer();
    printf("voting for node %d in term %ld\n", candidate, term);
  }
  reply_to_peer(fd, is_granted);
}

static void count_vote(Call call, const char *body) {
  long term, is_granted;
  if (sscanf(body, "%ld %ld", &term, &is_granted) != 2) return;
  observe_term(term);
  if (!votes || !is_granted) return;
  if (call.term != current_term() && !has_bug("stale-vote-counted")) return;
  votes |= 1u << call.peer;
  if (__builtin_popcount(votes) <= options.host_count / 2) return;
  leader = options.self;
  votes = 0;
  printf("became leader in term %ld\n", current_term());
  append_entry((Entry){current_term(), NO_OP, NO_OP});
}

static void start_election(void) {
  observe_term(current_term() + 1);
  printf("starting an election in term %ld\n", current_term());
  set_vote(options.self);
  votes = 1u << options.self;
  sync_log();
  reset_election_timer();
  char body[96];
  snprintf(body, sizeof body, "%ld %d %ld %ld", current_term(), options.self, last_index(), term_at(last_index()));
  for (int peer = 1; peer <= options.host_count; peer++) {
    Call call = {.peer = peer, .term = current_term(), .on_reply = count_vote};
    if (peer != options.self) call_peer(call, "/raft/vote", body);
  }
}

long run_election_timer(void) {
  long now = now_ms();
  if (now >= deadline && needs_jitter) {
    unsigned random;
    check(getrandom(&random, sizeof random, 0), "getrandom");
    deadline += random % MAX_JITTER_MS;
    needs_jitter = false;
  }
  if (now >= deadline) start_election();
  return deadline;
}
