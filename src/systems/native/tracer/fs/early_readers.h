/** Leads those who have opened a real file to its private copy; see early_readers.c. */
#pragma once
#include "fs.h"

/** The file `original` has got its copy at the path `real`. */
void note_copy(const struct stat *original, const char *real);

/** Call it at the entry of each intercepted call, before any handler. */
void follow_copies(struct thread *thread);
