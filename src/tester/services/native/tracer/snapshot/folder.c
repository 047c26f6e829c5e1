/**
 * Saves the host's folder, and rolls it back in place, so that files keep their inodes and mappings.
 *
 * The rollback trusts no log: a mapping, a power failure or a lost disk changes files too. It looks at the change time
 * of every entry, which nobody can set, and compares only the files where that has moved.
 */
#include "saved.h"

#include <dirent.h>
#include <linux/magic.h>
#include <sys/statfs.h>
#include <time.h>

/** Finds a file by the number that it had when it was saved. */
struct entry *find_entry(ino_t inode) {
  struct entry *entry = get_snapshot()->owners;
  while (entry != NULL && entry->status.st_ino != inode) entry = entry->next_owner;
  return entry;
}

uint64_t get_restored_file_inode(uint64_t inode) {
  const struct entry *entry = find_entry(inode);
  // No file has this number, while one that was deleted may pass its own on.
  return entry == NULL ? UINT64_MAX >> 1 : entry->inode;
}

/** Whether a write through a mapping moves the change time. On tmpfs it need not. */
static bool are_mapped_writes_dated(void) {
  static enum { UNKNOWN, YES, NO } answer;
  struct statfs status;
  if (answer != UNKNOWN) return answer == YES;
  const long type = statfs(host_folder, &status) == 0 ? status.f_type : 0, xfs_magic = 0x58465342;
  answer = type == EXT4_SUPER_MAGIC || type == xfs_magic || type == BTRFS_SUPER_MAGIC || type == OVERLAYFS_SUPER_MAGIC ? YES : NO;
  return answer == YES;
}

/** The clock of files is coarse, so a second change soon after the first may leave the same time. */
static void remember_change_time(struct entry *entry, const struct stat *status) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME_COARSE, &now);
  const nanoseconds age = (now.tv_sec - status->st_ctim.tv_sec) * SECOND + now.tv_nsec - status->st_ctim.tv_nsec;
  const bool is_telling = age > 0 && status->st_ctim.tv_nsec != 0 && (!S_ISREG(status->st_mode) || are_mapped_writes_dated());
  entry->change_time = is_telling ? status->st_ctim : (struct timespec){ 0 };
}

static bool is_dots(const char *name) {
  return strcmp(name, ".") == 0 || strcmp(name, "..") == 0;
}

/** Returns the names in a folder, each ended by NUL. The next restore frees them. */
static struct buffer list_names(const char *path) {
  struct buffer names = { 0 };
  DIR *stream = opendir(path);
  require(stream != NULL, "list one of its folders");
  for (struct dirent *found; (found = readdir(stream)) != NULL;)
    if (!is_dots(found->d_name)) strcpy(extend_buffer(&names, strlen(found->d_name) + 1), found->d_name);
  closedir(stream);
  return names;
}
#define for_each_name(name, names) for (const char *name = (names).bytes; name < (names).bytes + (names).size; name += strlen(name) + 1)

static void format_child_path(char *path, const char *folder, const char *name) {
  if (snprintf(path, PATH_MAX, "%s/%s", folder, name) >= PATH_MAX) give_up("set TMPDIR to a shorter path", "one of its paths is too long");
}

static void save_entry(struct entry *entry, const char *path);

static void save_children(struct entry *folder) {
  const bool is_top = folder == get_snapshot()->folder;
  const bool holds_kept_links = strcmp(folder->path + strlen(host_folder), "/inodes") == 0;
  const struct buffer names = list_names(folder->path);
  struct entry **end = &folder->children;
  char path[PATH_MAX];
  // The links of the undo log come last, so that a file which has a name is its own owner.
  for (int is_last = 0; is_last <= is_top; is_last++)
    for_each_name(name, names) {
      if (is_top && (strcmp(name, "inodes") == 0) != is_last) continue;
      format_child_path(path, folder->path, name);
      *end = keep(sizeof **end);
      (*end)->is_named_by_inode = holds_kept_links;
      save_entry(*end, path);
      end = &(*end)->next;
    }
}

