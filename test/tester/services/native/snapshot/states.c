/**
 * Builds every kind of kernel state, prints "ready" and sleeps, during which it is saved. Then it prints what it finds,
 * and changes all of it, so that the next run shows whether a restore takes that back.
 */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fenv.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/inotify.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/shm.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/timerfd.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#define PAGE getpagesize()

/** Each case runs up to this call in its own process, and goes on after the snapshot. */
static int turn;
static void await_snapshot(void) {
  usleep(200000 + 10000 * turn);
}

static const char *take(int fd) {
  static char texts[8][32];
  static int count;
  char *text = texts[count++ % 8];
  const ssize_t size = read(fd, text, 31);
  if (size <= 0) return size == 0 ? "end" : errno == EAGAIN ? "nothing" : errno == ECONNRESET ? "reset" : strerror(errno);
  text[size] = 0;
  return text;
}

static void pipes(void) {
  int full[2], closed[2], shared[2];
  struct stat before, after;
  pipe(full), pipe(closed), pipe(shared);
  write(full[1], "queued", 6), write(closed[1], "last", 4), close(closed[1]);
  fcntl(full[0], F_SETPIPE_SZ, 2 * PAGE), fcntl(shared[0], F_SETPIPE_SZ, 65536), fstat(full[0], &before);
  const int twin = fcntl(shared[0], F_DUPFD_CLOEXEC, 300);
  for (int i = 0; i < 300; i++) dup(shared[1]);
  await_snapshot();
  fcntl(shared[0], F_SETFL, O_NONBLOCK), fstat(full[0], &after);
  const char *first = take(closed[0]);
  printf("pipes: %s %s %s %s %d %d %d %d %d\n", take(full[0]), first, take(closed[0]), take(twin), fcntl(full[0], F_GETPIPE_SZ) / PAGE,
         fcntl(twin, F_GETPIPE_SZ), fcntl(twin, F_GETFD), fcntl(full[0], F_GETFD), before.st_ino == after.st_ino);
}

static void sockets(void) {
  int half[2], reset[2], messages[2];
  struct sockaddr_un name = { AF_UNIX, "/tmp/socket" }, found = { 0 };
  socklen_t size = sizeof found;
  socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, half), socketpair(AF_UNIX, SOCK_STREAM, 0, reset), socketpair(AF_UNIX, SOCK_DGRAM, 0, messages);
  write(half[0], "bye", 3), shutdown(half[0], SHUT_WR);
  write(reset[0], "unread", 6), close(reset[1]);
  write(messages[0], "one", 3), write(messages[0], "two", 3);
  const int server = socket(AF_UNIX, SOCK_STREAM, 0), early = socket(AF_UNIX, SOCK_STREAM, 0), late = socket(AF_UNIX, SOCK_STREAM, 0);
  bind(server, (void *)&name, sizeof name), listen(server, 5), connect(early, (void *)&name, sizeof name);
  const int accepted = accept(server, NULL, NULL);
  await_snapshot();
  printf("sockets: %s", take(half[1]));
  printf(" %s", take(half[1]));
  write(half[1], "back", 4), write(early, "early", 5), connect(late, (void *)&name, sizeof name), write(late, "late", 4);
  printf(" %s %s %s", take(half[0]), take(reset[0]), take(messages[1]));
  getpeername(early, (void *)&found, &size);
  printf(" %s %s %s %s\n", take(messages[1]), take(accepted), take(accept(server, NULL, NULL)), found.sun_path);
  unlink(name.sun_path);
}

