/** The reads and writes of clients. Status 503 means that a request has had no effect, and never will. */
#pragma once

void handle_read(int fd, const char *key);
void handle_write(int fd, const char *key, const char *value);
/** Responds to the waiting requests whose outcome is known by now. */
void respond_to_clients(void);
void forget_client(int fd);
