// One host with a log in segments, after Bitcask. Memory has only the place of each key. A full segment gets a hint
// file, which a start reads instead of it, and four segments are merged into one. The argument switches on one bug.
#include <arpa/inet.h>
#include <fcntl.h>
#include <glob.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { RECORDS_PER_SEGMENT = 16, SEGMENTS_PER_MERGE = 4, TABLE_SIZE = 1 << 17 };

// A record with an empty value is a tombstone.
struct record { char key[52], value[64]; unsigned checksum; };
static struct place { char key[52]; int segment, slot, is_live; } places[TABLE_SIZE], hints[RECORDS_PER_SEGMENT];
static int segments[10000], segment_count, newest, active_file, active_count, folder;
static const char *bug;

static int has_bug(const char *name) { return !strcmp(bug, name); }

static void must(int ok) { if (!ok) { perror("storage error"); exit(1); } }

static unsigned hash(const void *bytes, size_t size) {
  unsigned sum = 2166136261;
  for (size_t i = 0; i < size; i++) sum = (sum ^ ((const unsigned char *)bytes)[i]) * 16777619;
  return sum;
}

static const char *format_name(int segment, const char *extension) {
  static char name[32];
  sprintf(name, "%08d.%s", segment, extension);
  return name;
}

static struct place *find(const char *key) {
  unsigned i = hash(key, strlen(key)) % TABLE_SIZE;
  while (*places[i].key && strcmp(places[i].key, key)) i = (i + 1) % TABLE_SIZE;
  return places + i;
}

static struct place apply(const struct record *record, int segment, int slot) {
  struct place place = { "", segment, slot, *record->value != 0 };
  strcpy(place.key, record->key);
  return *find(place.key) = place;
}

static FILE *open_file(const char *name, const char *mode) {
  FILE *file = fopen(name, mode);
  must(file != NULL);
  return file;
}

static void sync_and_close(FILE *file) { must(fflush(file) == 0 && fsync(fileno(file)) == 0 && fclose(file) == 0); }

static int read_record(FILE *file, struct record *record) {
  return fread(record, sizeof *record, 1, file) && record->checksum == hash(record, offsetof(struct record, checksum));
}

static void load_segment(int segment) {
  FILE *file = fopen(format_name(segment, "hint"), "r");
  if (file) for (struct place place; fread(&place, sizeof place, 1, file);) *find(place.key) = place;
  else {
    struct record record;
    file = open_file(format_name(segment, "data"), "r");
    for (int slot = 0; read_record(file, &record); slot++) apply(&record, segment, slot);
    // The previous process may have left its last record in the page cache.
    if (!has_bug("seen-value-vanishes")) must(fsync(fileno(file)) == 0);
  }
  fclose(file);
  segments[segment_count++] = newest = segment;
}

static void start_segment(void) {
  segments[segment_count++] = ++newest;
  active_file = open(format_name(newest, "data"), O_WRONLY | O_CREAT | O_EXCL, 0644), active_count = 0;
  must(active_file >= 0 && fsync(folder) == 0);
}

static void write_hints(void) {
  const int in_place = has_bug("index-misses-keys");
  FILE *file = open_file(in_place ? format_name(newest, "hint") : "hint.new", "w");
  must(fwrite(hints, sizeof hints, 1, file));
  sync_and_close(file);
  if (!in_place) must(rename("hint.new", format_name(newest, "hint")) == 0);
}

static void merge(void) {
  FILE *merged = open_file("data.new", "w");
  newest++;
  for (int i = 0, count = 0; i < segment_count; i++) {
    FILE *file = open_file(format_name(segments[i], "data"), "r");
    struct record record;
    for (int slot = 0; read_record(file, &record); slot++) {
      const struct place *place = find(record.key);
      if (!place->is_live || place->segment != segments[i] || place->slot != slot) continue;
      must(fwrite(&record, sizeof record, 1, merged));
      apply(&record, newest, count++);
    }
    fclose(file);
  }
  sync_and_close(merged);
  must(rename("data.new", format_name(newest, "data")) == 0 && fsync(folder) == 0);
  // The merged segment has no tombstones, so a value must be deleted before its tombstone.
  for (int i = 0; i < segment_count; i++) {
    const int segment = segments[has_bug("deleted-key-returns") ? segment_count - 1 - i : i];
    unlink(format_name(segment, "hint"));
    must(unlink(format_name(segment, "data")) == 0 && fsync(folder) == 0);
  }
  segments[0] = newest, segment_count = 1;
}

static void append(struct record record) {
  record.checksum = hash(&record, offsetof(struct record, checksum));
  must(write(active_file, &record, sizeof record) == sizeof record && fdatasync(active_file) == 0);
  hints[active_count] = apply(&record, newest, active_count);
  active_count++;
}

static void serve(int client) {
  char line[256] = "", verb[4];
  struct record record = { 0 };
  setsockopt(client, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){ 0, 200000 }, sizeof(struct timeval));
  for (long size = 0, count; !strchr(line, '\n'); size += count)
    if ((count = read(client, line + size, sizeof line - 1 - size)) <= 0) return;
  const int words = sscanf(line, "%3s %51s %63s", verb, record.key, record.value);
  const struct place *place = find(record.key);
  if (words == 3 && !strcmp(verb, "SET")) append(record), dprintf(client, "OK\n");
  else if (words != 2 || (strcmp(verb, "GET") && strcmp(verb, "DEL"))) dprintf(client, "ERROR\n");
  else if (!place->is_live) dprintf(client, "NOT_FOUND\n");
  else if (!strcmp(verb, "DEL")) append(record), dprintf(client, "OK\n");
  else {
    const int file = open(format_name(place->segment, "data"), O_RDONLY);
    must(pread(file, &record, sizeof record, place->slot * sizeof record) == sizeof record);
    close(file);
    dprintf(client, "%s\n", record.value);
  }
}

int main(int argc, char **argv) {
  must(argc == 2);
  bug = argv[1], folder = open(".", O_RDONLY);
  signal(SIGPIPE, SIG_IGN);
  glob_t found = { 0 };
  glob("*.data", 0, NULL, &found);
  for (size_t i = 0; i < found.gl_pathc; i++) load_segment(atoi(found.gl_pathv[i]));
  // Each start begins a new segment, so nothing is ever appended behind a torn record.
  start_segment();
  const int server = socket(AF_INET, SOCK_STREAM, 0), on = 1;
  struct sockaddr_in address = { .sin_family = AF_INET, .sin_port = htons(8000) };
  setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  must(bind(server, (void *)&address, sizeof address) == 0 && listen(server, 128) == 0);
  for (;;) {
    const int client = accept(server, NULL, NULL);
    serve(client);
    close(client);
    if (active_count < RECORDS_PER_SEGMENT) continue;
    close(active_file);
    if (segment_count >= SEGMENTS_PER_MERGE) merge();
    else write_hints();
    start_segment();
  }
}
