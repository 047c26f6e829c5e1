/** Usage: processor CASE. Uses what only arm64 has, and prints what it finds. */
#include <poll.h>
#include <pthread.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#define READ_REGISTER(name) ({ uint64_t value; __asm__ volatile("mrs %0, " name : "=r"(value)); value; })

static void read_counter(void) {
  const uint64_t before = READ_REGISTER("cntvct_el0");
  usleep(250000);
  printf("%lu ms at %lu Hz\n", (READ_REGISTER("cntvct_el0") - before) / 1000000, READ_REGISTER("cntfrq_el0"));
}

static void print_features(void) {
  const uint64_t hidden = HWCAP_EVTSTRM | HWCAP_CPUID | HWCAP_SVE | HWCAP_PACA | HWCAP_PACG;
  uint64_t signature;
  // `hint 8` is PACIA1716, which signs x17.
  __asm__ volatile("mov x17, #4096\n mov x16, #1\n hint 8\n sub %0, x17, #4096" : "=r"(signature) : : "x16", "x17");
  printf("vectors %d, hidden %lx %lx, signature %lx\n", !!(getauxval(AT_HWCAP) & HWCAP_ASIMD), getauxval(AT_HWCAP) & hidden, getauxval(AT_HWCAP2), signature);
}

static volatile int flag;

static void *set_flag_later(void *unused) {
  usleep(10000);
  flag = 1;
  return unused;
}

/** Spends most of its time between a load-exclusive and its store. */
static void add_exclusively(uint64_t *sum, uint64_t amount) {
  uint64_t value, has_failed;
  __asm__ volatile("1: ldaxr %0, %2\n add %0, %0, %3\n stlxr %w1, %0, %2\n cbnz %w1, 1b" : "=&r"(value), "=&r"(has_failed), "+Q"(*sum) : "r"(amount));
}

/** Computes for one to two seconds while another thread exists. The tracer looks at it several times. */
static void count_exclusively(void) {
  pthread_t thread;
  uint64_t sum = 0;
  pthread_create(&thread, NULL, set_flag_later, NULL);
  for (int i = 0; i < 300000000; i++) add_exclusively(&sum, 3);
  printf("sum %lu, flag %d\n", sum, flag);
}

static int lock = 1;

static void *unlock_later(void *unused) {
  usleep(10000);
  __atomic_store_n(&lock, 0, __ATOMIC_RELEASE);
  return unused;
}

/**
 * Only the instruction pointer changes in this loop, and its lowest byte is least at the store. A thread that was parked
 * there would overwrite the unlock.
 */
static void spin_exclusively(void) {
  pthread_t thread;
  uint64_t was_locked, has_failed;
  pthread_create(&thread, NULL, unlock_later, NULL);
  __asm__ volatile("b 1f\n .balign 256\n .skip 252\n"
                   "1: ldaxr %w0, %2\n stxr %w1, %w3, %2\n cbnz %w1, 1b\n cbnz %w0, 1b"
                   : "=&r"(was_locked), "=&r"(has_failed), "+Q"(lock) : "r"(1));
  puts("has the lock");
}

/** The thread is saved at the exit of its poll, where the kernel hides x7. */
static void keep_registers(void) {
  struct timespec pause = { 0, 200000000 };
  puts("ready");
  fflush(stdout);
  register uint64_t x0 __asm__("x0") = 0, x1 __asm__("x1") = 0, x2 __asm__("x2") = (uint64_t)&pause, x3 __asm__("x3") = 0,
                    x7 __asm__("x7") = 77, x8 __asm__("x8") = SYS_ppoll;
  __asm__ volatile("svc #0" : "+r"(x0), "+r"(x7), "+r"(x8) : "r"(x1), "r"(x2), "r"(x3) : "memory");
  const uint64_t result = x0, seventh = x7, eighth = x8;
  printf("%lu %lu %d\n", result, seventh, eighth == SYS_ppoll);
  fflush(stdout);
}

int main(int argc, char **argv) {
  if (strcmp(argv[1], "counter") == 0) read_counter();
  if (strcmp(argv[1], "features") == 0) print_features();
  if (strcmp(argv[1], "count") == 0) count_exclusively();
  if (strcmp(argv[1], "spin") == 0) spin_exclusively();
  if (strcmp(argv[1], "registers") == 0) keep_registers(), pause();
  return 0;
}
