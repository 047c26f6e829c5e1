/** Prints the counters of gcov in hexadecimal after 3 seconds, since the files of a host do not outlast its run. */
#include <glob.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

void __gcov_dump(void);

static void dump(int signal) {
  glob_t files;
  (void)signal;
  setenv("GCOV_PREFIX", ".", 1);
  setenv("GCOV_PREFIX_STRIP", "99", 1);
  __gcov_dump();
  glob("*.gcda", 0, NULL, &files);
  for (size_t i = 0; i < files.gl_pathc; i++) {
    FILE *file = fopen(files.gl_pathv[i], "r");
    for (int at = 0, byte; (byte = getc(file)) != EOF; at++) {
      if (at % 64 == 0) printf("\ngcov %s %s ", getenv("HOSTNAME"), files.gl_pathv[i]);
      printf("%02x", byte);
    }
  }
  puts("");
}

__attribute__((constructor)) static void install(void) {
  signal(SIGALRM, dump);
  alarm(3);
}
