// One host with one file: a header, a log, and two areas for the table. A checkpoint fills the spare area, and then
// points the header at it. Its argument switches on one bug.
#include <arpa/inet.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { WRITES_PER_CHECKPOINT = 20, LOG_START = 4096, AREA_BYTES = 1 << 20 };

static struct entry { char key[64], value[60]; int epoch; } entries[AREA_BYTES / 128];
static struct { int epoch, count; } header;
static int count, file;

static void must(int ok) { if (!ok) { perror("cannot write"); exit(1); } }

static struct entry *find(const char *key) {
  for (int i = 0; i < count; i++) if (!strcmp(entries[i].key, key)) return entries + i;
  return NULL;
}

static void apply(struct entry entry) { *(find(entry.key) ?: entries + count++) = entry; }

static void put(const void *bytes, long size, long offset) { must(pwrite(file, bytes, size, offset) == size); }

static long find_area(void) { return AREA_BYTES * (1 + header.epoch % 2); }

static void make_checkpoint(const char *bug) {
  const int is_header_first = !strcmp(bug, "header-before-table");
  header.epoch++, header.count = count;
  if (is_header_first) put(&header, sizeof header, 0);
  put(entries, count * sizeof *entries, find_area());
  if (strcmp(bug, "table-not-synced")) must(fsync(file) == 0);
  if (!is_header_first) put(&header, sizeof header, 0);
  must(fdatasync(file) == 0);
}

// Returns the length of the log, which ends at the first entry of another epoch.
static int load(void) {
  int n = 0;
  file = open("data", O_RDWR | O_CREAT, 0644);
  must(ftruncate(file, 3 * AREA_BYTES) == 0 && fsync(file) == 0 && fsync(open(".", O_RDONLY)) == 0);
  must(pread(file, &header, sizeof header, 0) > 0);
  must(pread(file, entries, (count = header.count) * sizeof *entries, find_area()) >= 0);
  for (struct entry entry; pread(file, &entry, sizeof entry, LOG_START + n * sizeof entry) > 0 && *entry.key && entry.epoch == header.epoch; n++)
    apply(entry);
  return n;
}

int main(int argc, char **argv) {
  signal(SIGPIPE, SIG_IGN);
  int logged = load(), server = socket(AF_INET, SOCK_STREAM, 0), on = 1;
  struct sockaddr_in address = { .sin_family = AF_INET, .sin_port = htons(8000) };
  setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  must(argc == 2 && bind(server, (void *)&address, sizeof address) == 0 && listen(server, 128) == 0);
  for (int client;; close(client)) {
    char line[256] = "";
    struct entry entry = { .epoch = header.epoch }, *found;
    client = accept(server, NULL, NULL);
    setsockopt(client, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){ 0, 200000 }, sizeof(struct timeval));
    if (read(client, line, sizeof line - 1) <= 0) continue;
    if (sscanf(line, "SET %63s %59s", entry.key, entry.value) == 2) {
      put(&entry, sizeof entry, LOG_START + logged * sizeof entry);
      must(fsync(file) == 0);
      dprintf(client, "OK\n");
      apply(entry);
      if (++logged >= WRITES_PER_CHECKPOINT) make_checkpoint(argv[1]), logged = 0;
    } else if (sscanf(line, "GET %63s", entry.key) == 1) dprintf(client, "%s\n", (found = find(entry.key)) ? found->value : "NOT_FOUND");
  }
}
