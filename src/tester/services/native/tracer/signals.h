/** Waiting for signals, their delivery, and processes that they have stopped. */
#pragma once
#include <signal.h>

#include "tracer.h"

/** The kernel's internal errors for a call to restart range between these; see include/linux/errno.h. */
enum { KERNEL_ERESTARTSYS = 512, KERNEL_ERESTARTNOHAND = 514, KERNEL_ERESTART_RESTARTBLOCK = 516 };

/** Whether a result says that the call was interrupted, and the kernel will restart it. */
static inline bool is_restart(int64_t result) {
  return result <= -KERNEL_ERESTARTSYS && result >= -KERNEL_ERESTART_RESTARTBLOCK;
}

/* signal_waits.c */
before_handler before_sigtimedwait;
after_handler after_sigtimedwait;
bool awaits_signal(struct thread *thread, int signal);
void interrupt_call(struct thread *thread);
void prepare_delivery(struct thread *thread, int signal, bool is_restartable);
bool names_sender(const siginfo_t *info);
void translate_signal_info(siginfo_t *info);

/* job_control.c */
void apply_job_signal(pid_t pid, int signal);
bool waits_for(const struct thread *parent, int child_id, pid_t child_pid);
bool report_job_change(struct thread *parent, int64_t *result);
