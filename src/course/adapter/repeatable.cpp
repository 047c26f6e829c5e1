// Makes the usual sources of randomness depend on ORRERY_SEED alone. These definitions take precedence over the libraries'.
#include <sys/time.h>

#include <cstdlib>
#include <ctime>
#include <random>

namespace {

unsigned getSeed() {
  static const char *text = getenv("ORRERY_SEED");
  return text ? (unsigned)strtoull(text, nullptr, 10) : 1;
}

unsigned drawForDevice() {
  static std::mt19937 generator(getSeed());
  return generator();
}

// Each look at a precise clock takes a microsecond.
timeval readClock() {
  static long count;
  count++;
  return {time(nullptr) + count / 1000000, (suseconds_t)(count % 1000000)};
}

}  // namespace

// A run of the framework takes about a second, so this clock may stand still.
extern "C" time_t time(time_t *result) {
  const time_t now = 1000000000 + (time_t)getSeed();
  if (result) *result = now;
  return now;
}

extern "C" int gettimeofday(timeval *result, void *) {
  *result = readClock();
  return 0;
}

extern "C" int clock_gettime(clockid_t, timespec *result) {
  const timeval now = readClock();
  *result = {now.tv_sec, now.tv_usec * 1000L};
  return 0;
}

#ifdef __GLIBCXX__
std::random_device::result_type std::random_device::_M_getval() { return drawForDevice(); }
#else
unsigned std::random_device::operator()() { return drawForDevice(); }
#endif
