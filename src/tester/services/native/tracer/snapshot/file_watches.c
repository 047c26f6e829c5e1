/** The watches of an inotify(7) instance, with their numbers. */
#include "saved.h"

#include <poll.h>
#include <stdlib.h>
#include <sys/inotify.h>

struct file_watch {
  struct file_watch *next;
  int number;
  uint32_t mask;
  const char *path;
};

/** The kernel tells only the inode of a watch. These are the watched paths outside of the host's folder, each ended by NUL. */
static struct buffer outside_paths;

/** What saving the folder causes. */
static const uint32_t READ_EVENTS = IN_OPEN | IN_ACCESS | IN_CLOSE_NOWRITE;

/** No program can watch it, so a watch on it always gets a new number. */
#define UNWATCHED_PATH host_folder

static const char *find_outside_path(ino_t inode) {
  struct stat status;
  for (size_t at = 0; at < outside_paths.size; at += strlen(outside_paths.bytes + at) + 1)
    if (stat(outside_paths.bytes + at, &status) == 0 && status.st_ino == inode) return keep_text(outside_paths.bytes + at);
  return NULL;
}

void remember_watched_path(const char *real) {
  if (skip_folder(real, host_folder) == NULL) strcpy(extend_buffer(&outside_paths, strlen(real) + 1), real);
}

bool watches_for_reads(void) {
  for_each_thread(thread)
    for_each(descriptor, thread->tid == thread->pid ? inspect_descriptors(thread->pid) : NULL)
      for (const char *field = descriptor->info; (field = strstr(field, " mask:")) != NULL; field++)
        if (strtoul(field + strlen(" mask:"), NULL, 16) & READ_EVENTS) return true;
  return false;
}

/** Empties the queue, and returns the kinds of events that it had. */
static uint32_t drain_events(const struct open_file *inotify) {
  _Alignas(struct inotify_event) char bytes[PAGE_BYTES];
  uint32_t kinds = 0;
  for (ssize_t size; is_ready(inotify->fd, POLLIN) && (size = read(inotify->fd, bytes, sizeof bytes)) > 0;)
    for (ssize_t at = 0; at < size;) {
      const struct inotify_event *event = (void *)(bytes + at);
      kinds |= event->mask;
      at += (ssize_t)(sizeof *event + event->len);
    }
  return kinds;
}

static int add_watch(const struct open_file *inotify, const char *path, uint32_t mask) {
  const int number = inotify_add_watch(inotify->fd, path, mask | IN_DONT_FOLLOW);
  if (number < 0) give_up(RAISE_WATCH_LIMITS, "its tracer could not watch a file: %s", strerror(errno));
  return number;
}

/** The kernel counts the watches up, and does not reuse the number of one that was removed. */
static int skip_number(const struct open_file *inotify) {
  const int number = add_watch(inotify, UNWATCHED_PATH, IN_DELETE_SELF);
  inotify_rm_watch(inotify->fd, number);
  return number;
}

/** Parses lines like `inotify wd:3 ino:9e7e sdev:800013 mask:800afce`; see proc_pid_fdinfo(5). */
void save_watches(struct open_file *inotify) {
  if (drain_events(inotify) & ~(READ_EVENTS | IN_ISDIR))
    give_up(BE_READY_LATER, "it has not read all events of its file watcher");
  for (const char *line = inotify->info; (line = strstr(line, "\ninotify ")) != NULL; line++) {
    struct file_watch *watch = keep(sizeof *watch), **link = &inotify->watches;
    uint64_t inode;
    if (sscanf(line, " inotify wd:%x ino:%lx sdev:%*x mask:%x", (unsigned *)&watch->number, &inode, &watch->mask) != 3)
      give_up(REPORT_IT, "its tracer cannot read one of its file watchers");
    const struct entry *entry = find_entry(inode);
    watch->path = entry != NULL ? entry->path : find_outside_path(inode);
    if (watch->path == NULL) give_up(DO_WITHOUT, "it watches a file that has been deleted");
    while (*link != NULL && (*link)->number < watch->number) link = &(*link)->next;
    watch->next = *link;
    *link = watch;
  }
  inotify->next_watch_number = skip_number(inotify);
}

int create_inotify(void) {
  const int fd = inotify_init1(IN_CLOEXEC);
  if (fd < 0) give_up(RAISE_WATCH_LIMITS, "its tracer could not create a file watcher: %s", strerror(errno));
  return fd;
}

/** Comes last, so that the program gets no events of the restore. */
void restore_watches(const struct open_file *inotify) {
  const struct file_watch *watch = inotify->watches;
  for (int number = 1; number < inotify->next_watch_number; number++) {
    const bool is_used = watch != NULL && watch->number == number;
    if ((is_used ? add_watch(inotify, watch->path, watch->mask) : skip_number(inotify)) != number)
      give_up(REPORT_IT, "its tracer could not restore one of its file watchers");
    if (is_used) watch = watch->next;
  }
  drain_events(inotify);
}
