#include "follower.h"

#include <stdio.h>
#include <sys/param.h>

#include "election.h"
#include "log.h"
#include "options.h"
#include "store.h"

/** Skips all entries of the conflicting term, as the end of section 5.3 suggests. */
static long find_retry_index(long conflict) {
  if (conflict > last_index()) return last_index() + 1;
  long index = conflict;
  while (index > base_index() + 1 && term_at(index - 1) == term_at(conflict)) index--;
  return index;
}

/** Stores the entries that follow an index, and returns the index of the last one. */
static long store_entries(long index, const char *lines) {
  if (has_bug("stale-append-cuts-log")) truncate_after(MAX(index, base_index()));
  Entry entry;
  int size;
  for (; sscanf(lines, "%ld " WORD " " WORD "%n", &entry.term, entry.key, entry.value, &size) == 3; lines += size) {
    index++;
    if (index <= base_index() || term_at(index) == entry.term) continue;
    truncate_after(index - 1);
    append_entry(entry);
  }
  return index;
}

static long receive_entries(const char *body) {
  long term, previous, previous_term, leader_commit;
  int host, size;
  int fields = sscanf(body, "%ld %d %ld %ld %ld%n", &term, &host, &previous, &previous_term, &leader_commit, &size);
  if (fields != 5 || !accept_leader(host, term)) return last_index() + 1;
  // What the snapshot covers is committed, and so matches the log of every leader.
  if (previous > base_index() && term_at(previous) != previous_term) return find_retry_index(previous);
  long matched = store_entries(previous, body + size);
  commit_up_to(MIN(leader_commit, has_bug("commit-beyond-match") ? last_index() : matched));
  return ACCEPTED;
}

static long receive_snapshot(const char *body) {
  long term;
  int host, size;
  if (sscanf(body, "%ld %d %n", &term, &host, &size) != 2 || !accept_leader(host, term)) return last_index() + 1;
  // The saved term must never be older than the term of the saved snapshot.
  sync_log();
  install_snapshot(body + size);
  return ACCEPTED;
}

void handle_append(int fd, const char *body) { reply_to_peer(fd, receive_entries(body)); }
void handle_snapshot(int fd, const char *body) { reply_to_peer(fd, receive_snapshot(body)); }
