/** The command line. */
#pragma once
#include <stdbool.h>

/** Hosts are numbered from 1. */
enum { NOBODY = 0, MAX_HOSTS = 7, PORT = 8000 };

typedef struct {
  int self, host_count;
  const char *addresses[MAX_HOSTS + 1];
  /** In milliseconds, or 0 for a random timeout. */
  long election_timeout;
  const char *bug;
} Options;

extern Options options;

void parse_options(int count, char **words);
bool has_bug(const char *name);
