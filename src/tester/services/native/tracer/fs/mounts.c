/** Maps the paths that a server sees to those of the machine, and back. ../../host-folder.ts creates the folders. */
#include "../proc_processes.h"
#include "fs.h"

#include <stdlib.h>

#define PROJECT "/srv"
/** Where the view has the machine's own /srv, read-only. Must match ../../project.ts. */
#define DISPLACED "/.srv"

enum access { READ_ONLY, IN_MEMORY, ON_DISK };

/** What the host has of its own, at the same path below `host_folder`. */
static const struct mount {
  const char *path;
  enum access access;
} usual_mounts[] = {
  { PROJECT, ON_DISK },           { "/home/user", ON_DISK },        { "/tmp", ON_DISK },
  { "/var/tmp", ON_DISK },        { "/run", IN_MEMORY },            { "/dev/shm", IN_MEMORY },
  { "/etc/hosts", READ_ONLY },    { "/etc/hostname", READ_ONLY },   { "/etc/passwd", READ_ONLY },
  { "/etc/group", READ_ONLY },    { "/etc/resolv.conf", READ_ONLY }, { "/etc/nsswitch.conf", READ_ONLY },
};

/** The usual ones, and those of the service's `mounts` and `volumes`. */
static const struct mount *mounts = usual_mounts;
static size_t mount_count = sizeof usual_mounts / sizeof *usual_mounts;

const char *host_folder;
/** The real path of the project, or NULL if the view has something else there. */
static const char *project_alias;
static const char *project;

/** Returns the part of `path` below `folder`, which is empty or starts with a slash, or NULL if it is elsewhere. */
const char *skip_folder(const char *path, const char *folder) {
  while (*folder != 0 && *path == *folder) path++, folder++;
  return *folder == 0 && (*path == 0 || *path == '/') ? path : NULL;
}

static int find_mount(const char *path) {
  for (size_t i = 0; i < mount_count; i++)
    if (skip_folder(path, mounts[i].path) != NULL) return i;
  return -1;
}

bool is_writable(const char *path) {
  int mount = find_mount(path);
  return mount >= 0 && mounts[mount].access != READ_ONLY;
}

/** Whether changes at this path need a sync to survive a power failure. */
bool is_on_disk(const char *path) {
  int mount = find_mount(path);
  return mount >= 0 && mounts[mount].access == ON_DISK;
}

/** Whether a path belongs to the machine's programs and libraries, which are taken to stay as they are. */
bool is_installed(const char *path) {
  return (skip_folder(path, "/usr") != NULL || skip_folder(path, "/lib") != NULL) && find_mount(path) < 0;
}

bool is_mount_point(const char *path) {
  int mount = find_mount(path);
  return mount >= 0 && strcmp(path, mounts[mount].path) == 0;
}

/** Reads the list of ../../mount-points.ts, in which a NUL ends each path. Most hosts have none. */
static void read_mount_list(void) {
  static struct mount *all;
  char name[PATH_MAX], *path = NULL;
  mount_count = sizeof usual_mounts / sizeof *usual_mounts;
  FILE *list = join_path(name, host_folder, "/mount-list") ? fopen(name, "re") : NULL;
  if (list == NULL) return;
  for (size_t size = 0; getdelim(&path, &size, 0, list) > 0; path = NULL, size = 0) {
    all = realloc(all, (mount_count + 1) * sizeof *all);
    if (all == NULL) end_program("copy-failed", errno);
    mounts = memcpy(all, usual_mounts, sizeof usual_mounts);
    all[mount_count++] = (struct mount){ path, ON_DISK };
  }
  free(path);
  fclose(list);
}

/** Both paths are real, and have no links. */
void mount_view(const char *new_host_folder, const char *new_project) {
  umask(022);
  host_folder = strdup(new_host_folder);
  project = strdup(new_project);
  read_mount_list();
  bool is_hidden = strcmp(project, "/") == 0 || is_mount_point(project) || skip_folder(project, PROJECT) != NULL;
  project_alias = is_hidden ? NULL : project;
}

/** Concatenates into a buffer of PATH_MAX bytes, which may hold either part. Returns false if it is too long. */
bool join_path(char *to, const char *start, const char *rest) {
  char joined[PATH_MAX];
  if (strlen(start) + strlen(rest) >= PATH_MAX) return false;
  strcpy(stpcpy(joined, start), rest);
  strcpy(to, joined);
  return true;
}

/**
 * The real path of the project leads into the view too, since links and scripts may name it. Replaces that path,
 * and returns true for the folders above it and above the mounts, which need not exist.
 */
bool leads_to_project(char *path) {
  if (project_alias != NULL && strcmp(path, project_alias) == 0) strcpy(path, PROJECT);
  return project_alias != NULL && !is_mount_point(path) && skip_folder(project_alias, path) != NULL;
}

static pid_t to_listed_real_id(int id) {
  return is_listed_in_proc(id) ? to_real_id(id) : id;
}

/** Translates /proc/ID and /proc/ID/task/ID. An id that `convert` does not know becomes 0, which does not exist. */
static bool convert_ids(const char *path, char *to, int (*convert)(int)) {
  int id, size = 0, task_size = 0, task_id;
  if (skip_folder(path, "/proc") == NULL || sscanf(path, "/proc/%d%n", &id, &size) != 1) return join_path(to, path, "");
  char start[64];
  int length = snprintf(start, sizeof start, "/proc/%d", convert(id) == id ? 0 : convert(id));
  if (sscanf(path + size, "/task/%d%n", &task_id, &task_size) == 1)
    snprintf(start + length, sizeof start - length, "/task/%d", convert(task_id));
  return join_path(to, start, path + size + task_size);
}

bool is_in_project(const char *real) {
  return skip_folder(real, project) != NULL;
}

/** Whether the view shows a real file under another path. */
bool is_moved(const char *real) {
  return is_in_project(real) || skip_folder(real, PROJECT) != NULL;
}

/** Finds where the machine has the file of which a path may show a copy. Returns false if that is too long. */
bool to_original(const char *path, char *real) {
  const char *rest = skip_folder(path, PROJECT);
  if (rest != NULL) return join_path(real, project, rest);
  rest = skip_folder(path, DISPLACED);
  return rest != NULL ? join_path(real, PROJECT, rest) : join_path(real, path, "");
}

/** The result may pass through placeholders, or be one. Returns false if it is too long. */
bool to_real(const char *path, char *real) {
  if (skip_folder(path, DISPLACED) != NULL) return to_original(path, real);
  return find_mount(path) >= 0 ? join_path(real, host_folder, path) : convert_ids(path, real, to_listed_real_id);
}

/** Rewrites a path that the kernel reports for an open file. */
void to_view(char *path) {
  const char *rest = skip_folder(path, host_folder);
  if (rest != NULL) join_path(path, rest, "");
  else if ((rest = skip_folder(path, project)) != NULL) join_path(path, PROJECT, rest);
  else if ((rest = skip_folder(path, PROJECT)) != NULL) join_path(path, DISPLACED, rest);
  else convert_ids(path, path, to_virtual_id);
}
