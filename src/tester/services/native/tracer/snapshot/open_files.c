/** Saves open files of every kind, and creates them anew for each run. */
#include "saved.h"

#include <stdlib.h>
#include <sys/eventfd.h>
#include <sys/epoll.h>
#include <sys/file.h>
#include <sys/ioctl.h>

uint64_t get_restored_inode(uint64_t inode) {
  for_each(file, get_snapshot()->files)
    if ((file->kind == PIPE || file->kind == SOCKET) && file->status.st_ino == inode) return file->new_inode;
  return inode;
}

/** Parses lines like `lock: 1: POSIX ADVISORY WRITE 42 08:01:1234 0 EOF`; see proc_locks(5). */
struct file_lock *parse_locks(const char *info, bool are_of_process) {
  struct file_lock *locks = NULL;
  for (const char *line = info; (line = strstr(line, "\nlock:")) != NULL; line++) {
    char kind[16], type[16], end[32];
    off_t start;
    if (sscanf(line, " lock: %*s %15s %*s %15s %*s %*s %ld %31s", kind, type, &start, end) != 4)
      give_up(REPORT_IT, "it holds an unknown kind of lock");
    if ((strcmp(kind, "POSIX") == 0) != are_of_process) continue;
    struct file_lock *lock = append(locks);
    lock->kind = are_of_process ? PROCESS_LOCK : strcmp(kind, "FLOCK") == 0 ? WHOLE_FILE_LOCK : OPEN_FILE_LOCK;
    lock->range.l_type = strcmp(type, "WRITE") == 0 ? F_WRLCK : F_RDLCK;
    lock->range.l_start = start;
    lock->range.l_len = strcmp(end, "EOF") == 0 ? 0 : atol(end) - start + 1;
  }
  return locks;
}

/** Containers refuse kcmp(2). Two descriptors share an open file if they share its status flags. */
static bool is_same_open_file(const struct open_file *file, int fd, const struct stat *status, int flags) {
  if (file->status.st_ino != status->st_ino || file->status.st_dev != status->st_dev || file->flags != flags) return false;
  if (flags & O_PATH) return true;
  fcntl(fd, F_SETFL, flags ^ O_NONBLOCK);
  const bool is_same = fcntl(file->fd, F_GETFL) != flags;
  fcntl(fd, F_SETFL, flags);
  return is_same;
}

static int reopen(int fd, int flags) {
  char path[32];
  sprintf(path, "/proc/self/fd/%d", fd);
  return open(path, (flags & ~O_NOFOLLOW) | O_CLOEXEC);
}

static bool is_deleted(const struct open_file *file) {
  return strstr(file->path, " (deleted)") != NULL;
}

static void save_named_file(struct open_file *file) {
  int id;
  file->offset = lseek(file->fd, 0, SEEK_CUR);
  file->locks = parse_locks(file->info, /* are_of_process */ false);
  // A mapping in a template would keep the open file, and so its locks.
  if (file->locks != NULL) {
    flock(file->fd, LOCK_UN);
    fcntl(file->fd, F_OFD_SETLK, &(struct flock){ .l_type = F_UNLCK });
  }
  file->entry = skip_folder(file->path, host_folder) == NULL ? NULL : find_entry(file->status.st_ino);
  const bool is_of_process = sscanf(file->path, "/proc/%d", &id) == 1 && find_thread(id) != NULL;
  file->kind = file->entry != NULL ? FOLDER_FILE : is_of_process ? PROCESS_FILE : OTHER_FILE;
  if (file->kind != OTHER_FILE) return;
  file->reference = raise_fd(reopen(file->fd, O_PATH));
  if (!S_ISREG(file->status.st_mode) || file->status.st_nlink > 0) return;
  const int fd = raise_fd(reopen(file->fd, O_RDONLY));
  file->contents = save_contents(fd);
  close(fd);
}

