/**
 * Gets duplicates of the program's descriptors. Containers refuse pidfd_getfd(2), and /proc cannot open sockets,
 * so without that call the thread is made to send its descriptor to the tracer (SCM_RIGHTS in unix(7)). That costs two stops.
 */
#include "call_instruction.h"
#include "sockets.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

/** A process sends through a socket at or above this number, out of the way of its own descriptors. */
enum { MIN_SENDER_DESCRIPTOR = 1000 };
enum { SECCOMP_STOP = SIGTRAP | PTRACE_EVENT_SECCOMP << 8, CALL_STOP = SIGTRAP | 0x80 };

/** A thread that makes system calls for the tracer, and the state to which it returns afterwards. */
struct detour {
  pid_t tid;
  struct registers registers;
  uint64_t signal_mask;
  /** Whether the thread was, and whether it is now, at the entry of a call. Otherwise it is at the exit of one. */
  bool was_at_entry, is_at_entry;
  bool has_missed_sigstop;
};

/** Resumes the thread until it stops with the code `wanted`. Returns false if it has been killed. */
static bool run_to_stop(struct detour *detour, int request, int wanted) {
  for (;;) {
    siginfo_t info;
    int status = 0;
    activity_count++;
    if (ptrace(request, detour->tid, 0, 0) != 0) return false;
    // The end of the thread is left for the main loop to collect.
    while (waitid(P_PID, detour->tid, &info, WEXITED | WSTOPPED | WNOWAIT | __WALL) != 0)
      if (errno != EINTR) return false;
    if (info.si_code != CLD_TRAPPED || waitpid(detour->tid, &status, __WALL) < 0) return false;
    if (status >> 8 == wanted) return true;
    if (status >> 8 == SIGSTOP) detour->has_missed_sigstop = true;
  }
}

/** The thread must be stopped at the entry or the exit of a system call. Signals wait until the detour ends. */
static struct detour begin_detour(const struct thread *thread) {
  const uint64_t all_signals = UINT64_MAX;
  struct detour detour = { .tid = thread->tid };
  siginfo_t stop = { 0 };
  read_registers(detour.tid, &detour.registers);
  ptrace(PTRACE_GETSIGINFO, detour.tid, 0, &stop);
  ptrace(PTRACE_GETSIGMASK, detour.tid, sizeof all_signals, &detour.signal_mask);
  ptrace(PTRACE_SETSIGMASK, detour.tid, sizeof all_signals, &all_signals);
  detour.was_at_entry = detour.is_at_entry = stop.si_code == SECCOMP_STOP;
  return detour;
}

static int64_t make_call(struct detour *detour, int number, uint64_t arg1, uint64_t arg2, uint64_t arg3) {
  struct registers call = detour->registers;
  call.number = number, call.arg1 = arg1, call.arg2 = arg2, call.arg3 = arg3;
  if (detour->is_at_entry) {
    write_registers(detour->tid, &call);
  } else {
    rewind_to_call(detour->tid, call);
    if (!run_to_stop(detour, PTRACE_SYSCALL, CALL_STOP)) return -ESRCH;
  }
  detour->is_at_entry = false;
  if (!run_to_stop(detour, PTRACE_SYSCALL, CALL_STOP)) return -ESRCH;
  read_registers(detour->tid, &call);
  return call.result;
}

static void end_detour(struct detour *detour) {
  if (detour->was_at_entry && !detour->is_at_entry) {
    rewind_to_call(detour->tid, detour->registers);
    run_to_stop(detour, PTRACE_CONT, SECCOMP_STOP);
  }
  write_registers(detour->tid, &detour->registers);
  ptrace(PTRACE_SETSIGMASK, detour->tid, sizeof detour->signal_mask, &detour->signal_mask);
  if (detour->has_missed_sigstop) syscall(SYS_tkill, detour->tid, SIGSTOP);
}

/** The socket at which the tracer receives descriptors, and its abstract address. */
static int inbox;
static struct unix_address inbox_address;

static void open_inbox(void) {
  const int yes = 1;
  inbox = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  inbox_address = (struct unix_address){ { .sun_family = AF_UNIX }, sizeof inbox_address.value };
  struct sockaddr *address = (struct sockaddr *)&inbox_address.value;
  // Without a name, the kernel chooses one.
  if (inbox < 0 || bind(inbox, address, sizeof(sa_family_t)) != 0 || getsockname(inbox, address, &inbox_address.size) != 0 ||
      setsockopt(inbox, SOL_SOCKET, SO_PASSCRED, &yes, sizeof yes) != 0)
    end_program("network-failed", errno);
}

/** Another process could take its name meanwhile, so a snapshot does without it. */
void close_inbox(void) {
  if (inbox != NO_FD) close(inbox);
  inbox = NO_FD;
}

