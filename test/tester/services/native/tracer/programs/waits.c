/* Each way to wait, and how long it took in milliseconds. */
#define _GNU_SOURCE
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

static int64_t milliseconds(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static void *write_later(void *file) {
  usleep(300000);
  return write(*(int *)file, "x", 1) == 1 ? file : NULL;
}

static void on_signal(int signal) {
  (void)signal;
}

#define SHOW(name, wait)                                          \
  do {                                                            \
    int64_t begin = milliseconds();                               \
    long result = wait;                                           \
    printf("%s %ld %ld\n", name, result, milliseconds() - begin); \
  } while (0)

static long wait_for_condition(struct timespec *until) {
  pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
  pthread_cond_t condition = PTHREAD_COND_INITIALIZER;
  pthread_mutex_lock(&mutex);
  return pthread_cond_timedwait(&condition, &mutex, until);
}

static long wait_for_thread(int file, int *other) {
  pthread_t thread;
  char byte;
  pthread_create(&thread, NULL, write_later, other);
  long size = read(file, &byte, 1);
  pthread_join(thread, NULL);
  return size;
}

static long spin(int64_t until) {
  while (milliseconds() < until) continue;
  return 0;
}

int main(void) {
  int ends[2], epoll = epoll_create1(0), timer = timerfd_create(CLOCK_MONOTONIC, 0);
  uint64_t times = 0;
  struct epoll_event event = { .events = EPOLLIN };
  struct itimerspec setting = { { 0, 100000000 }, { 0, 250000000 } };
  struct itimerval alarm = { { 0, 0 }, { 0, 400000 } };
  struct timespec until;
  fd_set set;
  if (pipe(ends) != 0) return 1;
  struct pollfd asked = { ends[0], POLLIN, 0 };
  epoll_ctl(epoll, EPOLL_CTL_ADD, ends[0], &event);
  FD_ZERO(&set);
  FD_SET(ends[0], &set);
  signal(SIGALRM, on_signal);
  SHOW("usleep", usleep(1500000));
  SHOW("poll", poll(&asked, 1, 200));
  SHOW("select", select(ends[0] + 1, &set, NULL, NULL, &(struct timeval){ 0, 300000 }));
  SHOW("epoll_wait", epoll_wait(epoll, &event, 1, 400));
  clock_gettime(CLOCK_REALTIME, &until);
  until.tv_sec += 2;
  SHOW("pthread_cond_timedwait", wait_for_condition(&until));
  SHOW("read", wait_for_thread(ends[0], &ends[1]));
  timerfd_settime(timer, 0, &setting, NULL);
  SHOW("timerfd", read(timer, &times, sizeof times));
  usleep(350000);
  SHOW("timerfd again", (read(timer, &times, sizeof times), (long)times));
  setitimer(ITIMER_REAL, &alarm, NULL);
  SHOW("sleep until SIGALRM", sleep(3));
  SHOW("spin", spin(milliseconds() + 50));
  return 0;
}
