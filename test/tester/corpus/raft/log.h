/** The term, the vote and the entries, with their write-ahead log. A change is durable after `sync_log`. */
#pragma once

enum { WORD_SIZE = 64 };
/** Makes scanf read a key or a value. */
#define WORD "%63s"
/** The key and the value of a no-op entry. No client can use this key. */
#define NO_OP "?"

typedef struct {
  long term;
  char key[WORD_SIZE], value[WORD_SIZE];
} Entry;

void load_log(void);
void sync_log(void);

long current_term(void);
int voted_for(void);
/** Enters a term in which this host has not voted yet. */
void set_term(long term);
void set_vote(int host);

/** The log holds the entries after this index. The snapshot covers the others. */
long base_index(void);
long last_index(void);
const Entry *entry_at(long index);
/** Returns -1 for an index before the base or after the last entry. */
long term_at(long index);
void append_entry(Entry entry);
void truncate_after(long index);
/** Durably moves the base forward. Later entries stay only if the log has this term at this index. */
void compact_log(long index, long term);
