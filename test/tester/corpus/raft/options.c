#include "options.h"

#include <err.h>
#include <stdlib.h>
#include <string.h>

#define USAGE "usage: raft --id N --peers ADDRESS,... [--election-timeouts MS,...] [--bug NAME]"

Options options = {.bug = ""};

/** Splits a list that has an item for each host, and returns the number of items. */
static int split_list(char *list, const char **items) {
  int count = 0;
  while (list && count < MAX_HOSTS) items[++count] = strsep(&list, ",");
  return count;
}

void parse_options(int count, char **words) {
  const char *timeouts[MAX_HOSTS + 1] = {0};
  for (int i = 1; i + 1 < count; i += 2) {
    char *flag = words[i], *value = words[i + 1];
    if (!strcmp(flag, "--id")) options.self = atoi(value);
    else if (!strcmp(flag, "--peers")) options.host_count = split_list(value, options.addresses);
    else if (!strcmp(flag, "--election-timeouts")) split_list(value, timeouts);
    else if (!strcmp(flag, "--bug")) options.bug = value;
    else errx(2, USAGE);
  }
  if (count % 2 == 0 || options.host_count < 2 || options.self < 1 || options.self > options.host_count) errx(2, USAGE);
  if (timeouts[options.self]) options.election_timeout = atol(timeouts[options.self]);
}

bool has_bug(const char *name) { return !strcmp(options.bug, name); }
