/**
 * The view hides real folders such as /tmp, and moves the project. A link of the user's, as `npm link` makes one, must
 * still lead to its file. Searching the project for links would cost more than a run, so each is handled when the
 * program reads it. A link that the program has made means a path of the view, and stays as it is.
 */
#include "outside.h"

#include "fs.h"

/** Whether the host's disk never had a placeholder for `real`. What the program has deleted must not come back. */
static bool claim_first_exposure(const char *real) {
  // FNV-1a, since a path may be too long for a name.
  uint64_t hash = 14695981039346656037u;
  for (const char *next = real; *next != 0; next++) hash = (hash ^ (uint8_t)*next) * 1099511628211u;
  char name[32], mark[PATH_MAX];
  snprintf(name, sizeof name, "/exposed-%lx", hash);
  return join_path(mark, host_folder, name) && mkdir(mark, 0700) == 0;
}

/** Exposes the whole entry of the hiding folder, such as /tmp/x, since programs look for files around their own. */
void expose_path(const char *real) {
  char top[PATH_MAX], own[PATH_MAX];
  struct stat status;
  if (!is_writable(real) || is_moved(real) || stat(real, &status) != 0) return;
  for (const char *end = real; *end != 0;) {
    end = strchrnul(end + 1, '/');
    snprintf(top, sizeof top, "%.*s", (int)(end - real), real);
    if (!is_writable(top) || is_mount_point(top)) continue;
    if (!to_real(top, own)) return;
    if (skip_folder(host_folder, top) == NULL) {
      if ((!is_on_disk(top) || claim_first_exposure(top)) && lstat(own, &status) != 0) add_placeholder(top, top, host_folder);
      return;
    }
    // The folders of the hosts stay hidden, so one that holds them shows only the next name.
    if (mkdir(own, 0755) != 0 && (lstat(own, &status) != 0 || !S_ISDIR(status.st_mode))) return;
  }
}

/** Cuts the path of a link down to the folder to which the leading dots of its target lead. Returns the rest of that. */
static const char *climb(char *path, const char *target) {
  remove_last_name(path);
  if (target[0] == '/') path[0] = 0;
  for (;; target += strspn(target, ".")) {
    target += strspn(target, "/");
    if (skip_folder(target, "..") != NULL) remove_last_name(path);
    else if (skip_folder(target, ".") == NULL) return target;
  }
}

static bool has_target(const char *link, const char *target) {
  char found[PATH_MAX];
  return read_real_link(link, found) && strcmp(found, target) == 0;
}

void expose_link_target(const char *path, char *target) {
  char original[PATH_MAX], real[PATH_MAX];
  if (!to_original(path, original)) return;
  strcpy(real, original);
  const char *rest = climb(real, target);
  const bool is_relative = target[0] != '/';
  if (is_relative && is_in_project(real)) return;
  if (!join_path(real, real, "/") || !join_path(real, real, rest)) return;
  const bool leaves_moved_folder = is_relative && is_moved(original);
  // The system's links into /run, such as /dev/log, lead to the state of the machine.
  const bool is_hidden = (is_writable(path) ? is_writable(real) : is_on_disk(real)) && !is_mount_point(real);
  if (!(leaves_moved_folder || is_hidden) || !has_target(original, target) || access(real, F_OK) != 0) return;
  expose_path(real);
  if (!leaves_moved_folder && !is_moved(real)) return;
  to_view(real);
  strcpy(target, real);
}
