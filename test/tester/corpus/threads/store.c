/* A threaded store with a synced log. Its argument switches on one bug. Every access holds the lock: none of them is a data race. */
#include <arpa/inet.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

struct table { int size; char keys[4096][64], values[4096][64]; };
static struct table recent, flushing, old, cache;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static const char *bug;
static int wal;
#define BUG(name) (strcmp(bug, name) == 0)

static char *find(struct table *t, const char *key) {
  for (int i = 0; i < t->size; i++) if (!strcmp(t->keys[i], key)) return t->values[i];
  return NULL;
}
static void set(struct table *t, const char *key, const char *value) {
  if (!find(t, key)) strcpy(t->keys[t->size++], key);
  strcpy(find(t, key), value);
}
static void merge(struct table *to, struct table *from) {
  for (int i = 0; i < from->size; i++) set(to, from->keys[i], from->values[i]);
}
static void load(const char *path, struct table *t) {
  FILE *file = fopen(path, "r");
  char line[200], key[64], value[64], end;
  while (file && fgets(line, sizeof line, file)) if (sscanf(line, "%63s %63s %c", key, value, &end) == 3) set(t, key, value);
  if (file) fclose(file);
}
static void append(int fd, const char *key, const char *value) {
  if (dprintf(fd, "\n%s %s .\n", key, value) < 0) exit(1);
}
static void save(struct table *t) {
  int fd = open("table", O_WRONLY | O_CREAT | O_APPEND, 0644);
  for (int i = 0; i < t->size; i++) append(fd, t->keys[i], t->values[i]);
  if (fsync(fd)) exit(1);
  close(fd);
}

static void *flush(void *unused) {
  (void)unused;
  for (;;) {
    usleep(1700 * 1000);
    int unlocks = BUG("flush-hides-keys") || BUG("flush-cuts-the-log");
    pthread_mutex_lock(&lock);
    flushing.size = 0, merge(&flushing, &recent), recent.size = 0;
    if (!BUG("flush-hides-keys")) merge(&old, &flushing);
    if (unlocks) pthread_mutex_unlock(&lock);
    save(&flushing);
    if (unlocks) pthread_mutex_lock(&lock);
    merge(&old, &flushing);
    if (!BUG("flush-cuts-the-log") && recent.size) save(&recent);
    if (ftruncate(wal, 0) || fsync(wal)) exit(1);
    pthread_mutex_unlock(&lock);
  }
}

static void *serve(void *argument) {
  int fd = (long)argument;
  FILE *in = fdopen(fd, "r");
  char line[200], key[64], value[64];
  while (fgets(line, sizeof line, in)) {
    if (sscanf(line, "SET %63s %63s", key, value) == 2) {
      pthread_mutex_lock(&lock);
      append(wal, key, value);
      if (fsync(wal)) exit(1);
      if (BUG("reply-before-apply")) pthread_mutex_unlock(&lock), dprintf(fd, "OK\n"), dprintf(2, "set\n"), pthread_mutex_lock(&lock);
      set(&recent, key, value), cache.size = 0;
      pthread_mutex_unlock(&lock);
      if (!BUG("reply-before-apply")) dprintf(fd, "OK\n");
    } else if (sscanf(line, "GET %63s", key) == 1) {
      pthread_mutex_lock(&lock);
      char *found = find(&cache, key) ?: find(&recent, key) ?: find(&old, key);
      if (found) strcpy(value, found);
      if (BUG("stale-cache-fill")) pthread_mutex_unlock(&lock), dprintf(2, "get\n"), pthread_mutex_lock(&lock);
      if (found) set(&cache, key, value);
      pthread_mutex_unlock(&lock);
      dprintf(fd, found ? "VALUE %s\n" : "NOT_FOUND\n", value);
    }
  }
  fclose(in);
  return NULL;
}

int main(int count, char **words) {
  if (count != 3) return 2;
  bug = words[1];
  signal(SIGPIPE, SIG_IGN);
  load("table", &old), load("wal", &recent);
  wal = open("wal", O_WRONLY | O_CREAT | O_APPEND, 0644);
  save(&flushing), fsync(wal), fsync(open(".", O_RDONLY));
  int server = socket(AF_INET, SOCK_STREAM, 0);
  setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &(int){ 1 }, sizeof(int));
  struct sockaddr_in address = { .sin_family = AF_INET, .sin_port = htons(atoi(words[2])), .sin_addr = { htonl(INADDR_LOOPBACK) } };
  if (bind(server, (void *)&address, sizeof address) || listen(server, 64)) return 1;
  pthread_t thread;
  pthread_create(&thread, NULL, flush, NULL);
  for (;;) pthread_create(&thread, NULL, serve, (void *)(long)accept(server, NULL, NULL)), pthread_detach(thread);
}