/** Returns the descriptor that the process has sent, or NO_FD. Drops whatever others have sent. */
static int receive_descriptor(pid_t pid) {
  for (;;) {
    // The credentials come first, and there is room for one descriptor after them.
    struct {
      struct cmsghdr credentials_header;
      struct ucred credentials;
      _Alignas(size_t) struct cmsghdr rights_header;
      int fd;
    } control = { .fd = NO_FD };
    struct msghdr message = { .msg_control = &control, .msg_controllen = offsetof(typeof(control), fd) + sizeof(int) };
    if (recvmsg(inbox, &message, MSG_CMSG_CLOEXEC) < 0) return NO_FD;
    // The kernel drops a descriptor for which the tracer has no room; see unix(7).
    if (control.credentials.pid == pid && control.fd == NO_FD) end_program("shortage", EMFILE);
    if (control.credentials.pid == pid) return control.fd;
    if (control.fd != NO_FD) close(control.fd);
  }
}

static void send_descriptor(struct thread *thread, struct detour *detour, int sender, int descriptor) {
  struct request {
    struct msghdr header;
    struct cmsghdr rights_header;
    int descriptor;
    struct sockaddr_un address;
  } request, saved;
  const uint64_t scratch = scratch_address(thread);
  memset(&request, 0, sizeof request);
  request.header.msg_name = (void *)(scratch + offsetof(struct request, address));
  request.header.msg_namelen = inbox_address.size;
  request.header.msg_control = (void *)(scratch + offsetof(struct request, rights_header));
  request.header.msg_controllen = request.rights_header.cmsg_len = CMSG_LEN(sizeof descriptor);
  request.rights_header.cmsg_level = SOL_SOCKET;
  request.rights_header.cmsg_type = SCM_RIGHTS;
  request.descriptor = descriptor;
  request.address = inbox_address.value;
  // The caller may be using the scratch memory, and the address differs from run to run.
  if (!read_memory(thread->tid, scratch, &saved, sizeof saved)) return;
  write_memory(thread->tid, scratch, &request, sizeof request);
  make_call(detour, SYS_sendmsg, sender, scratch, MSG_DONTWAIT);
  write_memory(thread->tid, scratch, &saved, sizeof saved);
}

static struct thread *get_sender_owner(struct thread *thread) {
  struct thread *leader = find_thread(thread->pid);
  return leader == NULL ? thread : leader;
}

/** The program may have closed the socket, as execve does. */
static bool has_sender(struct thread *thread) {
  const struct thread *owner = get_sender_owner(thread);
  struct stat status;
  return owner->sender != NO_FD && stat_descriptor(thread, owner->sender, &status) && status.st_ino == owner->sender_inode;
}

