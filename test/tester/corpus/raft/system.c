#include "system.h"

#include <err.h>
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

long check(long result, const char *call) {
  if (result < 0) err(1, "%s", call);
  return result;
}

void *resize(void *memory, size_t size) {
  void *resized = realloc(memory, size);
  if (!resized) err(1, "realloc");
  return resized;
}

long now_ms(void) {
  struct timespec time;
  check(clock_gettime(CLOCK_MONOTONIC, &time), "clock_gettime");
  return time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

void append_text(Text *text, const char *format, ...) {
  char *added;
  va_list values;
  va_start(values, format);
  size_t size = check(vasprintf(&added, format, values), "vasprintf");
  va_end(values);
  text->bytes = resize(text->bytes, text->size + size + 1);
  memcpy(text->bytes + text->size, added, size + 1);
  text->size += size;
  free(added);
}

void clear_text(Text *text) {
  free(text->bytes);
  *text = (Text){0};
}

Text read_file(const char *name) {
  Text text = {0};
  append_text(&text, "%s", "");
  int fd = open(name, O_RDONLY);
  if (fd < 0 && errno == ENOENT) return text;
  check(fd, name);
  char chunk[65536];
  for (int size; (size = check(read(fd, chunk, sizeof chunk), name));) append_text(&text, "%.*s", size, chunk);
  close(fd);
  return text;
}

void write_and_sync(int fd, const Text *text) {
  for (size_t done = 0; done < text->size;) done += check(write(fd, text->bytes + done, text->size - done), "write");
  check(fsync(fd), "fsync");
}

void sync_folder(void) {
  static int fd = -1;
  if (fd < 0) fd = check(open(".", O_RDONLY | O_DIRECTORY), "open");
  check(fsync(fd), "fsync");
}

int replace_file(const char *name, const Text *text) {
  char temporary[64];
  snprintf(temporary, sizeof temporary, "%s.tmp", name);
  int fd = check(open(temporary, O_WRONLY | O_CREAT | O_TRUNC, 0644), temporary);
  write_and_sync(fd, text);
  check(rename(temporary, name), "rename");
  sync_folder();
  return fd;
}
