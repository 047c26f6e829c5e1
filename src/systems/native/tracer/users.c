/**
 * Makes a server see itself as a fixed ordinary user, no matter who runs the simulation. Some servers refuse to
 * run as root, which is common in containers, and others print the user name. The real credentials do not change.
 */
#include "fs/fs.h"

/** getuid(), geteuid(), getgid() and getegid() */
enum action emulate_getuid(struct thread *thread) {
  return finish_call(thread, VIRTUAL_USER_ID);
}
