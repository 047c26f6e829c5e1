// Prints how late a goroutine wakes at most, while the only processor belongs to a thread that waits in C code.
package main

/*
#include <semaphore.h>
#include <sys/epoll.h>
#include <time.h>

static void wait_on_futex(void) {
  sem_t semaphore;
  struct timespec end;
  sem_init(&semaphore, 0, 0);
  clock_gettime(CLOCK_REALTIME, &end);
  end.tv_sec += 1;
  sem_timedwait(&semaphore, &end);
}

static void wait_in_poll(void) {
  struct epoll_event events[128];
  epoll_pwait(epoll_create1(0), events, 128, 1000, NULL);
}
*/
import "C"

import (
	"fmt"
	"time"
)

func main() {
	var worst time.Duration
	go func() {
		for {
			due := time.Now().Add(5 * time.Millisecond)
			time.Sleep(time.Until(due))
			worst = max(worst, time.Since(due))
		}
	}()
	time.Sleep(330 * time.Millisecond)
	C.wait_on_futex()
	time.Sleep(330 * time.Millisecond)
	C.wait_in_poll()
	time.Sleep(10 * time.Millisecond)
	fmt.Println("late by", worst.Microseconds())
}
