/** A crash ends in the reply `tracer-crashed SIGNAL SIZE`, with a text in place of records; see protocol.c. */
#include "crash.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "call_policy.h"

#define NO_CALL UINT64_MAX

static volatile uint64_t last_call = NO_CALL;

void record_handled_call(uint64_t number) {
  last_call = number;
}

/** The heap may be corrupted. With these formats, `snprintf` neither allocates nor locks. */
static void send_report(int number, siginfo_t *info, void *context) {
  (void)context;
  char address[32] = "", text[128], reply[192];
  // Only a signal from the kernel has an address; see sigaction(2).
  if (info->si_code > 0) snprintf(address, sizeof address, ", address: %p", info->si_addr);
  snprintf(text, sizeof text, "last system call: %s%s", last_call == NO_CALL ? "none" : format_call(last_call), address);
  snprintf(reply, sizeof reply, "tracer-crashed %d %zu\n%s", number, strlen(text), text);
  write_reply(reply, strlen(reply));
  // The default action is back, and leaves a core file where those are enabled.
  raise(number);
}

void report_crashes(void) {
  // A stack of its own lets the handler report an overflow too.
  static char memory[1 << 16];
  const stack_t stack = { .ss_sp = memory, .ss_size = sizeof memory };
  struct sigaction action = { .sa_sigaction = send_report, .sa_flags = (int)(SA_SIGINFO | SA_ONSTACK | SA_RESETHAND) };
  if (sigfillset(&action.sa_mask) != 0 || sigaltstack(&stack, NULL) != 0) _exit(1);
  const int fatal[] = { SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGABRT, SIGTRAP, SIGSYS };
  for (size_t i = 0; i < sizeof fatal / sizeof *fatal; i++)
    if (sigaction(fatal[i], &action, NULL) != 0) _exit(1);
}
