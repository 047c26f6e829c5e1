/** The state machine and its snapshots. A snapshot is a line `INDEX TERM`, and a line `KEY VALUE` for each key. */
#pragma once

/** The log must be loaded first. */
void load_store(void);
/** Returns NULL if the key has no value. */
const char *get_value(const char *key);
/** An entry is applied as soon as it is committed, so this is also the index of the last applied entry. */
long commit_index(void);
void commit_up_to(long index);

const char *latest_snapshot(void);
void take_snapshot_if_due(void);
/** Ignores a snapshot that has nothing new. */
void install_snapshot(const char *text);
