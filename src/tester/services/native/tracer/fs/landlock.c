/** A second guard, should a path slip past the tracer; see landlock(7). Older headers lack these definitions. */
#include "fs.h"

#include <sys/prctl.h>

enum { CREATE_RULESET = 444, ADD_RULE = 445, RESTRICT_SELF = 446, GET_VERSION = 1, PATH_BENEATH = 1 };
enum { WRITE_FILE = 1 << 1, CHANGE_NAMES = 0x3ff0, TRUNCATE = 1 << 14 };

static void allow(int ruleset, const char *path, uint64_t rights) {
  struct __attribute__((packed)) {
    uint64_t rights;
    int32_t fd;
  } rule = { rights, open(path, O_PATH | O_CLOEXEC) };
  if (rule.fd < 0) return;
  syscall(ADD_RULE, ruleset, PATH_BENEATH, &rule, 0);
  close(rule.fd);
}

/** Applies to the tracer and all that it starts. Does nothing where Landlock is missing or turned off. */
void forbid_writes_elsewhere(void) {
  const long version = syscall(CREATE_RULESET, NULL, 0, GET_VERSION);
  // Version 1 forbids every rename between folders.
  if (version < 2) return;
  const uint64_t file_rights = WRITE_FILE | (version >= 3 ? TRUNCATE : 0), all_rights = file_rights | CHANGE_NAMES;
  int ruleset = syscall(CREATE_RULESET, &all_rights, sizeof all_rights, 0);
  if (ruleset < 0) return;
  allow(ruleset, host_folder, all_rights);
  const char *files[] = { "/proc/self/fd/2", "/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom" };
  for (size_t i = 0; i < sizeof files / sizeof *files; i++) allow(ruleset, files[i], file_rights);
  prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  syscall(RESTRICT_SELF, ruleset, 0);
  close(ruleset);
}
