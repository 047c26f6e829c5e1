/**
 * Lets the pipes of the standard streams pass for a terminal, so that a program prompts, and flushes each line. A real
 * pseudo-terminal passes its data on in a kernel thread, at times that differ between runs.
 */
#include "tracer.h"

#include <asm/ioctls.h>
#include <asm/termbits.h>
#include <errno.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

enum { PSEUDO_TERMINAL_MAJOR = 136, ROWS = 24, COLUMNS = 1000 };

bool has_terminal;
static struct termios2 settings = { .c_iflag = ICRNL, .c_cflag = B38400 | CS8 | CREAD, .c_lflag = ICANON | ISIG, .c_cc[VMIN] = 1 };

static bool is_terminal(const struct stat *status) {
  return has_terminal && (is_stdin(status) || is_stdout(status) || is_stderr(status));
}

/** C libraries ask isatty(3) only about a character device. */
void show_as_terminal(struct stat *status) {
  if (!is_terminal(status)) return;
  status->st_mode = S_IFCHR | 0620;
  status->st_rdev = makedev(PSEUDO_TERMINAL_MAJOR, 0);
}

/** ioctl(file, command, argument), as in ioctl_tty(2). The settings are kept, but have no effect. */
enum action before_terminal_ioctl(struct thread *thread) {
  static const uint16_t window[4] = { ROWS, COLUMNS };
  const unsigned command = (unsigned)thread->call.arg2;
  const uint64_t argument = thread->call.arg3;
  const size_t size = _IOC_SIZE(command) == 0 ? sizeof(struct termios) : sizeof settings;
  struct stat status;
  if (!has_terminal || !stat_descriptor(thread, (int)thread->call.arg1, &status) || !is_terminal(&status)) return CONTINUE;
  switch (command) {
    case TCGETS: case TCGETS2:
      return finish_call(thread, write_memory(thread->tid, argument, &settings, size) ? 0 : -EFAULT);
    case TCSETS: case TCSETSW: case TCSETSF: case TCSETS2: case TCSETSW2: case TCSETSF2:
      return finish_call(thread, read_memory(thread->tid, argument, &settings, size) ? 0 : -EFAULT);
    case TIOCGWINSZ:
      return finish_call(thread, write_memory(thread->tid, argument, window, sizeof window) ? 0 : -EFAULT);
    case TCFLSH: case TCSBRK: case TCXONC: case TIOCSWINSZ:
      return finish_call(thread, 0);
    default:
      return CONTINUE;
  }
}
