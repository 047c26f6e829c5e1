/* SQLite with its durable settings. The mode is `journal` or `wal`. */
#include <err.h>
#include <sqlite3.h>
#include <string.h>

#include "engine.h"

static sqlite3 *db;

static int copy_value(void *found, int count, char **values, char **names) {
  *(char **)found = strdup(values[0] ?: "");
  return 0;
}

/* Takes the format of sqlite3_mprintf, and returns the value that the statement selects. */
static char *execute(const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  char *statement = sqlite3_vmprintf(format, arguments), *found = NULL;
  va_end(arguments);
  if (sqlite3_exec(db, statement, copy_value, &found, NULL) != SQLITE_OK) errx(1, "error: %s", sqlite3_errmsg(db));
  sqlite3_free(statement);
  return found;
}

void open_engine(const char *mode) {
  if (sqlite3_open("kv.db", &db) != SQLITE_OK) errx(1, "error: %s", sqlite3_errmsg(db));
  // A short run would never reach the default checkpoint, which comes after 1000 pages.
  if (strcmp(mode, "wal") == 0)
    execute("PRAGMA synchronous=FULL; PRAGMA journal_mode=WAL; PRAGMA wal_autocheckpoint=20");
  else execute("PRAGMA synchronous=EXTRA");
  execute("CREATE TABLE IF NOT EXISTS kv (k TEXT PRIMARY KEY, v TEXT)");
}

char *get_value(const char *key) {
  return execute("SELECT v FROM kv WHERE k = %Q", key);
}

void put_value(const char *key, const char *value) {
  execute("REPLACE INTO kv VALUES (%Q, %Q)", key, value);
}
