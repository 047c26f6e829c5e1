#include "clients.h"

#include <string.h>

#include "election.h"
#include "http.h"
#include "leader.h"
#include "log.h"
#include "options.h"
#include "store.h"

/** A read waits for a round. A write waits for its index, also after the leader has stepped down. */
typedef struct {
  enum { NONE, READ, WRITE } kind;
  long round, index;
  Entry entry;
} Request;

static Request waiting[MAX_CONNECTIONS];

void forget_client(int fd) { waiting[fd].kind = NONE; }

static void respond(int fd, int status, const char *body) {
  forget_client(fd);
  send_response(fd, status, body);
}

static void redirect(int fd, const char *key) {
  forget_client(fd);
  if (current_leader() == NOBODY) send_response(fd, 503, "no leader");
  else send_redirect(fd, current_leader(), key);
}

static bool is_word(const char *text) { return *text && strlen(text) < WORD_SIZE && !strpbrk(text, " \t\n\v\f\r" NO_OP); }

void handle_read(int fd, const char *key) {
  if (!is_word(key)) respond(fd, 400, "invalid key");
  else if (!is_leader()) redirect(fd, key);
  else {
    // Round 0 is always confirmed.
    waiting[fd] = (Request){.kind = READ, .round = has_bug("deposed-leader-reads") ? 0 : request_round()};
    strcpy(waiting[fd].entry.key, key);
  }
}

void handle_write(int fd, const char *key, const char *value) {
  if (!is_word(key) || !is_word(value)) respond(fd, 400, "invalid key or value");
  else if (!is_leader()) redirect(fd, key);
  else {
    waiting[fd] = (Request){.kind = WRITE, .index = last_index() + 1, .entry.term = current_term()};
    strcpy(waiting[fd].entry.key, key);
    strcpy(waiting[fd].entry.value, value);
    append_entry(waiting[fd].entry);
    request_round();
  }
}

/** This is ReadIndex. All committed entries are applied, so the table is never behind the read index. */
static void try_finish_read(int fd, const Request *read) {
  bool knows_all_commits = term_at(commit_index()) == current_term() || has_bug("read-before-first-commit");
  if (!is_leader()) redirect(fd, read->entry.key);
  else if (knows_all_commits && is_round_confirmed(read->round)) {
    const char *value = get_value(read->entry.key);
    respond(fd, value ? 200 : 404, value ? value : "no such key");
  }
}

static void try_finish_write(int fd, const Request *write) {
  if (write->index > commit_index()) return;
  if (write->index <= base_index()) respond(fd, 500, "outcome unknown");
  else if (term_at(write->index) == write->entry.term || has_bug("reply-by-index")) respond(fd, 200, "");
  else respond(fd, 503, "leadership lost");
}

void respond_to_clients(void) {
  for (int fd = 0; fd < MAX_CONNECTIONS; fd++) {
    if (waiting[fd].kind == READ) try_finish_read(fd, &waiting[fd]);
    if (waiting[fd].kind == WRITE) try_finish_write(fd, &waiting[fd]);
  }
}