static void epolls(void) {
  const int epoll = epoll_create1(0), timer = timerfd_create(CLOCK_MONOTONIC, 0);
  int counters[3];
  struct epoll_event events[8];
  for (int i = 0; i < 3; i++) epoll_ctl(epoll, EPOLL_CTL_ADD, counters[i] = eventfd(0, 0), &(struct epoll_event){ EPOLLIN | EPOLLET, { .u64 = i } });
  epoll_ctl(epoll, EPOLL_CTL_ADD, timer, &(struct epoll_event){ EPOLLIN, { .u64 = 9 } });
  eventfd_write(counters[1], 5), epoll_wait(epoll, events, 8, 0);
  eventfd_write(counters[2], 1), eventfd_write(counters[0], 1);
  timerfd_settime(timer, 0, &(struct itimerspec){ .it_value.tv_nsec = 100000000 }, NULL);
  await_snapshot();
  eventfd_t value;
  eventfd_read(counters[1], &value);
  printf("epoll: %lu, ready", value);
  for (int i = 0, count = epoll_wait(epoll, events, 8, 0); i < count; i++) printf(" %lu", events[i].data.u64);
  puts("");
}

static char *map(int flags, int fd) {
  return mmap(NULL, 3 * PAGE, PROT_READ | PROT_WRITE, flags, fd, 0);
}

static void memory(void) {
  const int file = open("mapped", O_RDWR | O_CREAT, 0644), memory_file = memfd_create("m", 0);
  ftruncate(file, 3 * PAGE), ftruncate(memory_file, 3 * PAGE);
  char *areas[] = { map(MAP_SHARED | MAP_ANONYMOUS, -1), shmat(shmget(IPC_PRIVATE, 3 * PAGE, 0600), NULL, 0), map(MAP_SHARED, file),
                    map(MAP_SHARED, memory_file), map(MAP_PRIVATE | MAP_ANONYMOUS, -1), map(MAP_PRIVATE | MAP_ANONYMOUS, -1) };
  madvise(areas[4], 3 * PAGE, MADV_DONTFORK), madvise(areas[5], 3 * PAGE, MADV_WIPEONFORK);
  for (int i = 0; i < 6; i++) areas[i][0] = 1;
  // Pages of zeros that exist, between two that hold more. One area is locked.
  char *zeroed[2];
  for (int i = 0; i < 2; i++) {
    zeroed[i] = memset(mmap(NULL, 12 * PAGE, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0), 0, 12 * PAGE);
    zeroed[i][PAGE - 1] = zeroed[i][11 * PAGE] = 1;
  }
  mlock(zeroed[1], 12 * PAGE);
  await_snapshot();
  printf("memory:");
  for (int i = 0; i < 2; i++) printf(" %d%d%d", zeroed[i][PAGE - 1]++, zeroed[i][PAGE]++, zeroed[i][11 * PAGE]++);
  for (int i = 0; i < 6; i++) printf(" %d%d", areas[i][0]++, areas[i][2 * PAGE]++);
  char byte = 0;
  int status;
  pread(file, &byte, 1, 0);
  if (fork() == 0) _exit(areas[5][0]);
  wait(&status);
  printf(", file %d, wiped %d\n", byte, WEXITSTATUS(status));
  unlink("mapped");
}

static void files(void) {
  struct stat before, after;
  mkdir("folder", 0755), chdir("folder"), symlink("kept", "link");
  const int kept = open("kept", O_RDWR | O_CREAT, 0640), deleted = open("deleted", O_RDWR | O_CREAT, 0644), status_file = open("/proc/self/stat", O_RDONLY);
  write(kept, "abcdef", 6), lseek(kept, 2, SEEK_SET), link("kept", "twin"), fstat(kept, &before);
  write(deleted, "gone", 4), lseek(deleted, 0, SEEK_SET), unlink("deleted");
  await_snapshot();
  stat("link", &after);
  printf("files: %s %s %o %lu %d %d %d\n", take(kept), take(deleted), after.st_mode & 0777, after.st_nlink, access("new", F_OK),
         before.st_ino == after.st_ino && before.st_mtim.tv_nsec == after.st_mtim.tv_nsec, atoi(take(status_file)) == getpid());
  pwrite(kept, "changed and longer", 18, 0), pwrite(deleted, "back", 4, 0), fchmod(kept, 0400), fsync(deleted);
  // Every other seed also takes away the files and their folder.
  unsigned char coin;
  getrandom(&coin, 1, 0);
  if (coin & 1) unlink("kept"), unlink("twin"), unlink("link"), chdir(".."), rmdir("folder"), mkdir("folder", 0700), chdir("folder");
  close(open("new", O_CREAT, 0644));
}