/** Takes over `fd`, a duplicate of the descriptor. */
struct open_file *save_open_file(int fd, const struct descriptor *descriptor) {
  struct stat status;
  const int flags = fcntl(fd, F_GETFL);
  require(fstat(fd, &status) == 0, "look at an open file");
  for_each(known, get_snapshot()->files)
    if (is_same_open_file(known, fd, &status, flags)) return close(fd), known;
  struct open_file *file = append(get_snapshot()->files);
  *file = (struct open_file){ .fd = fd, .path = descriptor->path, .info = descriptor->info, .status = status, .flags = flags };
  file->virtual_inode = find_inode_number(&status);
  if (!(flags & O_PATH)) {
    fcntl(fd, F_GETOWN_EX, &file->owner);
    file->owner_signal = fcntl(fd, F_GETSIG);
  }
  if (file->path[0] == '/') save_named_file(file);
  else if (strstr(file->path, "inotify") != NULL) file->kind = INOTIFY;
  else file->kind = S_ISFIFO(status.st_mode) ? PIPE : S_ISSOCK(status.st_mode) ? SOCKET : strstr(file->path, "[eventfd]") ? EVENT_COUNTER : EPOLL;
  return file;
}

/** The first open file of a pipe holds its contents. */
static struct open_file *find_first_end(const struct open_file *pipe) {
  struct open_file *first = get_snapshot()->files;
  while (first->kind != PIPE || first->status.st_ino != pipe->status.st_ino) first = first->next;
  return first;
}

static void drain_pipe(struct open_file *pipe) {
  int size = 0;
  pipe->pipe_size = fcntl(pipe->fd, F_GETPIPE_SZ);
  if (ioctl(pipe->fd, FIONREAD, &size) != 0 || size == 0) return;
  const int fd = raise_fd(reopen(pipe->fd, O_RDONLY | O_NONBLOCK));
  append(pipe->queue)->bytes = (struct iovec){ keep(size), size };
  require(read(fd, pipe->queue->bytes.iov_base, size) == size, "read a pipe");
  close(fd);
}

/** Takes what waits in the files, once all are known. The epolls come first, since the rest changes what is ready. */
void drain_open_files(void) {
  for_each(file, get_snapshot()->files)
    if (file->kind == EPOLL) save_epoll(file);
  for_each(file, get_snapshot()->files)
    if (file->kind == PIPE && find_first_end(file) == file) drain_pipe(file);
  for_each(file, get_snapshot()->files)
    if (file->kind == INOTIFY) save_watches(file);
  save_sockets();
  close_open_files();
}

void close_open_files(void) {
  for_each(file, get_snapshot()->files) {
    close(file->fd);
    file->fd = NO_FD;
  }
}

static void create_pipe(const struct open_file *first) {
  // See "Pipe capacity" in pipe(7).
  const int default_size = 16 * getpagesize();
  int ends[2];
  require(pipe2(ends, O_CLOEXEC | O_NONBLOCK) == 0, "create a pipe");
  if (first->pipe_size != default_size) require(fcntl(ends[0], F_SETPIPE_SZ, first->pipe_size) >= 0, "restore the size of a pipe");
  for_each(queued, first->queue) require(writev(ends[1], &queued->bytes, 1) == (ssize_t)queued->bytes.iov_len, "fill a pipe");
  bool is_taken[2] = { false, false };
  for_each(file, get_snapshot()->files) {
    if (file->kind != PIPE || file->status.st_ino != first->status.st_ino) continue;
    const int mode = file->flags & O_ACCMODE, end = mode == O_WRONLY;
    file->fd = raise_fd(mode == O_RDWR || is_taken[end] ? reopen(ends[0], mode | O_NONBLOCK) : dup(ends[end]));
    is_taken[end] |= mode != O_RDWR;
  }
  close(ends[0]);
  close(ends[1]);
}

/** The undo log has kept the file. It gets a name on the disk just long enough to be opened under it. */
static int open_deleted_file(const struct open_file *file) {
  char folder[PATH_MAX], path[PATH_MAX];
  struct stat status;
  require(join_path(folder, host_folder, "/var/tmp") && join_path(path, folder, "/.deleted") && stat(folder, &status) == 0 &&
          link(file->entry->path, path) == 0, "open a deleted file");
  const int fd = open(path, file->flags | O_CLOEXEC);
  unlink(path);
  utimensat(AT_FDCWD, folder, (struct timespec[]){ { 0, UTIME_OMIT }, status.st_mtim }, 0);
  return fd;
}

