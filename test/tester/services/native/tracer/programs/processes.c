/**
 * Usage: processes [CASE]. Runs a case on processes, signals, timers or ids, or lists their names. A case prints
 * the same with and without the tracer, however busy the machine is.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <semaphore.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

#define SHOW(expression) printf("%s = %ld\n", #expression, (long)(expression))
/** The result of a call, or its negated errno. */
#define RESULT(call) ({ long result_ = (call); result_ < 0 ? -errno : result_; })
#define CHILD(code) ({ pid_t child_ = fork(); if (child_ == 0) { code; _exit(0); } child_; })
#define CASE(name) \
  static void name(void); \
  __attribute__((constructor)) static void add_##name(void) { cases[case_count++] = (struct test_case){ #name, name }; } \
  static void name(void)

static struct test_case {
  const char *name;
  void (*run)(void);
} cases[64];
static int case_count;

static volatile sig_atomic_t handled_count;
static siginfo_t info;
static int ends[2];
static sem_t semaphore;

static void record_signal(int signal, siginfo_t *signal_info, void *context) {
  info = *signal_info;
  handled_count++;
}

/** Unblocks the main thread's call at the third signal. */
static void release_at_third(int signal, siginfo_t *signal_info, void *context) {
  if (++handled_count != 3) return;
  write(ends[1], "x", 1);
  sem_post(&semaphore);
}

static void handle(int signal, void (*handler)(int, siginfo_t *, void *), int flags) {
  sigaction(signal, &(struct sigaction){ .sa_sigaction = handler, .sa_flags = SA_SIGINFO | flags }, NULL);
}

static sigset_t *block(int signal) {
  static sigset_t set;
  sigaddset(&set, signal);
  sigprocmask(SIG_BLOCK, &set, NULL);
  return &set;
}

/** Signals keep coming, so one of them finds the program in its call. */
static void keep_interrupting(void (*handler)(int, siginfo_t *, void *), int flags) {
  handle(SIGALRM, handler, flags);
  setitimer(ITIMER_REAL, &(struct itimerval){ { 0, 10000 }, { 0, 10000 } }, NULL);
}

static void await_handler(void) {
  sigset_t none;
  sigemptyset(&none);
  while (handled_count == 0) sigsuspend(&none);
}

static int status_of(pid_t child, int options) {
  int status = 0;
  return waitpid(child, &status, options) == child ? status : -errno;
}

static long read_byte(void) {
  char byte;
  return RESULT(read(ends[0], &byte, 1));
}

static pthread_t start(void *(*run)(void *), void *argument) {
  pthread_t thread;
  pthread_create(&thread, NULL, run, argument);
  return thread;
}

static long join(pthread_t thread) {
  void *result;
  pthread_join(thread, &result);
  return (long)result;
}

static void *wait_for_signal(void *set) { return (void *)(long)sigwaitinfo(set, &info); }
static void *read_in_thread(void *unused) { return (void *)read_byte(); }
static void *has_own_id(void *unused) { return (void *)(long)(gettid() != getpid() && sched_getscheduler(gettid()) >= 0); }
static void post(union sigval value) { sem_post(value.sival_ptr); }

static timer_t start_timer(struct sigevent event) {
  timer_t timer;
  timer_create(CLOCK_MONOTONIC, &event, &timer);
  timer_settime(timer, 0, &(struct itimerspec){ .it_value = { 0, 5000000 } }, NULL);
  return timer;
}

