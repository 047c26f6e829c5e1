#include "Log.h"

#include <cstdarg>

Log::Log(Params *params) : par(params) {}
Log::~Log() {}

// As in the course, a record begins with its line break.
void Log::LOG(Address *writer, const char *pattern, ...) {
  static FILE *file = fopen("dbg.log", "w");
  fprintf(file, "%s\n %d.0.0.0:0 [%d] ", ftell(file) == 0 ? "131\n" : "", writer->addr[0], par->globaltime);
  va_list values;
  va_start(values, pattern);
  vfprintf(file, pattern, values);
  va_end(values);
  fflush(file);
}

void Log::logGreeting(Address *writer) { LOG(writer, "hello, my number is %d", rand() % 1000); }

void Log::logNodeAdd(Address *writer, Address *member) {
  LOG(writer, "Node %d.0.0.0:0 joined at time %d", member->addr[0], par->globaltime);
}

void Log::logNodeRemove(Address *writer, Address *member) {
  LOG(writer, "Node %d.0.0.0:0 removed at time %d", member->addr[0], par->globaltime);
}

void Log::logCreateSuccess(Address *writer, bool isCoordinator, int id, std::string key, std::string value) {
  LOG(writer, "%s: create success at time %d, transID=%d, key=%s, value=%s", isCoordinator ? "coordinator" : "server",
      par->globaltime, id, key.c_str(), value.c_str());
}
