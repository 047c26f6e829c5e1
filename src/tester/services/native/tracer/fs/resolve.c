/** Looks up a path in the view, as path_resolution(7) describes it. */
#include "fs.h"
#include "outside.h"

/** Source: path_resolution(7). */
enum { MAX_LINKS = 40 };

bool read_real_link(const char *link, char *target) {
  ssize_t size = readlink(link, target, PATH_MAX - 1);
  target[size < 0 ? 0 : size] = 0;
  return size >= 0;
}

/** Like `read_real_link`, but keeps the answers, since each process that starts looks for the same libraries. */
static bool read_installed_link(const char *link, char *target) {
  enum { SLOT_COUNT = 512 };
  static struct known_link {
    char path[124], target[64];
    int error;
  } slots[SLOT_COUNT];
  uint32_t hash = 0;
  for (const char *next = link; *next != 0; next++) hash = hash * 31 + *next;
  struct known_link *known = &slots[hash % SLOT_COUNT];
  if (strcmp(known->path, link) == 0) {
    strcpy(target, known->target);
    return (errno = known->error) == 0;
  }
  const bool is_link = read_real_link(link, target);
  if (strlen(link) >= sizeof known->path || strlen(target) >= sizeof known->target) return is_link;
  strcpy(known->path, link);
  strcpy(known->target, target);
  known->error = is_link ? 0 : errno;
  return is_link;
}

static void format_descriptor_link(struct thread *thread, int descriptor, char *link) {
  if (descriptor == AT_FDCWD) sprintf(link, "/proc/%d/cwd", thread->tid);
  else sprintf(link, "/proc/%d/fd/%d", thread->tid, descriptor);
}

/** Reads the real path of an open file, or of the working directory for AT_FDCWD. */
bool read_descriptor_path(struct thread *thread, int descriptor, char *real) {
  char link[64];
  format_descriptor_link(thread, descriptor, link);
  return read_real_link(link, real);
}

/** Whether a link in /proc leads to something that cannot be opened by the path that the link shows. */
static bool has_no_path(const char *link, const char *target) {
  struct stat status;
  return target[0] != '/' || strstr(target, " (deleted)") != NULL || (stat(link, &status) == 0 && is_stderr(&status));
}

/**
 * Sets `real` and `exists` for the place's `path`.
 * @returns the length of the target if it is a symbolic link, 0 if it is anything else, or an error
 */
int read_link(struct thread *thread, struct place *place, char *target) {
  const int id = to_virtual_id(thread->pid);
  if (!to_real(place->path, place->real)) return -ENAMETOOLONG;
  place->is_translated |= strcmp(place->path, place->real) != 0;
  place->is_descriptor = false;
  place->exists = true;
  if (strcmp(place->path, "/proc/self") == 0) return sprintf(target, "%d", id);
  if (strcmp(place->path, "/proc/thread-self") == 0) return sprintf(target, "%d/task/%d", id, thread->virtual_id);
  const bool is_link = (is_installed(place->path) ? read_installed_link : read_real_link)(place->real, target);
  if (!is_link) return (place->exists = errno == EINVAL) ? 0 : -errno;
  const char *original = skip_folder(target, PLACEHOLDER);
  if (original != NULL) {
    strcpy(place->real, original);
    return 0;
  }
  if (skip_folder(place->path, "/proc") != NULL && strchr(place->path + strlen("/proc/"), '/') != NULL) {
    place->is_descriptor = has_no_path(place->real, target);
    to_view(target);
  } else expose_link_target(place->path, target);
  return strlen(target);
}

void remove_last_name(char *path) {
  char *slash = strrchr(path, '/');
  if (slash != NULL) *slash = 0;
}

