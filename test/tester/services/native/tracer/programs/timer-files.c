/* Creates timer files, whose descriptors must count up. Prints the first that does not, or `in order`. */
#include <stdio.h>
#include <stdlib.h>
#include <sys/timerfd.h>
#include <unistd.h>

int main(void) {
  char real_id[16] = { 0 };
  if (readlink("/proc/self", real_id, sizeof real_id - 1) < 0) return 1;
  int first = timerfd_create(CLOCK_MONOTONIC, 0);
  if (first >= atoi(real_id)) return 2;
  for (int expected = first + 1; expected <= atoi(real_id); expected++) {
    int descriptor = timerfd_create(CLOCK_MONOTONIC, 0);
    if (descriptor == expected) continue;
    printf("%d in place of %d\n", descriptor, expected);
    return 3;
  }
  puts("in order");
  return 0;
}