static int open_process_file(const struct open_file *file) {
  char path[PATH_MAX];
  int pid, tid, size = 0, task_size = 0;
  sscanf(file->path, "/proc/%d%n", &pid, &size);
  int length = sprintf(path, "/proc/%d", get_restored_id(pid));
  if (sscanf(file->path + size, "/task/%d%n", &tid, &task_size) == 1) length += sprintf(path + length, "/task/%d", get_restored_id(tid));
  snprintf(path + length, sizeof path - length, "%s", file->path + size + task_size);
  return open(path, file->flags | O_CLOEXEC);
}

static int open_named_file(const struct open_file *file) {
  if (file->kind == FOLDER_FILE) return is_deleted(file) ? open_deleted_file(file) : open(file->path, file->flags | O_CLOEXEC);
  if (file->kind == PROCESS_FILE) return open_process_file(file);
  if (file->contents.pages != NULL) {
    const int fd = raise_fd(reopen(file->reference, O_RDWR));
    restore_contents(fd, file->contents);
    close(fd);
  }
  return reopen(file->reference, file->flags);
}

static void create_named_file(struct open_file *file) {
  file->fd = raise_fd(open_named_file(file));
  if (file->offset > 0) require(lseek(file->fd, file->offset, SEEK_SET) == file->offset, "restore the position in a file");
  for_each(lock, file->locks) {
    const int operation = LOCK_NB | (lock->range.l_type == F_WRLCK ? LOCK_EX : LOCK_SH);
    require((lock->kind == WHOLE_FILE_LOCK ? flock(file->fd, operation) : fcntl(file->fd, F_OFD_SETLK, &lock->range)) == 0, "lock a file");
  }
}

static int create_event_counter(const struct open_file *file) {
  const char *count = strstr(file->info, "eventfd-count:"), *semaphore = strstr(file->info, "eventfd-semaphore: 1");
  const uint64_t value = strtoull(count + strlen("eventfd-count:"), NULL, 16);
  const int fd = eventfd(0, EFD_CLOEXEC | (semaphore != NULL ? EFD_SEMAPHORE : 0));
  return fd < 0 || value == 0 || eventfd_write(fd, value) == 0 ? fd : -1;
}

static void restore_settings(struct open_file *file) {
  struct stat status;
  if (file->owner.pid != 0) fcntl(file->fd, F_SETOWN_EX, &(struct f_owner_ex){ file->owner.type, get_restored_id(file->owner.pid) });
  if (file->owner_signal > 0) fcntl(file->fd, F_SETSIG, file->owner_signal);
  if (file->kind == FOLDER_FILE || file->kind == OTHER_FILE) return;
  if (file->kind != PROCESS_FILE) require(fcntl(file->fd, F_SETFL, file->flags) == 0, "restore the flags of a file");
  if (file->kind == EVENT_COUNTER || file->kind == EPOLL || file->kind == INOTIFY) return;
  require(fstat(file->fd, &status) == 0, "look at an open file");
  file->new_inode = status.st_ino;
  renumber_inode(&status, file->virtual_inode);
}

/** The forks must exist, since files may belong to them. */
void create_open_files(void) {
  create_sockets();
  for_each(file, get_snapshot()->files) {
    if (file->kind == PIPE && file->fd == NO_FD) create_pipe(file);
    else if (file->kind == EVENT_COUNTER) file->fd = raise_fd(create_event_counter(file));
    else if (file->kind == EPOLL) file->fd = raise_fd(epoll_create1(EPOLL_CLOEXEC));
    else if (file->kind == INOTIFY) file->fd = raise_fd(create_inotify());
    else if (file->kind <= OTHER_FILE) create_named_file(file);
    restore_settings(file);
  }
  for_each(file, get_snapshot()->files)
    if (file->kind == EPOLL) fill_epoll(file);
}
