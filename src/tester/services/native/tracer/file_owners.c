/** The owner of a file, who gets its SIGIO and SIGURG (F_SETOWN in fcntl(2)), in virtual ids. */
#include "sockets.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <unistd.h>

/** Runs F_SETOWN_EX or F_GETOWN_EX on the file of the call. Returns 0, or a negated errno. */
static int control_owner(struct thread *thread, int command, struct f_owner_ex *owner) {
  const int fd = duplicate_descriptor(thread, (int)thread->call.arg1);
  if (fd == NO_FD) return -EBADF;
  const int result = fcntl(fd, command, owner) == 0 ? 0 : -errno;
  close(fd);
  return result;
}

/** Only the program's own processes may become owners, so that no signal leaves it. */
static int set_owner(struct thread *thread, struct f_owner_ex owner) {
  owner.pid = owner.pid == 0 ? 0 : to_real_id(owner.pid);
  return owner.pid != 0 && find_thread(owner.pid) == NULL ? -ESRCH : control_owner(thread, F_SETOWN_EX, &owner);
}

static int get_owner(struct thread *thread, struct f_owner_ex *owner) {
  const int error = control_owner(thread, F_GETOWN_EX, owner);
  if (error == 0 && owner->pid != 0) owner->pid = to_virtual_id(owner->pid);
  return error;
}

/** The older calls give an owner as one number, which is negative for a process group. */
static struct f_owner_ex from_number(int id) {
  return (struct f_owner_ex){ id < 0 ? F_OWNER_PGRP : F_OWNER_PID, abs(id) };
}

static int to_number(struct f_owner_ex owner) {
  return owner.type == F_OWNER_PGRP ? -owner.pid : owner.pid;
}

/** fcntl(file, command, argument). Leaves commands that have nothing to do with owners to the kernel. */
enum action before_owner_fcntl(struct thread *thread) {
  const int command = (int)thread->call.arg2;
  const uint64_t argument = thread->call.arg3;
  struct f_owner_ex owner;
  if (command == F_SETOWN) return finish_call(thread, set_owner(thread, from_number((int)argument)));
  if (command == F_SETOWN_EX)
    return finish_call(thread, read_memory(thread->tid, argument, &owner, sizeof owner) ? set_owner(thread, owner) : -EFAULT);
  if (command != F_GETOWN && command != F_GETOWN_EX) return CONTINUE;
  const int error = get_owner(thread, &owner);
  if (error != 0 || command == F_GETOWN) return finish_call(thread, error != 0 ? error : to_number(owner));
  return finish_call(thread, write_memory(thread->tid, argument, &owner, sizeof owner) ? 0 : -EFAULT);
}

/** ioctl(file, command, argument). Leaves commands that are not for sockets (0x89…) to the kernel. */
enum action before_socket_ioctl(struct thread *thread) {
  const unsigned command = thread->call.arg2;
  const uint64_t argument = thread->call.arg3;
  struct f_owner_ex owner;
  int id;
  if ((uint8_t)(command >> 8) == 'T') return before_terminal_ioctl(thread);
  if (command >> 8 != FIOSETOWN >> 8 || command == SIOCATMARK) return CONTINUE;
  if (command == FIOSETOWN || command == SIOCSPGRP)
    return finish_call(thread, read_memory(thread->tid, argument, &id, sizeof id) ? set_owner(thread, from_number(id)) : -EFAULT);
  if (command != FIOGETOWN && command != SIOCGPGRP) return emulate_interface_ioctl(thread);
  const int error = get_owner(thread, &owner);
  if (error != 0) return finish_call(thread, error);
  id = to_number(owner);
  return finish_call(thread, write_memory(thread->tid, argument, &id, sizeof id) ? 0 : -EFAULT);
}