static void save_entry(struct entry *entry, const char *path) {
  const size_t max_digits = 20;
  char target[PATH_MAX] = "";
  entry->path = strcpy(keep(strlen(path) + max_digits + 1), path);
  entry->name = strrchr(entry->path, '/') + 1;
  require(lstat(path, &entry->status) == 0, "look at one of its files");
  const mode_t mode = entry->status.st_mode;
  entry->owner = !S_ISDIR(mode) && entry->status.st_nlink > 1 ? find_entry(entry->status.st_ino) : NULL;
  if (entry->owner != NULL) return;
  entry->owner = entry;
  entry->next_owner = get_snapshot()->owners;
  get_snapshot()->owners = entry;
  entry->inode = entry->status.st_ino;
  entry->virtual_inode = find_inode_number(&entry->status);
  remember_change_time(entry, &entry->status);
  if (S_ISDIR(mode) && (mode & S_IRWXU) != S_IRWXU)
    give_up("let the owner read, write and enter that folder", "it has taken away its rights to %s", path + strlen(host_folder));
  if (S_ISDIR(mode)) save_children(entry);
  if (S_ISLNK(mode) && readlink(path, target, sizeof target - 1) > 0) entry->link_target = keep_text(target);
  if (!S_ISREG(mode)) return;
  const int fd = open(path, O_RDONLY | O_CLOEXEC);
  require(fd >= 0, "read one of its files");
  entry->contents = save_contents(fd);
  close(fd);
}

void save_folder(void) {
  save_entry(get_snapshot()->folder = keep(sizeof(struct entry)), host_folder);
}

static void remove_tree(const char *path) {
  char child[PATH_MAX];
  if (unlink(path) == 0) return;
  require(errno == EISDIR && chmod(path, S_IRWXU) == 0, "remove one of its files");
  const struct buffer names = list_names(path);
  for_each_name(name, names) {
    format_child_path(child, path, name);
    remove_tree(child);
  }
  require(rmdir(path) == 0, "remove one of its folders");
}

static void mark_missing(struct entry *entry) {
  entry->is_missing = true;
  for_each(child, entry->children) mark_missing(child);
}

static bool has_same_target(const struct entry *link) {
  char target[PATH_MAX] = "";
  return readlink(link->path, target, sizeof target - 1) > 0 && strcmp(target, link->link_target) == 0;
}

static const struct entry *find_name(const struct entry *first, const char *name) {
  while (first != NULL && strcmp(first->name, name) != 0) first = first->next;
  return first;
}

/** A placeholder is replaced before anything about it changes, and that changes its folder. */
static bool is_placeholder(const struct entry *entry) {
  return entry->link_target != NULL && entry->status.st_nlink == 1 && skip_folder(entry->link_target, PLACEHOLDER) != NULL;
}

static void remove_unknown_names(const struct entry *folder) {
  char path[PATH_MAX];
  const struct buffer names = list_names(folder->path);
  const struct entry *expected = folder->children;
  for_each_name(name, names) {
    // Most names come in the order in which they were saved.
    const struct entry *child = find_name(expected, name) ?: find_name(folder->children, name);
    if (child != NULL) expected = child->next;
    if (child != NULL && !child->is_missing) continue;
    format_child_path(path, folder->path, name);
    remove_tree(path);
  }
}

/** Marks what is missing or may differ, and removes what does not belong. Nothing is created yet, so no inode is reused. */
static void prune(int parent, struct entry *entry) {
  const struct entry *owner = entry->owner;
  struct stat status;
  entry->is_missing = false;
  if (fstatat(parent, parent == AT_FDCWD ? entry->path : entry->name, &status, AT_SYMLINK_NOFOLLOW) != 0 || owner->is_missing ||
      status.st_ino != owner->inode || (status.st_mode ^ owner->status.st_mode) & S_IFMT)
    return mark_missing(entry);
  if (owner != entry) return;
  entry->may_differ = status.st_ctim.tv_sec != entry->change_time.tv_sec || status.st_ctim.tv_nsec != entry->change_time.tv_nsec;
  if (S_ISLNK(status.st_mode)) entry->is_missing = entry->may_differ && !has_same_target(entry);
  const mode_t rights = S_ISDIR(status.st_mode) ? S_IRWXU : S_ISREG(status.st_mode) ? S_IRUSR | S_IWUSR : 0;
  if (entry->may_differ && (status.st_mode & rights) != rights) chmod(entry->path, rights);
  if (!S_ISDIR(status.st_mode)) return;
  const int fd = entry->children == NULL ? NO_FD : open(entry->path, O_PATH | O_CLOEXEC);
  const bool has_same_names = !entry->may_differ;
  for_each(child, entry->children) {
    if (has_same_names && is_placeholder(child)) child->is_missing = child->may_differ = false;
    else prune(fd, child);
    entry->may_differ |= child->is_missing;
  }
  if (fd > 0) close(fd);
  if (entry->may_differ) remove_unknown_names(entry);
}

