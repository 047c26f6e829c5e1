/** Usage: machine CASE. Things that a server may do, and that the tracer has to answer in a way of its own. */
#define _GNU_SOURCE
#include <fcntl.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

static volatile int flag;

static void *set_flag_later(void *unused) {
  usleep(10000);
  flag = 1;
  return unused;
}

static void print_file(const char *path) {
  char text[64] = "";
  pread(open(path, O_RDONLY), text, sizeof text - 1, 0);
  fputs(text, stdout);
}

static void print_random_values(void) {
  unsigned long values[3];
  const int fd = open("/dev/urandom", O_RDONLY);
  pread(fd, &values[0], sizeof *values, 0);
  readv(fd, &(struct iovec){ &values[1], sizeof *values }, 1);
  preadv(fd, &(struct iovec){ &values[2], sizeof *values }, 1, 0);
  for (int i = 0; i < 3; i++) printf("%lx\n", values[i]);
  print_file("/proc/sys/kernel/random/uuid");
  print_file("/proc/sys/kernel/random/uuid");
  print_file("/proc/sys/kernel/random/boot_id");
}

int main(int argc, char **argv) {
  pthread_t thread;
  if (strcmp(argv[1], "random") == 0) print_random_values();
  if (strcmp(argv[1], "refused") == 0)
    for (int i = 0; i < 2; i++) syscall(SYS_io_uring_setup, 0, 0), syscall(400), syscall(SYS_chroot, NULL);
  if (strcmp(argv[1], "queue") == 0) syscall(SYS_msgctl, -1, 0, 0);
  if (strcmp(argv[1], "spin") == 0) {
    pthread_create(&thread, NULL, set_flag_later, NULL);
    while (!flag) continue;
    puts("the flag is set");
  }
  if (strcmp(argv[1], "clock") == 0) {
    struct timespec start, now;
    clock_gettime(CLOCK_MONOTONIC, &start);
    pthread_create(&thread, NULL, set_flag_later, NULL);
    do clock_gettime(CLOCK_MONOTONIC, &now);
    while (!flag && now.tv_sec == start.tv_sec);
    printf("flag %d after %ld ms\n", flag, (now.tv_nsec - start.tv_nsec) / 1000000);
  }
  if (strcmp(argv[1], "count") == 0) {
    pthread_create(&thread, NULL, set_flag_later, NULL);
    for (volatile long count = 0; !flag;) count++;
  }
  return 0;
}
