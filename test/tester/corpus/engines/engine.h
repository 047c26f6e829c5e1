/* What server.c needs from a storage library. Each function ends the process at any error of the library. */
#pragma once

void open_engine(const char *mode);

/* Returns a copy that the caller frees, or NULL if the key is missing. */
char *get_value(const char *key);

/* Returns once the library has committed the write. */
void put_value(const char *key, const char *value);