static void locks(void) {
  const int whole = open("whole", O_RDWR | O_CREAT, 0644), part = open("part", O_RDWR | O_CREAT, 0644);
  struct flock range = { F_WRLCK, SEEK_SET, 10, 5 }, other = { F_WRLCK, SEEK_SET, 0, 0 };
  flock(whole, LOCK_EX), fcntl(part, F_SETLK, &range);
  if (fork() == 0) {
    close(whole);
    flock(open("whole", O_RDWR), LOCK_EX);
    fcntl(part, F_GETLK, &other);
    printf("locks: granted, %ld+%ld\n", other.l_start, other.l_len);
    exit(0);
  }
  // As in the JVM, only a mapping holds this lock.
  const int mapped = open("mapped-lock", O_RDWR | O_CREAT, 0644), rival = open("mapped-lock", O_RDWR);
  void *holder = mmap(NULL, 1, PROT_READ | PROT_WRITE, MAP_SHARED, mapped, 0);
  flock(mapped, LOCK_EX), close(mapped);
  await_snapshot();
  const int while_mapped = flock(rival, LOCK_SH | LOCK_NB);
  munmap(holder, 1);
  printf("locks: releasing, of a mapping %d %d\n", while_mapped, flock(rival, LOCK_EX | LOCK_NB));
  close(whole), wait(NULL);
}

static siginfo_t last_signal;
static void note_signal(int signal, siginfo_t *info, void *context) {
  last_signal = *info;
}

static void handle(int signal) {
  sigaction(signal, &(struct sigaction){ .sa_sigaction = note_signal, .sa_flags = SA_SIGINFO | SA_RESTART }, NULL);
}

static void signals(void) {
  sigset_t set, none;
  siginfo_t info;
  struct signalfd_siginfo from_file;
  sigemptyset(&none), sigemptyset(&set), sigaddset(&set, SIGRTMIN), sigaddset(&set, SIGUSR1), sigaddset(&set, SIGALRM);
  sigprocmask(SIG_BLOCK, &set, NULL);
  sigqueue(getpid(), SIGRTMIN, (union sigval){ 7 }), sigqueue(getpid(), SIGRTMIN, (union sigval){ 8 }), raise(SIGUSR1);
  sigset_t for_file = none, while_suspended = set;
  sigaddset(&for_file, SIGUSR2), sigprocmask(SIG_BLOCK, &for_file, NULL), sigdelset(&while_suspended, SIGALRM);
  const int file = signalfd(-1, &for_file, 0);
  handle(SIGALRM), ualarm(200000 + 10000 * turn, 0);
  sigsuspend(&while_suspended);
  printf("signals: %d", last_signal.si_signo);
  sigwaitinfo(&set, &info);
  printf(" %d from %s", info.si_signo, info.si_pid == getpid() ? "itself" : "another");
  for (int i = 0; i < 2; i++) sigwaitinfo(&set, &info), printf(" %d", info.si_value.sival_int);
  kill(getpid(), SIGUSR2), read(file, &from_file, sizeof from_file);
  printf(" %d\n", from_file.ssi_signo);
}

static pid_t start_child(int microseconds, int status) {
  const pid_t child = fork();
  if (child != 0) return child;
  if (status == 5) setpgid(0, 0), fork();
  usleep(microseconds);
  _exit(status);
}

