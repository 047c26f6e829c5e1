/**
 * Emulates signalfd(2) with a pipe that the tracer writes signals to. A real signalfd reports the signals of
 * the process that polls it, so the tracer could not check whether it is ready for the program.
 */
#define _GNU_SOURCE
#include "tracer.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/ptrace.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <unistd.h>

enum { MAX_SIGNAL_FILES = 1024 };
static struct {
  pid_t process;
  /** The signal mask: bit 0 is signal 1. */
  uint64_t signals;
  uint64_t inode;
  int pipe[2];
} files[MAX_SIGNAL_FILES];
static int slot_count;

/** Returns a free slot, reusing those of exited processes, or -1 if there is none. */
static int allocate_slot(void) {
  for (int i = 0; i < slot_count; i++) {
    if (find_thread(files[i].process) != NULL) continue;
    close(files[i].pipe[0]);
    close(files[i].pipe[1]);
    return i;
  }
  return slot_count < MAX_SIGNAL_FILES ? slot_count++ : -1;
}

/** signalfd4(file, mask, size, flags): creates a signalfd if `file` is -1, and otherwise changes its mask. */
enum action create_signal_file(struct thread *thread) {
  const int descriptor = (int)thread->call.arg1, flags = (int)thread->call.arg4;
  uint64_t signals;
  struct stat file;
  if (!read_memory(thread->tid, thread->call.arg2, &signals, sizeof signals)) return finish_call(thread, -EFAULT);
  if (descriptor != -1) {
    if (!stat_descriptor(thread, descriptor, &file)) return finish_call(thread, -EBADF);
    for (int i = 0; i < slot_count; i++)
      if (files[i].inode == file.st_ino) files[i].signals = signals;
    return finish_call(thread, descriptor);
  }
  int slot = allocate_slot();
  if (slot < 0) return finish_call(thread, -EMFILE);
  if (pipe2(files[slot].pipe, O_CLOEXEC | O_NONBLOCK) != 0 || fstat(files[slot].pipe[0], &file) != 0)
    return finish_call(thread, -EMFILE);
  files[slot].process = thread->process;
  files[slot].signals = signals;
  files[slot].inode = file.st_ino;
  return open_for_program(thread, files[slot].pipe[0], flags);
}

bool put_into_signal_file(pid_t process, int signal) {
  uint64_t blocked = 0, bit = signal > 0 ? 1ull << (signal - 1) : 0;
  for (int i = 0; i < slot_count; i++) {
    if (files[i].process != process || !(files[i].signals & bit)) continue;
    ptrace(PTRACE_GETSIGMASK, process, sizeof blocked, &blocked);
    // A signal that is not blocked goes to its handler instead; see signalfd(2).
    if (!(blocked & bit)) continue;
    struct signalfd_siginfo info = { .ssi_signo = signal, .ssi_code = SI_USER };
    // If the pipe is full, drop the signal: the reader has plenty pending.
    if (write(files[i].pipe[1], &info, sizeof info) < 0 && errno != EAGAIN) end_program("lost", errno);
    return true;
  }
  return false;
}