// Waiting for signals
CASE(sigwait_takes_pending) { sigset_t *set = block(SIGUSR1); raise(SIGUSR1); SHOW(sigwaitinfo(set, &info)); SHOW(info.si_pid == getpid()); }
CASE(sigwait_times_out) { SHOW(RESULT(sigtimedwait(block(SIGUSR1), NULL, &(struct timespec){ 0, 5000000 }))); }
CASE(sigwait_polls) { SHOW(RESULT(sigtimedwait(block(SIGUSR1), NULL, &(struct timespec){ 0 }))); }
CASE(sigwait_is_interrupted) { keep_interrupting(record_signal, SA_RESTART); SHOW(RESULT(sigwaitinfo(block(SIGUSR1), NULL))); }
CASE(sigwait_for_alarm) { sigset_t *set = block(SIGALRM); ualarm(5000, 0); SHOW(sigwaitinfo(set, NULL)); }
CASE(sigwait_for_child) {
  sigset_t *set = block(SIGCHLD);
  pid_t child = CHILD(usleep(5000); _exit(3));
  SHOW(sigwaitinfo(set, &info)); SHOW(info.si_pid == child); SHOW(info.si_status);
}
CASE(sigwait_thread_takes_process_signal) {
  pthread_t thread = start(wait_for_signal, block(SIGTERM));
  usleep(5000); kill(getpid(), SIGTERM); SHOW(join(thread));
}
CASE(sigwait_thread_takes_own_signal) {
  pthread_t thread = start(wait_for_signal, block(SIGUSR2));
  usleep(5000); pthread_kill(thread, SIGUSR2); SHOW(join(thread));
}
CASE(sigqueue_carries_values_in_order) {
  sigset_t *set = block(SIGRTMIN);
  pid_t child = CHILD(for (int i = 1; i <= 2; i++) sigqueue(getppid(), SIGRTMIN, (union sigval){ i }));
  for (int i = 0; i < 2; i++) { sigwaitinfo(set, &info); SHOW(info.si_value.sival_int); SHOW(info.si_pid == child); }
}
CASE(signalfd_names_sender) {
  struct signalfd_siginfo taken;
  int fd = signalfd(-1, block(SIGUSR1), 0);
  pid_t child = CHILD(kill(getppid(), SIGUSR1));
  read(fd, &taken, sizeof taken); SHOW(taken.ssi_signo); SHOW((pid_t)taken.ssi_pid == child);
}

// Interrupted calls
CASE(read_restarts) { keep_interrupting(release_at_third, SA_RESTART); SHOW(read_byte()); }
CASE(read_is_interrupted) { keep_interrupting(record_signal, 0); SHOW(read_byte()); }
CASE(wait_restarts) { pid_t child = CHILD(read_byte(); _exit(4)); keep_interrupting(release_at_third, SA_RESTART); SHOW(status_of(child, 0)); }
CASE(wait_is_interrupted) { pid_t child = CHILD(read_byte()); keep_interrupting(record_signal, 0); SHOW(status_of(child, 0)); kill(child, SIGKILL); }
CASE(semaphore_restarts) { keep_interrupting(release_at_third, SA_RESTART); SHOW(RESULT(sem_wait(&semaphore))); }
CASE(semaphore_is_interrupted) { keep_interrupting(record_signal, 0); SHOW(RESULT(sem_wait(&semaphore))); }
CASE(poll_never_restarts) { keep_interrupting(record_signal, SA_RESTART); SHOW(RESULT(poll(NULL, 0, -1))); }
CASE(sleep_never_restarts) {
  struct timespec left = { 0 };
  keep_interrupting(record_signal, SA_RESTART);
  SHOW(RESULT(nanosleep(&(struct timespec){ 1000 }, &left))); SHOW(left.tv_sec > 900);
}
CASE(pause_ends) { keep_interrupting(record_signal, SA_RESTART); SHOW(RESULT(pause())); }
CASE(ppoll_unblocks_signal) {
  sigset_t none;
  sigemptyset(&none); block(SIGALRM); keep_interrupting(record_signal, 0);
  SHOW(RESULT(ppoll(NULL, 0, NULL, &none)));
}
CASE(thread_is_cancelled) { pthread_t thread = start(read_in_thread, NULL); usleep(5000); pthread_cancel(thread); SHOW(join(thread) == (long)PTHREAD_CANCELED); }

// Stopping and ending
CASE(stop_and_continue_are_reported) {
  pid_t child = CHILD(read_byte(); _exit(5));
  kill(child, SIGSTOP); SHOW(status_of(child, WUNTRACED));
  kill(child, SIGCONT); SHOW(status_of(child, WCONTINUED));
  write(ends[1], "x", 1); SHOW(status_of(child, 0));
}
CASE(stopped_child_does_nothing) {
  pid_t child = CHILD(raise(SIGSTOP); write(ends[1], "x", 1));
  waitid(P_PID, child, &info, WSTOPPED); SHOW(info.si_code); SHOW(info.si_pid == child);
  SHOW(poll(&(struct pollfd){ ends[0], POLLIN }, 1, 20));
  kill(child, SIGCONT); SHOW(read_byte()); SHOW(status_of(child, 0));
}
CASE(stopped_child_is_killed) { pid_t child = CHILD(raise(SIGSTOP)); status_of(child, WUNTRACED); kill(child, SIGKILL); SHOW(status_of(child, 0)); }
CASE(stop_does_not_end_sleep) {
  pid_t child = CHILD(_exit(usleep(50000) != 0));
  usleep(5000); kill(child, SIGSTOP); kill(child, SIGCONT); SHOW(status_of(child, 0));
}
CASE(threads_are_killed) { pid_t child = CHILD(join(start(read_in_thread, NULL))); usleep(5000); kill(child, SIGKILL); SHOW(status_of(child, 0)); }
CASE(child_kills_itself) { SHOW(status_of(CHILD(raise(SIGKILL)), 0)); }
CASE(group_is_ended) { pid_t child = CHILD(read_byte()); setpgid(child, child); SHOW(kill(-child, SIGTERM)); SHOW(status_of(child, 0)); }
CASE(closed_pipe_ends_writer) { close(ends[0]); SHOW(status_of(CHILD(write(ends[1], "x", 1)), 0)); }
CASE(spawned_program_exits) {
  pid_t child;
  posix_spawn(&child, "/bin/sh", NULL, NULL, (char *[]){ "sh", "-c", "exit 7", NULL }, environ); SHOW(status_of(child, 0));
}

