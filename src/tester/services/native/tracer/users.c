/**
 * Makes a server see itself as a fixed ordinary user, no matter who runs the simulation. Some servers refuse to
 * run as root, which is common in containers, and others print the user name. The real credentials do not change.
 */
#include "fs/fs.h"

#include <errno.h>

/** getuid(), geteuid(), getgid() and getegid(); also setfsuid() and setfsgid(), which return the unchanged id */
enum action emulate_getuid(struct thread *thread) {
  return finish_call(thread, VIRTUAL_USER_ID);
}

/** getresuid() and getresgid() */
enum action emulate_getresuid(struct thread *thread) {
  const uint32_t id = VIRTUAL_USER_ID;
  const uint64_t addresses[] = { thread->call.arg1, thread->call.arg2, thread->call.arg3 };
  for (size_t i = 0; i < 3; i++)
    if (!write_memory(thread->tid, addresses[i], &id, sizeof id)) return finish_call(thread, -EFAULT);
  return finish_call(thread, 0);
}

/** An ordinary user may only set the id that it has. -1 leaves an id as it is (setresuid(2)). */
static bool keeps_id(uint64_t id) {
  return (uint32_t)id == VIRTUAL_USER_ID || (uint32_t)id == UINT32_MAX;
}

/** setuid() and setgid(). Servers such as gunicorn call them with their own id. */
enum action emulate_setuid(struct thread *thread) {
  if ((uint32_t)thread->call.arg1 == UINT32_MAX) return finish_call(thread, -EINVAL);
  return finish_call(thread, keeps_id(thread->call.arg1) ? 0 : -EPERM);
}

/** setreuid() and setregid() */
enum action emulate_setreuid(struct thread *thread) {
  return finish_call(thread, keeps_id(thread->call.arg1) && keeps_id(thread->call.arg2) ? 0 : -EPERM);
}

/** setresuid() and setresgid() */
enum action emulate_setresuid(struct thread *thread) {
  return keeps_id(thread->call.arg3) ? emulate_setreuid(thread) : finish_call(thread, -EPERM);
}

/** The user is in no supplementary group. */
enum action emulate_getgroups(struct thread *thread) {
  return finish_call(thread, (int)thread->call.arg1 < 0 ? -EINVAL : 0);
}

enum action emulate_setgroups(struct thread *thread) {
  return finish_call(thread, -EPERM);
}