static void create(struct entry *entry) {
  const mode_t mode = entry->status.st_mode;
  char path[PATH_MAX];
  struct stat status;
  if (entry->is_named_by_inode) strcpy(entry->name, "new");
  if (S_ISDIR(mode)) require(mkdir(entry->path, S_IRWXU) == 0, "create a folder");
  else if (S_ISLNK(mode)) require(symlink(entry->link_target, entry->path) == 0, "create a link");
  else require(mknod(entry->path, (mode & S_IFMT) | S_IRUSR | S_IWUSR, 0) == 0, "create a file");
  require(lstat(entry->path, &status) == 0, "look at a new file");
  entry->inode = status.st_ino;
  entry->may_differ = entry->was_replaced = true;
  if (!entry->is_named_by_inode) return;
  strcpy(path, entry->path);
  sprintf(entry->name, "%lu", entry->inode);
  require(rename(path, entry->path) == 0, "rename a new file");
}

static void restore_file(const struct entry *entry) {
  const int fd = open(entry->path, O_RDWR | O_CLOEXEC | O_NOFOLLOW);
  require(fd >= 0, "open one of its files");
  // Cutting a file short also takes away the pages that a template has changed in its private mapping.
  if (restore_contents(fd, entry->contents) && entry->is_mapped_privately && !entry->was_replaced)
    give_up("build that file in `prepare`", "it has changed %s, which it has loaded", entry->path + strlen(host_folder));
  close(fd);
}

static void restore_attributes(struct entry *entry) {
  const struct timespec times[2] = { { 0, UTIME_OMIT }, entry->status.st_mtim };
  struct stat status;
  require(lstat(entry->path, &status) == 0, "look at one of its files");
  const bool has_mode = status.st_mode == entry->status.st_mode;
  const bool has_time = status.st_mtim.tv_sec == times[1].tv_sec && status.st_mtim.tv_nsec == times[1].tv_nsec;
  if (!has_mode) require(chmod(entry->path, entry->status.st_mode & 07777) == 0, "restore the mode of a file");
  if (!has_time) require(utimensat(AT_FDCWD, entry->path, times, AT_SYMLINK_NOFOLLOW) == 0, "restore the time of a file");
  if (has_mode && has_time) remember_change_time(entry, &status);
  else entry->change_time = (struct timespec){ 0 };
}

static void rebuild(struct entry *entry) {
  if (entry->owner != entry) {
    if (entry->is_missing && entry->is_named_by_inode) sprintf(entry->name, "%lu", entry->owner->inode);
    if (entry->is_missing) require(link(entry->owner->path, entry->path) == 0, "create a hard link");
    return;
  }
  if (entry->is_missing) create(entry);
  for_each(child, entry->children) rebuild(child);
  if (!entry->may_differ) return;
  if (S_ISREG(entry->status.st_mode)) restore_file(entry);
  restore_attributes(entry);
}

void restore_folder(void) {
  prune(AT_FDCWD, get_snapshot()->folder);
  rebuild(get_snapshot()->folder);
  // This comes last, since the table of inodes is one of the files.
  for (const struct entry *entry = get_snapshot()->owners; entry != NULL; entry = entry->next_owner)
    if (entry->inode != entry->status.st_ino)
      renumber_inode(&(struct stat){ .st_dev = entry->status.st_dev, .st_ino = entry->inode }, entry->virtual_inode);
}
