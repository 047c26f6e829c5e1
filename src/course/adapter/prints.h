// Collects what the student's code prints. A pipe could fill up within one call of a node, so both streams go to a file.
// Nothing here allocates, since the handler of a crash reads the file too.
#pragma once
#include <fcntl.h>
#include <unistd.h>

#include <cstdio>
#include <iostream>

namespace orrery {

class Prints {
 public:
  // Creates the file in the working directory. Returns false if that fails.
  bool capture() {
    file = open(".printed", O_RDWR | O_CREAT | O_TRUNC | O_APPEND, 0600);
    // As on a terminal, the lines of the two streams keep their order.
    setvbuf(stdout, buffer, _IOLBF, sizeof buffer);
    return file >= 0 && dup2(file, 1) >= 0 && dup2(file, 2) >= 0;
  }

  // Returns the number of bytes that have been printed since the last `drop`.
  long count() {
    fflush(stdout);
    // These have buffers of their own after `sync_with_stdio(false)`.
    for (std::ostream *stream : {&std::cout, &std::clog})
      if (stream->rdbuf()) stream->rdbuf()->pubsync();
    return lseek(file, 0, SEEK_END) - start;
  }

  // Copies some of those bytes, and returns how many.
  long read(long offset, char *bytes, long size) const { return pread(file, bytes, size, start + offset); }

  void drop(long size) {
    start += size;
    if (start > MAX_DROPPED_BYTES && ftruncate(file, 0) == 0) start = 0;
  }

 private:
  static const long MAX_DROPPED_BYTES = 1 << 20;
  int file = -1;
  long start = 0;
  char buffer[BUFSIZ];
};

}  // namespace orrery