static void children(void) {
  int status;
  siginfo_t info = { 0 };
  handle(SIGCHLD);
  const pid_t zombie = start_child(0, 3), later = start_child(500000, 4), group = start_child(5000000, 5), session = getsid(0);
  for (int i = 0; i < 20 + turn; i++) usleep(10000);
  printf("children: %d", waitpid(-1, &status, WNOHANG) == zombie ? WEXITSTATUS(status) : -1);
  printf(" %d %d", waitpid(-1, &status, WNOHANG), getpgid(group) == group && getsid(0) == session);
  kill(-group, SIGTERM), waitid(P_PGID, group, &info, WEXITED);
  printf(" %d", info.si_code == CLD_KILLED && info.si_pid == group ? info.si_status : -1);
  printf(" %d", wait(&status) == later && last_signal.si_pid == later && last_signal.si_code == CLD_EXITED ? last_signal.si_status : -1);
  printf(" %s\n", wait(NULL) < 0 && errno == ECHILD ? "none" : "more");
}

/** Two processes stay in a session and a group whose leader has ended. */
static void daemons(void) {
  int ends[2];
  pipe(ends);
  const pid_t leader = fork();
  if (leader == 0) {
    const pid_t group = setsid();
    if (fork() != 0) _exit(0);
    fork(), await_snapshot();
    dprintf(ends[1], "%d", getpgrp() == group && getsid(0) == group), pause();
  }
  close(ends[1]), waitpid(leader, NULL, 0), await_snapshot(), usleep(2000);
  const char *members = take(ends[0]);
  const int result = kill(-leader, SIGTERM);
  printf("daemons: %s %d %s\n", members, result, take(ends[0]));
}

/** What the runtime of Erlang has: memory that is mapped twice, and an item of an epoll that has fired its only shot. */
static void erlang(void) {
  const int file = memfd_create("code", 0), epoll = epoll_create1(0);
  int ends[2];
  struct epoll_event shot = { EPOLLIN | EPOLLONESHOT }, event;
  ftruncate(file, PAGE);
  volatile char *written = mmap(NULL, PAGE, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0), *seen = mmap(NULL, PAGE, PROT_READ, MAP_SHARED, file, 0);
  close(file), *written = 5;
  socketpair(AF_UNIX, SOCK_STREAM, 0, ends), epoll_ctl(epoll, EPOLL_CTL_ADD, ends[0], &shot);
  write(ends[1], "x", 1), epoll_wait(epoll, &event, 1, 0), take(ends[0]);
  await_snapshot();
  *written += 1, close(ends[1]);
  const int count = epoll_wait(epoll, &event, 1, 0);
  epoll_ctl(epoll, EPOLL_CTL_MOD, ends[0], &shot);
  printf("erlang: %d %d %d\n", *seen, count, epoll_wait(epoll, &event, 1, 0));
}

static __thread int own_number;
static void *work(void *pipe_end) {
  static char stack[65536];
  stack_t found;
  char name[16];
  own_number = 7;
  prctl(PR_SET_NAME, "worker"), sigaltstack(&(stack_t){ stack, 0, sizeof stack }, NULL);
  const char *text = take(*(int *)pipe_end);
  prctl(PR_GET_NAME, name), sigaltstack(NULL, &found);
  printf("threads: %s %d %s %d", text, own_number, name, found.ss_sp == stack);
  return NULL;
}

static void threads(void) {
  int ends[2];
  pthread_t thread;
  // Rounding up shows that the vector unit keeps its state.
  fesetround(FE_UPWARD);
  pipe(ends), pthread_create(&thread, NULL, work, ends);
  await_snapshot();
  write(ends[1], "woken", 5), pthread_join(thread, NULL);
  volatile double tiny = 1e-30;
  printf(" joined, rounds %s\n", 1 + tiny > 1 ? "up" : "down");
}

