/**
 * Starts programs that are in the view. The kernel copies the real path to the new stack, and passes it to the
 * interpreter of a script. So that path gets a fixed length, and is then overwritten with the program's own.
 */
#include "../coverage.h"
#include "fs.h"
#include "outside.h"

enum { PADDED_SIZE = 1024 };

/** The name that the latest call gave, if the kernel got another. */
static char given_name[PATH_MAX];

/** The kernel finds the interpreter of a script on the machine, but that then looks for its own files in the view. */
static void expose_interpreter(struct thread *thread, const char *script) {
  // The limit of the first line; see execve(2).
  char line[256] = "", name[sizeof line];
  struct stat status;
  const int fd = stat(script, &status) == 0 && S_ISREG(status.st_mode) ? open(script, O_RDONLY | O_CLOEXEC) : -1;
  if (fd < 0) return;
  const bool is_script = read(fd, line, sizeof line - 1) > 0 && sscanf(line, "#!%255s", name) == 1;
  close(fd);
  if (!is_script) return;
  expose_path(name);
  // The lookup exposes the targets of the links on the way.
  struct place interpreter;
  resolve_name(thread, AT_FDCWD, name, 0, &interpreter);
}

/** execveat(folder, path, argv, envp, flags) */
enum action before_exec(struct thread *thread) {
  const struct arguments call = get_arguments(thread);
  struct place place;
  given_name[0] = 0;
  int error = resolve_existing(thread, call.a1, call.a2, call.a5, &place);
  if (error != 0) return finish_lookup(thread, error);
  report_ending(thread);
  expose_interpreter(thread, place.real);
  if (!place.is_translated || place.is_descriptor) return CONTINUE;
  read_string(thread->tid, call.a2, given_name, sizeof given_name);
  if ((int)call.a1 != AT_FDCWD) strcpy(given_name, place.path);
  return run_with_path(thread, place.real, PADDED_SIZE);
}

/** After execve: if the string at `address` is the padded real path, replaces it by the name that was given. */
void hide_real_name(pid_t tid, uint64_t address) {
  char text[PADDED_SIZE + 1];
  if (given_name[0] == 0 || strlen(given_name) > PADDED_SIZE) return;
  if (read_string(tid, address, text, sizeof text) != PADDED_SIZE || strncmp(text, "//", 2) != 0) return;
  memset(text, 0, sizeof text);
  strcpy(text, given_name);
  write_memory(tid, address, text, PADDED_SIZE);
}