/** Gives the process a socket to send through, unless it has one. Returns it, or a negated errno. */
static int find_sender(struct thread *thread, struct detour *detour, bool *is_temporary) {
  struct thread *owner = get_sender_owner(thread);
  struct stat status;
  if (has_sender(thread)) return owner->sender;
  // The filter tests the first argument of `socket`, and may see that of a call that is replaced. So another call goes first.
  if (detour->is_at_entry) make_call(detour, SYS_getpid, 0, 0, 0);
  const int low = (int)make_call(detour, SYS_socket, AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  if (low < 0) return low;
  const int high = (int)make_call(detour, SYS_fcntl, low, F_DUPFD_CLOEXEC, MIN_SENDER_DESCRIPTOR);
  *is_temporary = high < 0 || !stat_descriptor(thread, high, &status);
  if (*is_temporary) return low;
  make_call(detour, SYS_close, low, 0, 0);
  owner->sender_inode = status.st_ino;
  return owner->sender = high;
}

/** Needs no stop. Returns NO_FD if the kernel refuses. For any thread but the first it needs Linux 6.9; see pidfd_open(2). */
int duplicate_by_pidfd(struct thread *thread, int descriptor) {
  enum { CALL_PIDFD_OPEN = 434, CALL_PIDFD_GETFD = 438, OF_THREAD = O_EXCL };
  if (thread->pidfd == NO_FD) thread->pidfd = (int)syscall(CALL_PIDFD_OPEN, thread->tid, thread->tid == thread->pid ? 0 : OF_THREAD);
  if (thread->pidfd < 0) return NO_FD;
  const int fd = (int)syscall(CALL_PIDFD_GETFD, thread->pidfd, descriptor, 0);
  return fd < 0 ? NO_FD : fd;
}

/**
 * Duplicates a program's descriptor into the tracer. The caller closes it. Returns NO_FD on failure.
 * Only for `before` and `after` handlers of the thread, before they change its call.
 */
int duplicate_descriptor(struct thread *thread, int descriptor) {
  // A program can see its sender, so it gets one on every machine.
  const int taken = has_sender(thread) && descriptor != get_sender_owner(thread)->sender ? duplicate_by_pidfd(thread, descriptor) : NO_FD;
  activity_count++;
  if (taken != NO_FD) return taken;
  if (inbox == NO_FD) open_inbox();
  bool is_temporary = false;
  struct detour detour = begin_detour(thread);
  const int sender = find_sender(thread, &detour, &is_temporary);
  if (sender >= 0 && sender != descriptor) send_descriptor(thread, &detour, sender, descriptor);
  if (is_temporary) make_call(&detour, SYS_close, sender, 0, 0);
  end_detour(&detour);
  return receive_descriptor(thread->pid);
}

/** Closes a descriptor of the program. Only for `before` and `after` handlers of the thread. */
void close_descriptor(struct thread *thread, int descriptor) {
  struct detour detour = begin_detour(thread);
  make_call(&detour, SYS_close, descriptor, 0, 0);
  end_detour(&detour);
}

/** Has the thread make a call with four arguments, which must not block. No handler sees it. Only for handlers of the thread. */
int64_t make_extra_call(struct thread *thread, const struct registers *call) {
  struct detour detour = begin_detour(thread);
  const struct registers original = detour.registers;
  detour.registers.arg4 = call->arg4;
  const int64_t result = make_call(&detour, call->number, call->arg1, call->arg2, call->arg3);
  detour.registers = original;
  end_detour(&detour);
  return result;
}

/** Whether the descriptor in the call's first argument has O_NONBLOCK set; see proc_pid_fdinfo(5). */
bool is_nonblocking(struct thread *thread) {
  char path[64], text[64] = { 0 };
  snprintf(path, sizeof path, "/proc/%d/fdinfo/%d", thread->tid, (int)thread->call.arg1);
  const int fd = open(path, O_RDONLY | O_CLOEXEC);
  if (fd < 0) return false;
  const char *flags = read(fd, text, sizeof text - 1) > 0 ? strstr(text, "flags:") : NULL;
  close(fd);
  return flags != NULL && strtol(flags + strlen("flags:"), NULL, 8) & O_NONBLOCK;
}

/** Event loops wait all the time, so their duplicates are kept. Unlike a socket's, these keep nobody waiting for a close. */
enum { MAX_KEPT_EPOLLS = 64 };
static struct kept_epoll {
  int thread_id, descriptor, fd;
} kept_epolls[MAX_KEPT_EPOLLS];

/** A thread that waits on the duplicate becomes its owner. */
static void release_epoll(struct kept_epoll *kept) {
  struct thread *user = NULL;
  for_each_thread(thread)
    if (thread->wait.fd == kept->fd) user = thread;
  if (user != NULL) user->wait.is_fd_borrowed = false;
  else close(kept->fd);
  kept->fd = NO_FD;
}

/** Like `duplicate_descriptor`, for the epoll(7) instance in the call's first argument. The caller must not close it. */
int borrow_epoll(struct thread *thread) {
  static unsigned next_slot;
  const int descriptor = (int)thread->call.arg1;
  struct kept_epoll *kept = kept_epolls, *const end = kept_epolls + MAX_KEPT_EPOLLS;
  while (kept < end && (kept->fd == NO_FD || kept->thread_id != thread->virtual_id || kept->descriptor != descriptor)) kept++;
  if (kept == end) {
    kept = &kept_epolls[next_slot++ % MAX_KEPT_EPOLLS];
    if (kept->fd != NO_FD) release_epoll(kept);
    *kept = (struct kept_epoll){ thread->virtual_id, descriptor, duplicate_descriptor(thread, descriptor) };
  }
  return kept->fd;
}

/**
 * The kernel keeps an item that was ready in its list until somebody asks, and such an item overtakes others. A snapshot
 * cannot see those, so asking makes a run the same with and without one.
 */
void drop_stale_epoll_items(void) {
  for (struct kept_epoll *kept = kept_epolls; kept < kept_epolls + MAX_KEPT_EPOLLS; kept++)
    if (kept->fd != NO_FD) is_ready(kept->fd, POLLIN);
}

/** epoll_create and epoll_create1. The new instance may get the number of one that was closed. */
enum action before_epoll_create(struct thread *thread) {
  for (struct kept_epoll *kept = kept_epolls; kept < kept_epolls + MAX_KEPT_EPOLLS; kept++) {
    const struct thread *user = kept->fd == NO_FD ? NULL : find_thread(to_real_id(kept->thread_id));
    if (kept->fd == NO_FD || (user != NULL && user->pid != thread->pid)) continue;
    release_epoll(kept);
  }
  return CONTINUE;
}