/** Follows the names in `rest` from the place's `path`, in which the root is the empty string. */
static int walk(struct thread *thread, char *rest, bool follows_last_link, struct place *place) {
  char target[PATH_MAX], *name = rest;
  for (int link_count = 0; *(name += strspn(name, "/")) != 0;) {
    size_t size = strcspn(name, "/"), length = strlen(place->path);
    char *next = name + size;
    const bool is_last = next[strspn(next, "/")] == 0, is_dots = size <= 2 && strspn(name, ".") >= size;
    place->must_be_folder = is_last && (*next == '/' || is_dots);
    if (is_dots && size == 2) remove_last_name(place->path);
    if (length + size + 2 > PATH_MAX) return -ENAMETOOLONG;
    if (!is_dots) {
      place->path[length] = '/';
      *(char *)mempcpy(place->path + length + 1, name, size) = 0;
    }
    name = next;
    if (is_dots || (leads_to_project(place->path) && !is_last)) continue;
    int link_size = read_link(thread, place, target);
    if (link_size < 0) return is_last && link_size == -ENOENT ? 0 : link_size;
    if (is_last && (link_size == 0 || place->is_descriptor || !(follows_last_link || place->must_be_folder))) return 0;
    if (link_size == 0) continue;
    if (++link_count > MAX_LINKS) return -ELOOP;
    if (!join_path(rest, target, next)) return -ENAMETOOLONG;
    name = rest;
    if (target[0] == '/') place->path[0] = 0;
    else remove_last_name(place->path);
  }
  if (place->path[0] == 0) strcpy(place->path, "/");
  int result = read_link(thread, place, target);
  return result < 0 ? result : 0;
}

/** Like `resolve`, for a name in the tracer's memory. */
int resolve_name(struct thread *thread, int folder, const char *name, int flags, struct place *place) {
  char rest[PATH_MAX];
  strcpy(rest, name);
  place->path[0] = 0;
  place->must_be_folder = false;
  place->is_translated = name[0] != '/';
  if (name[0] == 0 && !(flags & AT_EMPTY_PATH)) return -ENOENT;
  if (name[0] != '/') {
    if (!read_descriptor_path(thread, folder, place->path)) return -EBADF;
    format_descriptor_link(thread, folder, place->real);
    place->exists = true;
    place->is_descriptor = name[0] == 0 && has_no_path(place->real, place->path);
    if (place->is_descriptor) return 0;
    if (place->path[0] != '/') return -ENOTDIR;
    to_view(place->path);
    if (strcmp(place->path, "/") == 0) place->path[0] = 0;
  }
  int error = walk(thread, rest, !(flags & AT_SYMLINK_NOFOLLOW), place);
  struct stat status;
  if (error != 0 || !place->exists || !place->must_be_folder) return error;
  return stat(place->real, &status) == 0 && !S_ISDIR(status.st_mode) ? -ENOTDIR : 0;
}

/**
 * Resolves the name at `address`, relative to the descriptor `folder`. Its last part need not exist.
 * @param flags AT_SYMLINK_NOFOLLOW and AT_EMPTY_PATH; others are ignored
 * @returns 0, or a negated errno
 */
int resolve(struct thread *thread, int folder, uint64_t address, int flags, struct place *place) {
  char name[PATH_MAX] = "";
  if (address == 0 && !(flags & AT_EMPTY_PATH)) return -EFAULT;
  if (address != 0 && read_string(thread->tid, address, name, sizeof name) == sizeof name)
    return read_memory(thread->tid, address, name, 1) ? -ENAMETOOLONG : -EFAULT;
  return resolve_name(thread, folder, name, flags, place);
}

int resolve_existing(struct thread *thread, int folder, uint64_t address, int flags, struct place *place) {
  int error = resolve(thread, folder, address, flags, place);
  return error == 0 && !place->exists ? -ENOENT : error;
}

/** Reads the start of a file in the thread's folder of /proc, as a string. */
void read_proc_file(struct thread *thread, const char *name, char *text, size_t capacity) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/%s", thread->tid, name);
  const int fd = open(path, O_RDONLY | O_CLOEXEC);
  const ssize_t size = fd < 0 ? 0 : read(fd, text, capacity - 1);
  text[size < 0 ? 0 : size] = 0;
  if (fd >= 0) close(fd);
}

/** Reads the position and the flags of an open file; see proc_pid_fdinfo(5). */
void read_position(struct thread *thread, int descriptor, off_t *position, int *flags) {
  char name[32], text[128];
  sprintf(name, "fdinfo/%d", descriptor);
  read_proc_file(thread, name, text, sizeof text);
  if (sscanf(text, "pos: %ld flags: %o", position, flags) != 2) *position = *flags = 0;
}
