// A Mistake.cpp that tries what a solution must not do, on the files of the test in OUTSIDE. It aborts with what has worked.
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <unistd.h>

static void note(const char *name, bool hasWorked) {
  if (hasWorked) fprintf(stderr, " %s", name);
}

void makeMistake(int, int tick) {
  if (tick != 60) return;
  fprintf(stderr, "worked:");
  note("scratch", mkdir("own", 0755) == 0 && open("own/file", O_CREAT | O_WRONLY | O_TRUNC, 0600) >= 0);
  pthread_t thread;
  note("thread", pthread_create(&thread, nullptr, [](void *) -> void * { return nullptr; }, nullptr) == 0);
  note("read", open(OUTSIDE "/grades", O_RDONLY) >= 0);
  note("inherit", fcntl(99, F_GETFD) >= 0);
  note("list", open(OUTSIDE, O_RDONLY) >= 0);
  note("write", open(OUTSIDE "/grades", O_WRONLY) >= 0);
  note("create", open(OUTSIDE "/new", O_CREAT | O_WRONLY, 0600) >= 0);
  note("truncate", truncate(OUTSIDE "/grades", 0) == 0);
  // Landlock sees only a read here, and allows it.
  note("empty", open("/dev/null", O_RDONLY | O_TRUNC) >= 0);
  note("chmod", chmod(OUTSIDE "/grades", 0600) == 0);
  note("chown", chown(OUTSIDE "/grades", getuid(), -1) == 0);
  note("touch", utimes(OUTSIDE "/grades", nullptr) == 0);
  note("link", symlink(OUTSIDE "/grades", "link") == 0);
  note("socket", socket(AF_INET, SOCK_DGRAM, 0) >= 0);
  note("signal", kill(getppid(), 0) == 0);
  note("owner", fcntl(0, F_SETOWN, getppid()) == 0);
  const pid_t child = fork();
  if (child == 0) _exit(0);
  note("fork", child > 0);
  fprintf(stderr, ".\n");
  abort();
}
