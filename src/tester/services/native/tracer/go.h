#pragma once
#include "tracer.h"

/** How many events `netpoll` in runtime/netpoll_epoll.go asks for. */
enum { NETPOLL_EVENT_COUNT = 128 };

const struct thread *find_monitor(pid_t pid);
void recognize_monitor(struct thread *thread, nanoseconds sleep_time);
nanoseconds get_monitor_oversleep(const struct thread *thread);
nanoseconds round_up_go_timeout(const struct thread *thread, nanoseconds timeout);
