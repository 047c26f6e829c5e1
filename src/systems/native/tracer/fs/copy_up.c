/** Replaces placeholders by private copies. The program cannot tell the difference. */
#include "early_readers.h"

#include <dirent.h>
#include <sys/sendfile.h>

static void require(bool has_succeeded) {
  if (!has_succeeded) end_program("copy-failed", errno);
}

/** Calls `visit` with the real path and the name, after its slash, of each entry of a folder. */
static void for_each_entry(const char *folder, void (*visit)(const char *, const char *, const char *), const char *context) {
  DIR *entries = opendir(folder);
  if (entries == NULL) return;
  char path[PATH_MAX];
  for (struct dirent *entry; (entry = readdir(entries)) != NULL;) {
    if (strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0) continue;
    require(join_path(path, folder, "/") && join_path(path, path, entry->d_name));
    visit(path, path + strlen(folder), context);
  }
  closedir(entries);
}

/** Adds a placeholder for `original` to a folder. A symbolic link is copied, to be resolved in the view. */
void add_placeholder(const char *original, const char *name, const char *folder) {
  char target[PATH_MAX] = "", path[PATH_MAX];
  if (readlink(original, target, sizeof target - 1) < 0) require(join_path(target, PLACEHOLDER, original));
  require(join_path(path, folder, name) && symlink(target, path) == 0);
}

static void copy_file(const char *original, const char *real) {
  int from = open(original, O_RDONLY | O_CLOEXEC), to = open(real, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  require(from >= 0 && to >= 0);
  for (ssize_t size; (size = sendfile(to, from, NULL, INT_MAX)) != 0;) require(size > 0 || errno == EINTR);
  close(from);
  close(to);
}

/** If `real` is a placeholder, replaces it by a copy of its file, or by a folder of placeholders. */
static void copy_up(const char *real) {
  char target[PATH_MAX] = "";
  if (readlink(real, target, sizeof target - 1) < 0) return;
  const char *original = skip_folder(target, PLACEHOLDER);
  struct stat status, copy;
  if (original == NULL) return;
  require(stat(original, &status) == 0 && unlink(real) == 0);
  if (S_ISDIR(status.st_mode)) {
    require(mkdir(real, 0700) == 0);
    for_each_entry(original, add_placeholder, real);
  } else if (S_ISREG(status.st_mode)) copy_file(original, real);
  else require(mkfifo(real, 0600) == 0);
  // The view is writable even if the project is not.
  require(chmod(real, (status.st_mode & 0777) | S_IWUSR) == 0 && stat(real, &copy) == 0);
  renumber_inode(&copy, get_inode_number(&status));
  note_copy(&status, real);
}

/**
 * Prepares a change to the name of a place: afterwards `real` is in a private folder, though it may be a
 * placeholder. Outside of the writable folders, tells the simulator and returns -EROFS.
 */
int make_folder_private(struct place *place) {
  if (!is_writable(place->path)) {
    memcpy(add_record("read-only", 0, 0, strlen(place->path)), place->path, strlen(place->path));
    return -EROFS;
  }
  to_real(place->path, place->real);
  for (char *slash = place->real + strlen(host_folder); (slash = strchr(slash + 1, '/')) != NULL;) {
    *slash = 0;
    copy_up(place->real);
    *slash = '/';
  }
  return 0;
}

/** Prepares a change to the file or folder itself. */
int make_private(struct place *place) {
  int error = make_folder_private(place);
  if (error == 0) copy_up(place->real);
  return error;
}

static void make_entry_private(const char *real, const char *name, const char *context) {
  (void)name, (void)context;
  make_tree_private(real);
}

/** Before a rename: a file that is opened through a placeholder is known by the path of its original. */
void make_tree_private(const char *real) {
  struct stat status;
  copy_up(real);
  if (lstat(real, &status) == 0 && S_ISDIR(status.st_mode)) for_each_entry(real, make_entry_private, NULL);
}
