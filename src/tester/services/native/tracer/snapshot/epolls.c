/** What an epoll(7) instance watches, and which of that it is about to report, in order. */
#include "saved.h"

#include <poll.h>
#include <stdlib.h>
#include <sys/epoll.h>

struct epoll_item {
  struct epoll_item *next;
  /** The kernel knows an item by its file and the number under which that was added. */
  const struct open_file *file;
  int number;
  struct epoll_event event;
  /** Counts from 1 along the list of items that are ready. 0 for the others. */
  int ready_position;
};

static const struct open_file *find_by_number(const struct descriptor *descriptors, int number) {
  for_each(descriptor, descriptors)
    if (descriptor->number == number) return descriptor->file;
  return NULL;
}

static const struct open_file *find_watched_file(const struct open_file *epoll, int number, ino_t inode) {
  for_each(process, get_snapshot()->processes) {
    const struct open_file *file = find_by_number(process->descriptors, number);
    if (file == NULL || file->status.st_ino != inode) continue;
    for_each(descriptor, process->descriptors)
      if (descriptor->file == epoll) return file;
  }
  // The descriptor has been closed, but another one keeps the file open.
  for_each(file, get_snapshot()->files)
    if (file->kind == SOCKET && file->status.st_ino == inode) return file;
  return NULL;
}

static bool is_used_by_program(const struct open_file *epoll) {
  for_each(process, get_snapshot()->processes)
    for_each(descriptor, process->descriptors)
      if (descriptor->file == epoll) return true;
  return false;
}

static void find_ready_items(struct open_file *epoll, int item_count) {
  struct epoll_event *events = calloc(item_count, sizeof *events);
  const int count = epoll_wait(epoll->fd, events, item_count, 0);
  for (int i = 0; i < count; i++) {
    int match_count = 0;
    for_each(item, epoll->items)
      if (item->event.data.u64 == events[i].data.u64) item->ready_position = i + 1, match_count++;
    if (match_count != 1) give_up(REPORT_IT, "its tracer cannot tell the files of one of its epolls apart");
  }
}

/** Parses lines like `tfd: 5 events: 19 data: 5 pos:0 ino:61af sdev:7`; see proc_pid_fdinfo(5). */
void save_epoll(struct open_file *epoll) {
  int count = 0;
  // The tracer may still have a duplicate of one that the program has closed.
  if (!is_used_by_program(epoll)) return;
  for (const char *line = epoll->info; (line = strstr(line, "\ntfd:")) != NULL; line++, count++) {
    struct epoll_item *item = append(epoll->items);
    uint64_t data, inode;
    unsigned events;
    if (sscanf(line, " tfd: %d events: %x data: %lx pos:%*d ino:%lx", &item->number, &events, &data, &inode) != 4)
      give_up(REPORT_IT, "its tracer cannot read one of its epolls");
    item->event = (struct epoll_event){ events, { .u64 = data } };
    item->file = find_watched_file(epoll, item->number, inode);
    if (item->file == NULL) give_up(DO_WITHOUT, "one of its epolls watches a file whose descriptor it has closed");
    if (item->file->kind == EPOLL) give_up(DO_WITHOUT, "one of its epolls watches another");
    // The kernel adds this event to every item, and takes it away from one that has fired its only shot.
    if (events & EPOLLERR) continue;
    // No call disables an item, so `fill_epoll` has to make it fire again.
    if (!is_ready(item->file->fd, POLLIN | POLLOUT)) give_up(DO_WITHOUT, "one of its epolls has a disabled item (EPOLLONESHOT)");
    item->event.events |= EPOLLIN | EPOLLOUT;
  }
  if (count > 0) find_ready_items(epoll, count);
}

static void add_item(const struct open_file *epoll, const struct epoll_item *item) {
  struct epoll_event event = item->event;
  const int flags = fcntl(item->number, F_GETFD), displaced = flags < 0 ? NO_FD : raise_fd(dup(item->number));
  const bool is_added = dup2(item->file->fd, item->number) >= 0 && epoll_ctl(epoll->fd, EPOLL_CTL_ADD, item->number, &event) == 0;
  const int error = errno;
  if (displaced == NO_FD) close(item->number);
  else dup3(displaced, item->number, flags & FD_CLOEXEC ? O_CLOEXEC : 0), close(displaced);
  errno = error;
  require(is_added, "add a file to an epoll");
}

void fill_epoll(const struct open_file *epoll) {
  int count = 0, ready_count = 0;
  for_each(item, epoll->items) {
    if (item->ready_position == 0) add_item(epoll, item), count++;
    else ready_count++;
  }
  // An edge-triggered or one-shot item is reported when it is added, but the program has had that event.
  if (count > 0) epoll_wait(epoll->fd, calloc(count, sizeof(struct epoll_event)), count, 0);
  for (int position = 1; position <= ready_count; position++)
    for_each(item, epoll->items)
      if (item->ready_position == position) add_item(epoll, item);
}
