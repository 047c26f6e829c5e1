/** Each line of the file is a checksum and a record of one change. A torn line ends the log. */
#include "log.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "options.h"
#include "system.h"

#define LOG_FILE "raft.wal"

static long term, base, base_term, entry_count;
static int vote, fd = -1;
static Entry *entries;
static Text unwritten;

/** This is FNV-1a. */
static unsigned checksum(const char *text) {
  unsigned hash = 2166136261;
  while (*text) hash = (hash ^ *text++) * 16777619;
  return hash;
}

__attribute__((format(printf, 1, 2))) static void record(const char *format, ...) {
  char line[3 * WORD_SIZE];
  va_list values;
  va_start(values, format);
  vsnprintf(line, sizeof line, format, values);
  va_end(values);
  append_text(&unwritten, "%08x %s\n", checksum(line), line);
}

static void record_entry(Entry entry) { record("entry %ld %s %s", entry.term, entry.key, entry.value); }

static void record_vote(void) {
  if (!has_bug("vote-not-saved")) record("vote %d", vote);
}

long current_term(void) { return term; }
int voted_for(void) { return vote; }
long base_index(void) { return base; }
long last_index(void) { return base + entry_count; }
const Entry *entry_at(long index) { return &entries[index - base - 1]; }

long term_at(long index) {
  if (index < base || index > last_index()) return -1;
  return index == base ? base_term : entry_at(index)->term;
}

void set_term(long new_term) {
  term = new_term;
  vote = NOBODY;
  record("term %ld", term);
}

void set_vote(int host) {
  vote = host;
  record_vote();
}

void append_entry(Entry entry) {
  entries = resize(entries, (entry_count + 1) * sizeof entry);
  entries[entry_count++] = entry;
  record_entry(entry);
}

void truncate_after(long index) {
  if (index >= last_index()) return;
  entry_count = index - base;
  record("truncate %ld", index);
}

void sync_log(void) {
  if (unwritten.size) write_and_sync(fd, &unwritten);
  clear_text(&unwritten);
}

static void rewrite_file(void) {
  clear_text(&unwritten);
  record("base %ld %ld", base, base_term);
  record("term %ld", term);
  record_vote();
  for (long i = 0; i < entry_count; i++) record_entry(entries[i]);
  if (fd >= 0) close(fd);
  fd = replace_file(LOG_FILE, &unwritten);
  clear_text(&unwritten);
}

void compact_log(long index, long index_term) {
  entry_count = term_at(index) == index_term ? last_index() - index : 0;
  if (entry_count) memmove(entries, entry_at(index + 1), entry_count * sizeof *entries);
  base = index;
  base_term = index_term;
  rewrite_file();
}

static void replay(const char *line) {
  Entry entry;
  long number;
  if (sscanf(line, "entry %ld " WORD " " WORD, &entry.term, entry.key, entry.value) == 3) append_entry(entry);
  else if (sscanf(line, "truncate %ld", &number) == 1) truncate_after(number);
  else if (sscanf(line, "term %ld", &number) == 1) set_term(number);
  else if (sscanf(line, "vote %ld", &number) == 1) set_vote(number);
  else sscanf(line, "base %ld %ld", &base, &base_term);
}

void load_log(void) {
  // A process that was killed may have renamed a file without making that durable.
  sync_folder();
  Text file = read_file(LOG_FILE);
  for (char *rest = file.bytes, *line; (line = strsep(&rest, "\n"));) {
    unsigned sum;
    int start;
    if (sscanf(line, "%x %n", &sum, &start) != 1 || sum != checksum(line + start)) break;
    replay(line + start);
  }
  clear_text(&file);
  // The new file has no torn tail, and all of it is synced.
  rewrite_file();
}
