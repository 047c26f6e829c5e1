// One host with a synced log, which becomes a snapshot after every 20 writes. Its argument switches on one bug.
#include <arpa/inet.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#ifndef WAITS_FOR_GARBAGE
#define WAITS_FOR_GARBAGE 0
#endif

enum { WRITES_PER_SNAPSHOT = 20 };

static struct entry { char key[64], value[63], end; } entries[200000];
static int count, log_file, folder;

static void must(int ok) { if (!ok) { perror("cannot write"); exit(1); } }

static struct entry *find(const char *key) {
  for (int i = 0; i < count; i++) if (!strcmp(entries[i].key, key)) return entries + i;
  return NULL;
}

static void apply(struct entry entry) { *(find(entry.key) ?: entries + count++) = entry; }

static int load(int file) {
  int n = 0;
  for (struct entry entry; read(file, &entry, sizeof entry) == sizeof entry && entry.end == '\n'; n++) apply(entry);
  return n;
}

static void take_snapshot(const char *bug) {
  const int in_place = !strcmp(bug, WAITS_FOR_GARBAGE ? "garbage-compacted-in-place" : "snapshot-in-place");
  const int file = open(in_place ? "snapshot" : "snapshot.new", O_WRONLY | O_CREAT | O_TRUNC, 0644);
  const long size = count * sizeof *entries;
  must(write(file, entries, size) == size);
  must(fsync(file) == 0);
  close(file);
  if (!strcmp(bug, "snapshot-deleted-first")) unlink("snapshot");
  if (!in_place) must(rename("snapshot.new", "snapshot") == 0);
  must(fsync(folder) == 0);
  must(ftruncate(log_file, 0) == 0);
  must(fsync(log_file) == 0);
}

int main(int argc, char **argv) {
  signal(SIGPIPE, SIG_IGN);
  int saved = load(open("snapshot", O_RDONLY));
  folder = open(".", O_RDONLY), log_file = open("log", O_RDWR | O_CREAT | O_APPEND, 0644);
  int logged = load(log_file), server = socket(AF_INET, SOCK_STREAM, 0), on = 1;
  must(ftruncate(log_file, logged * sizeof *entries) == 0 && fsync(log_file) == 0 && fsync(folder) == 0);
  struct sockaddr_in address = { .sin_family = AF_INET, .sin_port = htons(8000) };
  setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  must(argc == 2 && bind(server, (void *)&address, sizeof address) == 0 && listen(server, 128) == 0);
  for (int client;; close(client)) {
    char line[256] = "";
    struct entry entry = { .end = '\n' }, *found;
    client = accept(server, NULL, NULL);
    setsockopt(client, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){ 0, 200000 }, sizeof(struct timeval));
    if (read(client, line, sizeof line - 1) <= 0) continue;
    if (sscanf(line, "SET %63s %62s", entry.key, entry.value) == 2) {
      must(write(log_file, &entry, sizeof entry) == sizeof entry);
      must(fsync(log_file) == 0);
      dprintf(client, "OK\n");
      apply(entry);
      if (++logged >= WRITES_PER_SNAPSHOT && (!WAITS_FOR_GARBAGE || saved + logged > 2 * count))
        take_snapshot(argv[1]), logged = 0, saved = count;
    } else if (sscanf(line, "GET %63s", entry.key) == 1) dprintf(client, "%s\n", (found = find(entry.key)) ? found->value : "NOT_FOUND");
  }
}
