// Writes the frames of a crash of a student's program to the standard error. ../describe-end.ts reads them.
#include <execinfo.h>
#include <signal.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>

#include "adapter.h"

void (*orrery::beforeCrash)();

namespace {

const int MAX_FRAMES = 48;

void reportCrash(int signalNumber) {
  const bool isOutOfMemory = errno == ENOMEM;
  if (orrery::beforeCrash) orrery::beforeCrash();
  void *frames[MAX_FRAMES];
  char line[32 + 20 * MAX_FRAMES];
  int length = snprintf(line, sizeof line, "\n%s@frames", isOutOfMemory ? "@out-of-memory\n" : "");
  // The first two frames are this handler's. Those after the third are return addresses, which follow their call.
  for (int i = 2, count = backtrace(frames, MAX_FRAMES); i < count; i++)
    length += snprintf(line + length, sizeof line - length, " %p", (void *)((char *)frames[i] - (i > 2)));
  line[length++] = '\n';
  if (write(2, line, length) < 0) _exit(1);
  raise(signalNumber);
}

__attribute__((constructor)) void guard() {
  // An endless recursion leaves no room on the usual stack.
  static char memory[1 << 17];
  stack_t stack = {};
  stack.ss_sp = memory;
  stack.ss_size = sizeof memory;
  sigaltstack(&stack, nullptr);
  // The first call loads a library, which needs the heap.
  void *frame;
  backtrace(&frame, 1);
  struct sigaction action = {};
  action.sa_handler = reportCrash;
  action.sa_flags = SA_ONSTACK | SA_RESETHAND | SA_NODEFER;
  for (const int number : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGABRT, SIGXCPU, SIGXFSZ})
    sigaction(number, &action, nullptr);
}

}  // namespace