// Ids
CASE(handler_sees_sender) { block(SIGUSR1); handle(SIGUSR1, record_signal, 0); pid_t child = CHILD(kill(getppid(), SIGUSR1)); await_handler(); SHOW(info.si_pid == child); }
CASE(handler_sees_child) { block(SIGCHLD); handle(SIGCHLD, record_signal, 0); pid_t child = CHILD(_exit(2)); await_handler(); SHOW(info.si_pid == child); SHOW(info.si_status); }
CASE(waitid_names_child) { pid_t child = CHILD(_exit(6)); waitid(P_ALL, 0, &info, WEXITED); SHOW(info.si_pid == child); SHOW(info.si_status); }
CASE(group_has_one_id) { SHOW(getpgrp() == getpgid(0)); status_of(CHILD(setpgid(0, 0); SHOW(getpgrp() == getpid())), 0); }
CASE(session_has_id_of_leader) { status_of(CHILD(SHOW(setsid() == getpid()); SHOW(getsid(0) == getpid())), 0); }
CASE(priority_of_child) {
  pid_t child = CHILD(read_byte());
  SHOW(RESULT(setpriority(PRIO_PROCESS, child, 19))); SHOW(getpriority(PRIO_PROCESS, child)); kill(child, SIGKILL);
}
CASE(limits_by_id) { struct rlimit limit; SHOW(RESULT(prlimit(getpid(), RLIMIT_NOFILE, NULL, &limit))); }
CASE(scheduling_by_id) { struct sched_param value; SHOW(RESULT(sched_getparam(getpid(), &value))); SHOW(join(start(has_own_id, NULL))); }
CASE(ended_child_is_unknown) { pid_t child = CHILD(); status_of(child, 0); SHOW(RESULT(kill(child, 0))); SHOW(RESULT(sched_getscheduler(child))); }

// Timers and devices
CASE(timer_carries_value) {
  sigset_t *set = block(SIGUSR1);
  timer_t timer = start_timer((struct sigevent){ .sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGUSR1, .sigev_value = { 42 } });
  sigwaitinfo(set, &info); SHOW(info.si_code); SHOW(info.si_value.sival_int); SHOW(RESULT(timer_getoverrun(timer)));
}
CASE(timer_starts_thread) {
  start_timer((struct sigevent){ .sigev_notify = SIGEV_THREAD, .sigev_notify_function = post, .sigev_value.sival_ptr = &semaphore });
  SHOW(sem_wait(&semaphore));
}
CASE(timer_file_expires_once) {
  long count = 0;
  int fd = timerfd_create(CLOCK_MONOTONIC, 0);
  timerfd_settime(fd, 0, &(struct itimerspec){ .it_value = { 0, 5000000 } }, NULL);
  read(fd, &count, sizeof count); SHOW(count);
}
CASE(random_device_fills_parts) {
  char a[3], b[5];
  int fd = open("/dev/urandom", O_RDONLY);
  SHOW(readv(fd, (struct iovec[]){ { a, sizeof a }, { b, sizeof b } }, 2)); SHOW(pread(fd, b, sizeof b, 9));
}
CASE(unknown_call_fails) { SHOW(RESULT(syscall(400))); SHOW(RESULT(syscall(5000))); }

int main(int argc, char **argv) {
  setvbuf(stdout, NULL, _IOLBF, 0);
  pipe(ends);
  sem_init(&semaphore, 0, 0);
  for (int i = 0; i < case_count; i++) {
    if (argc == 1) puts(cases[i].name);
    else if (strcmp(argv[1], cases[i].name) == 0) cases[i].run();
  }
  return 0;
}