static void watches(void) {
  _Alignas(struct inotify_event) char bytes[256];
  const struct inotify_event *event = (void *)bytes;
  const int fd = inotify_init1(IN_NONBLOCK);
  mkdir("/tmp/watched", 0700);
  inotify_rm_watch(fd, inotify_add_watch(fd, "/tmp", IN_DELETE_SELF));
  inotify_add_watch(fd, "/tmp/watched", IN_CREATE | IN_DELETE | IN_OPEN), inotify_add_watch(fd, "/usr", IN_DELETE_SELF);
  inotify_rm_watch(fd, inotify_add_watch(fd, "/tmp", IN_DELETE_SELF));
  rename("/tmp/watched", "/tmp/moved"), read(fd, bytes, sizeof bytes);
  await_snapshot();
  printf("watches: %s", take(fd));
  mkdir("/tmp/moved/new", 0700), read(fd, bytes, sizeof bytes);
  printf(" %d %s %d", event->wd, event->name, inotify_add_watch(fd, "/usr", IN_DELETE_SELF));
  printf(" %d\n", inotify_add_watch(fd, "/tmp", IN_DELETE_SELF));
  rmdir("/tmp/moved/new"), rmdir("/tmp/moved");
}

/** Both children are saved while they block in the kernel. A signal ends the call of one, and restarts that of the other. */
static void interruptions(void) {
  const int lock = open("interrupted", O_RDWR | O_CREAT, 0644);
  pid_t waiters[2];
  int status;
  flock(lock, LOCK_EX);
  for (int i = 0; i < 2; i++) {
    sigaction(SIGUSR1, &(struct sigaction){ .sa_sigaction = note_signal, .sa_flags = SA_SIGINFO | (i == 1 ? SA_RESTART : 0) }, NULL);
    if ((waiters[i] = fork()) != 0) continue;
    close(lock);
    _exit(flock(open("interrupted", O_RDWR), LOCK_EX) == 0 ? 0 : errno);
  }
  // No process runs between the snapshot and the signals, so these find the calls as they were restored.
  usleep(70000);
  kill(waiters[0], SIGUSR1), kill(waiters[1], SIGUSR1), await_snapshot(), close(lock);
  printf("interruptions:");
  for (int i = 0; i < 2; i++) waitpid(waiters[i], &status, 0), printf(" %s", strerror(WEXITSTATUS(status)));
  puts("");
}

/** Fills a hole of a file, and makes a hole of its data. */
static void holes(void) {
  enum { HOLE = 200000, DATA = 500000, SIZE = 900000 };
  const int file = open("sparse", O_RDWR | O_CREAT, 0644);
  char bytes[2];
  posix_fallocate(file, 0, SIZE), pwrite(file, "\7", 1, DATA);
  await_snapshot();
  pread(file, bytes, 1, HOLE), pread(file, bytes + 1, 1, DATA);
  printf("holes: %d %d\n", bytes[0], bytes[1]);
  ftruncate(file, 0), pwrite(file, "\1", 1, HOLE), ftruncate(file, SIZE);
}

static void randomness(void) {
  unsigned before, after;
  getrandom(&before, sizeof before, 0);
  await_snapshot();
  getrandom(&after, sizeof after, 0);
  printf("random: %08x %08x\n", before, after);
}

int main(int argc, char **argv) {
  void (*const cases[])(void) = { pipes, sockets, epolls, memory, files, locks, signals, threads, children, watches, interruptions, randomness, holes, daemons, erlang };
  const char *obstacle = argc > 1 ? argv[1] : "";
  setvbuf(stdout, NULL, _IOLBF, 0);
  if (strcmp(obstacle, "fifo") == 0) mkfifo("/tmp/fifo", 0600), open("/tmp/fifo", O_RDWR);
  if (strcmp(obstacle, "subreaper") == 0) prctl(PR_SET_CHILD_SUBREAPER, 1);
  for (turn = 0; turn < sizeof cases / sizeof *cases; turn++)
    if (fork() == 0) return cases[turn](), 0;
  usleep(50000);
  puts("ready");
  while (wait(NULL) > 0) continue;
  pause();
}
