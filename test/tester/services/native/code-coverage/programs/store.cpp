#include <fcntl.h>
#include <iostream>
#include <string>
#include <unistd.h>

namespace kv {
template <typename Text> struct Log {
  void after_restart(const Text &text) const { std::cout << text << " again" << std::endl; }
  void before_kill(const Text &text) { std::cout << text << std::endl; }
  std::string never_called(const Text &text) const { return text + "!"; }
};
}

void discarded() { std::cout << "The linker removes this." << std::endl; }

int main(int count, char **) {
  kv::Log<std::string> log;
  if (count > 5) log.never_called("never"), kv::Log<int>().before_kill(1);
  std::cout << "ready" << std::endl;
  usleep(50000);
  if (open("marker", O_CREAT | O_EXCL, 0644) < 0) log.after_restart("started");
  else log.before_kill("waiting");
  sleep(100);
}
