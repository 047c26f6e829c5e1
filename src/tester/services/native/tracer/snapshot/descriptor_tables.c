/**
 * Which descriptor of which process leads to which open file. The tracer's own are saved like those of the program.
 * A template holds none of them, so that a close in a run is the last one.
 */
#include "saved.h"

#include <dirent.h>
#include <stdlib.h>
#include <sys/resource.h>

/** Linux allows 253 (SCM_MAX_FD in unix(7)), and the sendmsg of musl a few less. */
enum { MAX_FDS_PER_MESSAGE = 240, MAX_FIRST_HIGH_FD = 8192 };

/** Saved descriptors have lower numbers. From here on are those that the tracer holds for snapshots. */
static int first_high_fd;
/** What the tracer had open before the program started, and keeps through all runs. */
static struct buffer permanent_fds;

/** Moves a descriptor out of the way of saved ones. Passes on the failure of the call that returned it. */
int raise_fd(int fd) {
  require(fd >= 0, "create an open file");
  const int high = fcntl(fd, F_DUPFD_CLOEXEC, first_high_fd);
  require(high >= 0, "keep an open file (check ulimit -n)");
  close(fd);
  return high;
}

#define for_each_number(name, numbers) for (const int *name = (int *)(numbers).bytes; (char *)name < (numbers).bytes + (numbers).size; name++)

static bool is_outside_run(int fd) {
  for_each_number(permanent, permanent_fds)
    if (*permanent == fd) return true;
  return fd >= first_high_fd;
}

/** In ascending order. Of the tracer's own, only those that belong to the run. */
static struct buffer list_numbers(pid_t pid) {
  char path[64];
  struct buffer numbers = { 0 };
  const bool is_own = pid == getpid();
  sprintf(path, "/proc/%d/fd", pid);
  DIR *stream = opendir(path);
  require(stream != NULL, "list open files");
  for (struct dirent *found; (found = readdir(stream)) != NULL;) {
    const int number = atoi(found->d_name);
    if (found->d_name[0] == '.' || (is_own && (number == dirfd(stream) || is_outside_run(number)))) continue;
    memcpy(extend_buffer(&numbers, sizeof number), &number, sizeof number);
  }
  closedir(stream);
  return numbers;
}

void list_permanent_descriptors(void) {
  struct rlimit limit = { 0 };
  getrlimit(RLIMIT_NOFILE, &limit);
  first_high_fd = limit.rlim_cur / 2 < MAX_FIRST_HIGH_FD ? limit.rlim_cur / 2 : MAX_FIRST_HIGH_FD;
  permanent_fds = list_numbers(getpid());
}

void close_run_descriptors(void) {
  const struct buffer numbers = list_numbers(getpid());
  for_each_number(number, numbers) close(*number);
  free(numbers.bytes);
}

static void check_descriptor(const char *link, const struct descriptor *descriptor) {
  const char *path = descriptor->path, *passed_count = strstr(descriptor->info, "scm_fds:");
  struct stat status;
  if (strncmp(path, "anon_inode:", strlen("anon_inode:")) == 0 && strstr(path, "[eventfd]") == NULL && strstr(path, "[eventpoll]") == NULL &&
      strstr(path, "inotify") == NULL)
    give_up(DO_WITHOUT, "it uses %s", path + strlen("anon_inode:"));
  if (path[0] == '/' && stat(link, &status) == 0 && S_ISFIFO(status.st_mode)) give_up(DO_WITHOUT, "it has a named pipe open");
  if (passed_count != NULL && atoi(passed_count + strlen("scm_fds:")) != 0)
    give_up(BE_READY_LATER, "it is just passing a descriptor over a socket");
  if (strstr(descriptor->info, " LEASE ") != NULL) give_up(DO_WITHOUT, "it holds a lease on a file");
}

struct descriptor *inspect_descriptors(pid_t pid) {
  struct descriptor *descriptors = NULL;
  const struct buffer numbers = list_numbers(pid);
  for_each_number(number, numbers) {
    char link[64], path[PATH_MAX] = "";
    if (*number >= first_high_fd) give_up("raise ulimit -n", "it has a descriptor with the number %d", *number);
    sprintf(link, "/proc/%d/fd/%d", pid, *number);
    require(readlink(link, path, sizeof path - 1) > 0, "look at an open file");
    struct descriptor *descriptor = append(descriptors);
    descriptor->number = *number;
    descriptor->path = keep_text(path);
    descriptor->info = keep_text(read_text("/proc/%d/fdinfo/%d", pid, *number));
    descriptor->closes_on_exec = strtol(strstr(descriptor->info, "flags:") + strlen("flags:"), NULL, 8) & O_CLOEXEC;
    descriptor->locks = parse_locks(descriptor->info, /* are_of_process */ true);
    check_descriptor(link, descriptor);
  }
  return descriptors;
}

