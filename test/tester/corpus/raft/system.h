/** Errors, the clock, growing texts and whole files. */
#pragma once
#include <stddef.h>

/** A text that grows. Once something has been appended, `bytes` ends with a zero. */
typedef struct {
  char *bytes;
  size_t size;
} Text;

/** Returns the result of a system call, or exits if the call has failed. */
long check(long result, const char *call);
void *resize(void *memory, size_t size);
long now_ms(void);

__attribute__((format(printf, 2, 3))) void append_text(Text *text, const char *format, ...);
void clear_text(Text *text);

/** A missing file reads as an empty text. */
Text read_file(const char *name);
void write_and_sync(int fd, const Text *text);
void sync_folder(void);
/** Replaces a file atomically and durably, and returns a descriptor that appends to it. */
int replace_file(const char *name, const Text *text);
