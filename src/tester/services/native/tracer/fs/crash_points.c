/**
 * Reports each change and sync with the name of its file, and halts the program there if the simulator says so.
 * ../../crash-points.ts defines the records. Nothing here takes virtual time or a turn.
 */
#include "fs.h"

#include <fnmatch.h>

bool is_halted, asks_at_points;

static char current_file[PATH_MAX];

/** Names the file of the current call, by its real path. */
void set_current_file(const char *real) {
  snprintf(current_file, sizeof current_file, "%.*s", (int)strcspn(real, "\n"), real);
}

/** A question overtakes the other records of the step, so that those stay as they are without it. Any payload means yes. */
static bool ask_to_halt(const char *text, int size) {
  static struct buffer answer;
  char header[64], reply[2 * PATH_MAX + 256];
  nanoseconds ignored_time;
  const int header_size = sprintf(header, "point 0 1 %d\n", size);
  const int start = sprintf(reply, "wait -1 %d\n%s", header_size + size, header);
  memcpy(reply + start, text, (size_t)size);
  write_reply(reply, (size_t)(start + size));
  if (!read_request(&ignored_time, &answer)) _exit(0);
  begin_step();
  return answer.size > 0;
}

/** The paths are those of the view. If the program halts, the current change is still made. */
void pass_point(const char *call, const char *path, const char *target) {
  char text[2 * PATH_MAX + 32];
  if (is_halted) return;
  const int size = snprintf(text, sizeof text, "%s%c%s%c%s", call, 0, path, 0, target);
  if (asks_at_points) is_halted = ask_to_halt(text, size);
  else memcpy(add_record("point", 0, 0, (size_t)size), text, (size_t)size);
}

void pass_point_of_file(const char *call) {
  const char *path = skip_folder(current_file, host_folder);
  if (path != NULL && strstr(path, " (deleted)") == NULL) pass_point(call, path, "");
}

/** Whether the current call, which appends to a file, looks like a message for people; see `FileStep`. */
bool is_message(void) {
  const struct registers *call = &current_thread->call;
  char start[64] = "";
  if (call->number != SYS_write && call->number != SYS_writev) return false;
  if (call->arg1 == STDOUT_FILENO || call->arg1 == STDERR_FILENO) return true;
  if (call->number != SYS_write || strcasestr(current_file + strlen(host_folder), "log") == NULL) return false;
  read_memory(current_thread->tid, call->arg2, start, call->arg3 < sizeof start ? call->arg3 : sizeof start - 1);
  return fnmatch("*[0-9]:[0-9][0-9]:[0-9][0-9]*", start, 0) == 0;
}
