/* Usage: server MODE. Serves one line `SET key value` or `GET key` for each connection to PORT. */
#include <arpa/inet.h>
#include <err.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine.h"

static int listen_on(int port) {
  const struct sockaddr_in address = {
    .sin_family = AF_INET,
    .sin_port = htons(port),
    .sin_addr.s_addr = htonl(INADDR_LOOPBACK),
  };
  const int server = socket(AF_INET, SOCK_STREAM, 0);
  setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &(int){ 1 }, sizeof(int));
  if (bind(server, (const struct sockaddr *)&address, sizeof address) != 0 || listen(server, 128) != 0)
    err(1, "cannot listen on port %d", port);
  return server;
}

static void execute(const char *line, int client) {
  char key[256], value[4096];
  if (sscanf(line, "SET %255s %4095s", key, value) == 2) {
    put_value(key, value);
    dprintf(client, "OK\n");
  } else if (sscanf(line, "GET %255s", key) == 1) {
    char *found = get_value(key);
    dprintf(client, "%s\n", found ?: "NOT_FOUND");
    free(found);
  }
}

int main(int count, char **arguments) {
  if (count != 2 || getenv("PORT") == NULL) errx(64, "usage: PORT=NUMBER %s MODE", arguments[0]);
  signal(SIGPIPE, SIG_IGN);
  open_engine(arguments[1]);
  const int server = listen_on(atoi(getenv("PORT")));
  for (;;) {
    const int client = accept(server, NULL, NULL);
    if (client < 0) continue;
    // There is only one thread, so a silent client must not hold up the others for long.
    setsockopt(client, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){ .tv_usec = 200000 }, sizeof(struct timeval));
    FILE *input = fdopen(client, "r");
    char line[4096];
    if (fgets(line, sizeof line, input) != NULL && strchr(line, '\n') != NULL) execute(line, client);
    fclose(input);
  }
}
