/**
 * A shared object that replaces std::random_device::_M_getval of libstdc++, which prefers RDSEED and RDRAND. This one
 * calls getrandom(2), which the tracer answers from the seed. It needs no C library.
 */
#include <sys/syscall.h>

#include "../processor.h"

unsigned draw_number(void) __asm__("_ZNSt13random_device9_M_getvalEv");

unsigned draw_number(void) {
  unsigned number = 0;
  call_kernel(SYS_getrandom, (long)&number, sizeof number, 0);
  return number;
}
