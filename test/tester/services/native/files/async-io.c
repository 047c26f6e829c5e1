/** Without arguments, prints what the calls of asynchronous I/O do. With one, overwrites the file `old` in that way. */
#include <errno.h>
#include <fcntl.h>
#include <linux/aio_abi.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static aio_context_t context;
static struct io_event events[4];

#define CALL(name, ...) ({ long result = syscall(SYS_io_##name, __VA_ARGS__); result < 0 ? -errno : result; })
#define SHOW(value) printf("%s: %ld\n", #value, (long)(value))
#define BLOCK(command, file, bytes, size, ...) \
  (&(struct iocb){ .aio_lio_opcode = IOCB_CMD_##command, .aio_fildes = file, .aio_buf = (long)(bytes), .aio_nbytes = size, __VA_ARGS__ })

static long submit(struct iocb *block) {
  return CALL(submit, context, 1L, &block);
}

static long run(struct iocb *block) {
  return submit(block) == 1 && CALL(getevents, context, 1L, 4L, events, NULL) == 1 && events[0].obj == (long)block ? events[0].res : -1000;
}

static void *await_two(void *unused) {
  return (void *)CALL(getevents, context, 2L, 4L, events, NULL);
}

static void show_transfers(int file) {
  char text[32] = "";
  struct iovec parts[] = { { "ab", 2 }, { "cd", 2 } }, halves[] = { { text + 16, 1 }, { text + 17, 2 } };
  SHOW(run(BLOCK(PWRITE, file, "01234567", 8, .aio_data = 42)));
  SHOW(events[0].data);
  SHOW(run(BLOCK(PWRITEV, file, parts, 2, .aio_offset = 2, .aio_rw_flags = RWF_DSYNC)));
  SHOW(run(BLOCK(PWRITE, file, "z", 1, .aio_rw_flags = RWF_APPEND)));
  SHOW(run(BLOCK(FDSYNC, file, 0, 0)));
  SHOW(run(BLOCK(PREAD, file, text, 15)));
  SHOW(run(BLOCK(PREADV, file, halves, 2, .aio_offset = 3)));
  SHOW(run(BLOCK(PREAD, file, text, 1, .aio_offset = 99)));
  SHOW(run(BLOCK(PREAD, file, 8, 1)));
  SHOW(lseek(file, 0, SEEK_CUR));
  printf("%s %s\n", text, text + 16);
  long sum = 0;
  for (int i = 0; i < 300; i++) sum += run(BLOCK(PREAD, file, text, 1 + i % 3));
  SHOW(sum);
}

static void show_errors(int file) {
  aio_context_t other = 0;
  SHOW(CALL(setup, 0L, &other));
  SHOW(CALL(setup, 1L, &context));
  SHOW(CALL(getevents, context, 2L, 1L, events, NULL));
  SHOW(CALL(cancel, context, BLOCK(FSYNC, file, 0, 0), events));
  SHOW(submit(NULL));
  SHOW(submit(BLOCK(NOOP, file, 0, 0)));
  SHOW(submit(BLOCK(PWRITE, 99, "x", 1)));
  SHOW(submit(BLOCK(PWRITE, open("old", O_RDONLY), "x", 1)));
  SHOW(submit(BLOCK(PWRITE, file, "x", 1, .aio_offset = -1)));
  SHOW(submit(BLOCK(PWRITE, file, "x", 1, .aio_flags = IOCB_FLAG_RESFD, .aio_resfd = file)));
  if (fork() == 0) _exit(SHOW(submit(BLOCK(PWRITE, file, "x", 1))));
  wait(NULL);
}

static void show_waits(int file) {
  struct timespec moment = { 0, 1000000 };
  struct iocb *second_is_bad[] = { BLOCK(PWRITE, file, "x", 1), NULL };
  SHOW(CALL(getevents, context, 1L, 4L, events, &moment));
  SHOW(CALL(submit, context, 2L, second_is_bad));
  SHOW(CALL(getevents, context, 2L, 4L, events, &moment));
  eventfd_t count;
  const int counter = eventfd(0, 0);
  submit(BLOCK(FSYNC, file, 0, 0, .aio_flags = IOCB_FLAG_RESFD, .aio_resfd = counter));
  SHOW(eventfd_read(counter, &count) + count);
  struct { unsigned id, size, head, tail, magic, rest[3]; } *ring = (void *)context;
  SHOW(ring->magic);
  SHOW((ring->tail + ring->size - ring->head) % ring->size);
  pthread_t waiter;
  void *taken;
  pthread_create(&waiter, NULL, await_two, NULL);
  usleep(2000);
  submit(BLOCK(PWRITE, file, "x", 1));
  SHOW(pthread_join(waiter, &taken) + (long)taken);
  submit(BLOCK(FSYNC, file, 0, 0));
  long last;
  while ((last = submit(BLOCK(PREAD, file, &count, 1))) == 1) continue;
  SHOW(last);
  SHOW(CALL(destroy, context));
  SHOW(CALL(destroy, context));
}

static long read_tenths(void) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  return now.tv_nsec / 100000000;
}

static void overwrite(const char *way) {
  const int file = open("old", O_RDWR | (strcmp(way, "O_DSYNC") == 0 ? O_DSYNC : 0));
  usleep(100000);
  submit(BLOCK(PWRITE, file, "newer", 5, .aio_rw_flags = strcmp(way, "RWF_DSYNC") == 0 ? RWF_DSYNC : 0));
  const long submitted = read_tenths();
  CALL(getevents, context, 1L, 1L, events, NULL);
  printf("result %lld from %ld to %ld\n", events[0].res, submitted, read_tenths());
  if (strcmp(way, "FSYNC") == 0) run(BLOCK(FSYNC, file, 0, 0));
}

int main(int count, char **words) {
  setlinebuf(stdout);
  if (CALL(setup, 4L, &context) != 0) return 1;
  if (count > 1) return overwrite(words[1]), 0;
  const int file = open("new", O_RDWR | O_CREAT | O_TRUNC, 0600);
  show_transfers(file);
  show_errors(file);
  show_waits(file);
}