void save_descriptors(pid_t pid, struct descriptor *descriptors) {
  for_each(descriptor, descriptors) {
    const int fd = pid == getpid() ? raise_fd(dup(descriptor->number)) : take_descriptor(pid, descriptor->number);
    descriptor->file = save_open_file(fd, descriptor);
  }
}

void replace_descriptors_by_channel(struct process *process) {
  int pair[2];
  const uint64_t address = add_data(NULL, sizeof pair);
  add_call(SYS_socketpair, AF_UNIX, SOCK_DGRAM, 0, address);
  run_calls(process->pid);
  require(read_memory(process->pid, address, pair, sizeof pair), "read from a process");
  process->tracer_channel = take_descriptor(process->pid, pair[0]);
  // It must lie above the numbers 0, 1, 2 … that a fork receives its files under. Low numbers keep its table small.
  for_each(descriptor, process->descriptors) process->channel++;
  process->channel++;
  const struct buffer numbers = list_numbers(process->pid);
  for_each_number(number, numbers)
    if (*number != pair[1]) add_call(SYS_close, *number);
  if (pair[1] != process->channel) {
    add_call(SYS_dup3, pair[1], process->channel);
    add_call(SYS_close, pair[1]);
  }
  run_calls(process->pid);
}

/** Sends the files of up to MAX_FDS_PER_MESSAGE descriptors, and returns the next one. */
static const struct descriptor *send_files(const struct process *process, const struct descriptor *next) {
  struct {
    struct cmsghdr header;
    int fds[MAX_FDS_PER_MESSAGE + 1];
  } control;
  int count = 0;
  for (; next != NULL && count < MAX_FDS_PER_MESSAGE; next = next->next) control.fds[count++] = next->file->fd;
  control.header = (struct cmsghdr){ .cmsg_len = CMSG_LEN(count * sizeof(int)), .cmsg_level = SOL_SOCKET, .cmsg_type = SCM_RIGHTS };
  struct msghdr message = { .msg_control = &control, .msg_controllen = CMSG_SPACE(count * sizeof(int)) };
  require(sendmsg(process->tracer_channel, &message, MSG_DONTWAIT) == 0, "send its open files");
  message.msg_control = (void *)add_data(NULL, message.msg_controllen);
  add_call(SYS_recvmsg, process->channel, add_data(&message, sizeof message), MSG_DONTWAIT | MSG_CMSG_CLOEXEC);
  return next;
}

/** The files have arrived as 0, 1, 2 …, so from the last one down each can move to its own number. */
static void add_move_calls(const struct descriptor *descriptor, int index) {
  if (descriptor == NULL) return;
  add_move_calls(descriptor->next, index + 1);
  if (descriptor->number == index) return (void)add_call(SYS_fcntl, index, F_SETFD, descriptor->closes_on_exec ? FD_CLOEXEC : 0);
  add_call(SYS_dup3, index, descriptor->number, descriptor->closes_on_exec ? O_CLOEXEC : 0);
  add_call(SYS_close, index);
}

/** For a fork. */
void add_descriptor_calls(const struct process *process) {
  for (const struct descriptor *next = process->descriptors; next != NULL;) next = send_files(process, next);
  add_call(SYS_close, process->channel);
  add_move_calls(process->descriptors, 0);
  // Last, since closing any descriptor of a file releases these locks.
  for_each(descriptor, process->descriptors)
    for_each(lock, descriptor->locks) add_call(SYS_fcntl, descriptor->number, F_SETLK, add_data(&lock->range, sizeof lock->range));
}

void restore_own_descriptors(void) {
  for_each(descriptor, get_snapshot()->own_descriptors)
    require(dup3(descriptor->file->fd, descriptor->number, descriptor->closes_on_exec ? O_CLOEXEC : 0) >= 0, "restore its own open files");
}
