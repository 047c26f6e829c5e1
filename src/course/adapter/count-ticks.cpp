// Counts the ticks that the student's Application.cpp plays, for ../own-framework.ts. The linker's --wrap leads the calls
// of `main` and of `MP1Node::nodeLoop` here.
#include <cstdio>

extern "C" int __real_main(int, char **, char **);
extern "C" __attribute__((weak)) void __real__ZN7MP1Node8nodeLoopEv(void *);

namespace {

const int MAX_NODES = 128;
void *nodes[MAX_NODES];
int turns[MAX_NODES], mostTurns;

}  // namespace

// When optimized, this ends in a jump. So it leaves the stack as it is, which matters to code that reads unset variables.
extern "C" void __wrap__ZN7MP1Node8nodeLoopEv(void *node) {
  int index = 0;
  while (index < MAX_NODES - 1 && nodes[index] && nodes[index] != node) index++;
  nodes[index] = node;
  if (++turns[index] > mostTurns) mostTurns = turns[index];
  __real__ZN7MP1Node8nodeLoopEv(node);
}

// A node that calls `exit` does not get here, and so is not taken for the driver.
extern "C" int __wrap_main(int count, char **arguments, char **environment) {
  const int status = __real_main(count, arguments, environment);
  if (mostTurns > 0) dprintf(2, "\n@turns %d\n", mostTurns);
  return status;
}
