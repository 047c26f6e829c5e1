#include "store.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "log.h"
#include "options.h"
#include "system.h"

#define SNAPSHOT_FILE "raft.snapshot"

enum { ENTRIES_PER_SNAPSHOT = 32 };

/** The latest entry of each key. */
static Entry *table;
static long key_count, committed;
static Text snapshot;

/** Returns `key_count` for a new key. */
static long find_key(const char *key) {
  long place = 0;
  while (place < key_count && strcmp(table[place].key, key)) place++;
  return place;
}

static void apply(const Entry *entry) {
  if (!strcmp(entry->key, NO_OP)) return;
  long place = find_key(entry->key);
  if (place == key_count) table = resize(table, ++key_count * sizeof *table);
  table[place] = *entry;
}

const char *get_value(const char *key) {
  long place = find_key(key);
  return place < key_count ? table[place].value : NULL;
}

long commit_index(void) { return committed; }
const char *latest_snapshot(void) { return snapshot.bytes; }

void commit_up_to(long index) {
  while (committed < index) apply(entry_at(++committed));
}

static void save_snapshot(void) { close(replace_file(SNAPSHOT_FILE, &snapshot)); }

/** Fills the table from the snapshot, and makes the log continue from there. */
static void restore_snapshot(void) {
  long index = 0, term = 0;
  int size = 0;
  Entry entry = {0};
  sscanf(snapshot.bytes, "%ld %ld%n", &index, &term, &size);
  key_count = 0;
  const char *rest = snapshot.bytes + size;
  for (; sscanf(rest, WORD " " WORD "%n", entry.key, entry.value, &size) == 2; rest += size) apply(&entry);
  if (index > base_index()) compact_log(index, term);
  committed = base_index();
}

void load_store(void) {
  snapshot = read_file(SNAPSHOT_FILE);
  restore_snapshot();
}

void take_snapshot_if_due(void) {
  if (committed < base_index() + ENTRIES_PER_SNAPSHOT) return;
  clear_text(&snapshot);
  append_text(&snapshot, "%ld %ld\n", committed, term_at(committed));
  for (long i = 0; i < key_count; i++) append_text(&snapshot, "%s %s\n", table[i].key, table[i].value);
  save_snapshot();
  compact_log(committed, term_at(committed));
  printf("took a snapshot at index %ld\n", committed);
}

void install_snapshot(const char *text) {
  long index, term;
  if (sscanf(text, "%ld %ld", &index, &term) != 2 || index <= committed) return;
  clear_text(&snapshot);
  append_text(&snapshot, "%s", text);
  if (has_bug("snapshot-in-two-steps")) compact_log(index, term);
  // Saving the snapshot is the one step that counts: after a crash, `load_store` does the rest.
  save_snapshot();
  restore_snapshot();
  printf("installed a snapshot at index %ld\n", index);
}
