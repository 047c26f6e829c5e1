/**
 * Emulates signalfd(2) with a pipe that the tracer writes signals to. A real signalfd reports the signals of
 * the process that polls it, so the tracer could not check whether it is ready for the program.
 */
#include "snapshot/snapshot.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/ptrace.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { MAX_SIGNAL_FILES = 1024 };
static struct {
  pid_t pid;
  /** Bit 0 is signal 1. */
  uint64_t mask;
  uint64_t inode;
  int pipe[2];
} files[MAX_SIGNAL_FILES];
static int slot_count;

/** A child may still have them open, so their pipes stay. */
void disown_signal_files(pid_t pid) {
  for (int i = 0; i < slot_count; i++)
    if (files[i].pid == pid) files[i].pid = 0;
}

/** Returns a free slot, reusing those of closed files, or -1 if there is none. */
static int allocate_slot(void) {
  for (int i = 0; i < slot_count; i++)
    if (close_abandoned_pipe(files[i].pipe)) return i;
  return slot_count < MAX_SIGNAL_FILES ? slot_count++ : -1;
}

/** signalfd4(file, mask, size, flags): creates a signalfd if `file` is -1, and otherwise changes its mask. */
enum action emulate_signalfd(struct thread *thread) {
  const int descriptor = (int)thread->call.arg1, flags = thread->call.number == SYS_signalfd4 ? (int)thread->call.arg4 : 0;
  uint64_t mask;
  struct stat status;
  if (!read_memory(thread->tid, thread->call.arg2, &mask, sizeof mask)) return finish_call(thread, -EFAULT);
  if (descriptor != -1) {
    if (!stat_descriptor(thread, descriptor, &status)) return finish_call(thread, -EBADF);
    for (int i = 0; i < slot_count; i++)
      if (files[i].inode == status.st_ino) files[i].mask = mask;
    return finish_call(thread, descriptor);
  }
  int slot = allocate_slot();
  if (slot < 0) return finish_call(thread, -EMFILE);
  if (pipe2(files[slot].pipe, O_CLOEXEC | O_NONBLOCK) != 0 || fstat(files[slot].pipe[0], &status) != 0) end_program("shortage", errno);
  files[slot].pid = thread->pid;
  files[slot].mask = mask;
  files[slot].inode = status.st_ino;
  return open_for_program(thread, files[slot].pipe[0], flags);
}

/** Delivers a signal to a process's signalfd. Returns false if none takes it, as with the probe 0. */
bool queue_to_signalfd(pid_t pid, int signal, int sender_id) {
  uint64_t blocked = 0, bit = signal > 0 && signal <= 64 ? 1ull << (signal - 1) : 0;
  for (int i = 0; i < slot_count; i++) {
    if (files[i].pid != pid || !(files[i].mask & bit)) continue;
    ptrace(PTRACE_GETSIGMASK, pid, sizeof blocked, &blocked);
    // A signal that is not blocked goes to its handler instead; see signalfd(2).
    if (!(blocked & bit)) continue;
    struct signalfd_siginfo info = { .ssi_signo = signal, .ssi_code = SI_USER, .ssi_pid = sender_id };
    // If the pipe is full, drop the signal: the reader has plenty pending.
    if (write(files[i].pipe[1], &info, sizeof info) < 0 && errno != EAGAIN) end_program("tracer-failed", errno);
    return true;
  }
  return false;
}

void renumber_signal_files(void) {
  for (int i = 0; i < slot_count; i++) {
    files[i].inode = get_restored_inode(files[i].inode);
    files[i].pid = get_restored_id(files[i].pid);
  }
}
