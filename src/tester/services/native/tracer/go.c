/**
 * Saves the stops with which the runtime of Go only passes time.
 *
 * Its monitor thread (`sysmon` in runtime/proc.go) wakes every 20 µs, to take the processor from a thread that is in a slow
 * call. It has nothing to do while all other threads wait for work, so it oversleeps, as any sleep may. As soon as a thread
 * waits for something else, such as the disk or a lock in C code, the monitor is on time again.
 */
#include "go.h"

#include <sys/syscall.h>

#include "runtimes.h"

/** The runtime makes its own calls in one short file of assembly, so they lie within this many bytes of each other. */
enum { RUNTIME_CALLS_SIZE = 4096 };

const struct thread *find_monitor(pid_t pid) {
  for_each_thread(thread)
    if (thread->pid == pid && thread->monitor == GO_MONITOR) return thread;
  return NULL;
}

/** Called at each nanosleep(2). The monitor is the first new thread of a Go executable that begins with a sleep of 20 µs. */
void recognize_monitor(struct thread *thread, nanoseconds sleep_time) {
  if (thread->monitor != MONITOR_UNKNOWN) return;
  const bool is_monitor = has_network() && sleep_time == 20 * MICROSECOND && thread->tid != thread->pid &&
                          find_monitor(thread->pid) == NULL && has_text_in_executable(thread, "\xff Go buildinf:");
  thread->monitor = is_monitor ? GO_MONITOR : NOT_MONITOR;
  thread->monitor_sleep_address = thread->call.instruction_pointer;
}

/** Whether the runtime itself makes the thread's call, to wait for work. C code lies behind all Go code, or in a library. */
static bool is_runtime_wait(const struct thread *thread, const struct thread *monitor) {
  const int64_t distance = (int64_t)(thread->call.instruction_pointer - monitor->monitor_sleep_address);
  // A thread that spins, or that blocks in the kernel, has left its last intercepted call.
  if (distance >= RUNTIME_CALLS_SIZE || thread->is_spinning || thread->may_block) return false;
  // Since Go 1.20, this call is made by a package that lies before the runtime.
  if (thread->call.number == SYS_epoll_pwait) return (int)thread->call.arg3 == NETPOLL_EVENT_COUNT;
  return distance > -RUNTIME_CALLS_SIZE && (thread->call.number == SYS_futex || thread->call.number == SYS_sched_yield);
}

/** Returns how much later than its deadline a parked thread wakes. That is 0 for all but a monitor without work. */
nanoseconds get_monitor_oversleep(const struct thread *thread) {
  if (thread->monitor != GO_MONITOR || thread->call.number != SYS_nanosleep || thread->is_spinning) return 0;
  for_each_thread(other)
    if (other != thread && other->pid == thread->pid && !is_runtime_wait(other, thread)) return 0;
  return 100 * MILLISECOND;
}

/** The runtime rounds the timeout of its poll down, wakes too early for its timer, and polls for one more millisecond. */
nanoseconds round_up_go_timeout(const struct thread *thread, nanoseconds timeout) {
  const struct thread *monitor = timeout > MILLISECOND ? find_monitor(thread->pid) : NULL;
  return monitor != NULL && is_runtime_wait(thread, monitor) ? timeout + MILLISECOND : timeout;
}
