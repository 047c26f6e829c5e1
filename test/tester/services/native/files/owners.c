/* Uses up more timers, signal files and names of sockets than the tracer has room for at once. */
#include <assert.h>
#include <signal.h>
#include <stdio.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/timerfd.h>
#include <sys/wait.h>
#include <unistd.h>

int main(int argc, char **argv) {
  const struct itimerspec soon = { .it_value.tv_nsec = 50000000 };
  timer_t timer;
  if (argc > 1) return usleep(100000), puts("done"), 0;
  const int kept = timerfd_create(CLOCK_MONOTONIC, 0);
  const struct sockaddr name = { AF_UNIX, "\0kept" };
  assert(bind(socket(AF_UNIX, SOCK_DGRAM, 0), &name, sizeof name) == 0);
  for (int i = 0, status; i < 1100; i++) {
    if (fork() == 0) alarm(60), _exit(timer_create(CLOCK_MONOTONIC, NULL, &timer));
    assert(wait(&status) > 0 && status == 0);
    assert(close(timerfd_create(CLOCK_MONOTONIC, 0)) == 0 && close(signalfd(-1, &(sigset_t){ 0 }, 0)) == 0);
    const int unnamed = socket(AF_UNIX, SOCK_STREAM, 0);
    assert(bind(unnamed, &name, sizeof name.sa_family) == 0 && close(unnamed) == 0);
  }
  assert(connect(socket(AF_UNIX, SOCK_DGRAM, 0), &name, sizeof name) == 0);
  assert(timerfd_settime(kept, 0, &soon, NULL) == 0 && read(kept, &(long){ 0 }, 8) == 8);
  // If this timer outlived execve, its signal would end the program.
  assert(timer_create(CLOCK_MONOTONIC, NULL, &timer) == 0 && timer_settime(timer, 0, &soon, NULL) == 0);
  execl(argv[0], argv[0], "again", NULL);
}
