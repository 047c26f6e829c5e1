/** A key-value store on Raft, with bugs that can be switched on. README.md describes them. */
#include <stdio.h>
#include <string.h>

#include "clients.h"
#include "election.h"
#include "follower.h"
#include "http.h"
#include "leader.h"
#include "log.h"
#include "options.h"
#include "store.h"

static void route(int fd, const char *method, const char *path, const char *body) {
  if (!strcmp(path, "/raft/vote")) handle_vote(fd, body);
  else if (!strcmp(path, "/raft/append")) handle_append(fd, body);
  else if (!strcmp(path, "/raft/snapshot")) handle_snapshot(fd, body);
  else if (!strcmp(path, "/raft/health")) send_response(fd, current_leader() == NOBODY ? 503 : 200, "");
  else if (!strcmp(method, "GET")) handle_read(fd, path + 1);
  else if (!strcmp(method, "PUT")) handle_write(fd, path + 1, body);
  else send_response(fd, 405, "use GET or PUT");
}

int main(int count, char **words) {
  setlinebuf(stdout);
  parse_options(count, words);
  load_log();
  load_store();
  start_http((HttpHandlers){.on_request = route, .on_close = forget_client});
  printf("node %d started in term %ld at index %ld\n", options.self, current_term(), last_index());
  reset_election_timer();
  for (;;) {
    poll_http(is_leader() ? run_leader() : run_election_timer());
    respond_to_clients();
    take_snapshot_if_due();
  }
}
