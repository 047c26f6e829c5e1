/* LMDB with its durable settings. It writes with calls in the mode `write`, and through a mapping in the mode `map`. */
#include <err.h>
#include <lmdb.h>
#include <string.h>

#include "engine.h"

static MDB_env *environment;
static MDB_dbi table;

static void check(int code) {
  if (code != MDB_SUCCESS) errx(1, "error: %s", mdb_strerror(code));
}

static MDB_txn *begin(unsigned flags) {
  MDB_txn *transaction;
  check(mdb_txn_begin(environment, NULL, flags, &transaction));
  check(mdb_dbi_open(transaction, NULL, 0, &table));
  return transaction;
}

static MDB_val to_bytes(const char *text) {
  return (MDB_val){ .mv_size = strlen(text), .mv_data = (void *)text };
}

void open_engine(const char *mode) {
  check(mdb_env_create(&environment));
  check(mdb_env_set_mapsize(environment, 8 << 20));
  check(mdb_env_open(environment, ".", strcmp(mode, "map") == 0 ? MDB_WRITEMAP : 0, 0644));
}

char *get_value(const char *key) {
  MDB_txn *transaction = begin(MDB_RDONLY);
  MDB_val key_bytes = to_bytes(key), value;
  const int code = mdb_get(transaction, table, &key_bytes, &value);
  if (code != MDB_NOTFOUND) check(code);
  char *found = code == MDB_NOTFOUND ? NULL : strndup(value.mv_data, value.mv_size);
  mdb_txn_abort(transaction);
  return found;
}

void put_value(const char *key, const char *value) {
  MDB_txn *transaction = begin(0);
  MDB_val key_bytes = to_bytes(key), value_bytes = to_bytes(value);
  check(mdb_put(transaction, table, &key_bytes, &value_bytes, 0));
  check(mdb_txn_commit(transaction));
}
