#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

static volatile int trap_count, is_released;

static void after_restart(void) { puts("restarted"); }
static void before_kill(void) { puts("waiting"); }
static void never_called(void) { puts("never"); }
static inline __attribute__((always_inline)) void inlined(const char *text) { puts(text); }
static void on_trap(int signal) { trap_count += signal == SIGTRAP; }

static void *release(void *unused) {
  usleep(1000);
  is_released = 1;
  return unused;
}

int main(int count, char **words) {
  pthread_t thread;
  struct timespec now;
  setlinebuf(stdout);
  if (count > 5) {
    never_called();
    inlined(words[5]);
  }
  signal(SIGTRAP, on_trap);
  __asm__ volatile("int3");
  raise(SIGTRAP);
  if (trap_count != 2) abort();
  for (int i = 0; i < 3; i++) pthread_create(&thread, NULL, release, NULL);
  while (!is_released) continue;
  inlined("ready");
  usleep(50000);
  if (open("marker", O_CREAT | O_EXCL, 0644) < 0) after_restart();
  else before_kill();
  clock_gettime(CLOCK_MONOTONIC, &now);
  printf("%ld %p\n", now.tv_nsec, malloc(1));
  sleep(100);
}
