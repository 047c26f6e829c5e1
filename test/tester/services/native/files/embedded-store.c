/* A server for `SET key value` and `GET key`, on the library that -Dlmdb, -Dleveldb or -Dsqlite3 chooses. It exits at any error of that. */
#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static void check(long error) {
  if (error != 0) fprintf(stderr, "the library fails\n"), exit(1);
}

#if defined(lmdb)
#include <lmdb.h>
static MDB_env *env;
static void load(void) {
  check(mdb_env_create(&env) || mdb_env_set_mapsize(env, 1 << 30) || mdb_env_open(env, ".", MODE, 0644));
}
static void execute(char *key, char *value, char *reply) {
  MDB_txn *transaction;
  MDB_dbi table;
  MDB_val k = { strlen(key), key }, v = { strlen(value) + 1, value };
  check(mdb_txn_begin(env, NULL, 0, &transaction) || mdb_dbi_open(transaction, NULL, 0, &table));
  if (*value) check(mdb_put(transaction, table, &k, &v, 0));
  else if (mdb_get(transaction, table, &k, &v) == 0) strcpy(reply, v.mv_data);
  check(mdb_txn_commit(transaction));
}
#elif defined(leveldb)
#include <leveldb/c.h>
static leveldb_t *db;
static char *error;
static void load(void) {
  leveldb_options_t *options = leveldb_options_create();
  leveldb_options_set_create_if_missing(options, 1);
  db = leveldb_open(options, "data", &error), check((long)error);
}
static void execute(char *key, char *value, char *reply) {
  leveldb_writeoptions_t *options = leveldb_writeoptions_create();
  leveldb_writeoptions_set_sync(options, MODE);
  if (*value) leveldb_put(db, options, key, strlen(key), value, strlen(value) + 1, &error);
  else strcpy(reply, leveldb_get(db, leveldb_readoptions_create(), key, strlen(key), &(size_t){ 0 }, &error) ?: "NONE");
  check((long)error);
}
#else
#undef sqlite3
#include <sqlite3.h>
static sqlite3 *db;
static void load(void) {
  check(sqlite3_open("data", &db));
  check(sqlite3_exec(db, "PRAGMA synchronous=EXTRA; PRAGMA journal_mode=" MODE "; CREATE TABLE IF NOT EXISTS t (k PRIMARY KEY, v)", 0, 0, 0));
}
static int copy_value(void *reply, int count, char **values, char **names) {
  return strcpy(reply, *values), 0;
}
static void execute(char *key, char *value, char *reply) {
  check(sqlite3_exec(db, sqlite3_mprintf(*value ? "REPLACE INTO t VALUES (%Q, %Q)" : "SELECT v FROM t WHERE k = %Q", key, value), copy_value, reply, 0));
}
#endif

int main(void) {
  load();
  const int server = socket(AF_INET, SOCK_STREAM, 0);
  check(bind(server, (void *)&(struct sockaddr_in){ AF_INET, htons(7000) }, sizeof(struct sockaddr_in)) || listen(server, 64));
  for (int client; (client = accept(server, 0, 0)) >= 0; close(client)) {
    char line[200] = "", key[64], value[64] = "", reply[64] = "NONE";
    setsockopt(client, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){ 0, 300000 }, sizeof(struct timeval));
    if (read(client, line, sizeof line - 1) <= 0 || sscanf(line, "%*s %63s %63s", key, value) < 1) continue;
    execute(key, value, reply);
    send(client, line, sprintf(line, "%s\n", *value ? "OK" : reply), MSG_NOSIGNAL);
  }
}
