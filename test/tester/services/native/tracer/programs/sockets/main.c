/** Runs each case in a process of its own. Its lines begin with its name, and the last has its wait status. */
#include "cases.h"

#include <sys/time.h>

static struct {
  const char *name;
  void (*run)(void);
} cases[100];
static int case_count;
static const char *current_name;
char buffer[1 << 20];

void add_case(const char *name, void (*run)(void)) {
  cases[case_count].name = name;
  cases[case_count++].run = run;
}

void show(const char *text, long value) {
  if (value < 0) dprintf(1, "%s: %s: %s\n", current_name, text, strerror(errno));
  else dprintf(1, "%s: %s = %ld\n", current_name, text, value);
}

struct sockaddr_in address_of(int fd) {
  struct sockaddr_in address;
  getsockname(fd, (struct sockaddr *)&address, &(socklen_t){ sizeof address });
  return address;
}

int bound_socket(int type) {
  struct sockaddr_in address = { .sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
  int fd = socket(AF_INET, type, 0);
  if (bind(fd, ADDRESS(address)) != 0) abort();
  return fd;
}

int listener(void) {
  int fd = bound_socket(SOCK_STREAM);
  if (listen(fd, 16) != 0) abort();
  return fd;
}

int connected_to(int type, int server) {
  struct sockaddr_in address = address_of(server);
  int fd = socket(AF_INET, type, 0);
  if (connect(fd, ADDRESS(address)) != 0 && errno != EINPROGRESS) abort();
  return fd;
}

void connect_pair(int *near, int *far) {
  int server = listener();
  *near = connected_to(SOCK_STREAM, server);
  *far = accept(server, NULL, NULL);
  close(server);
}

int set_option(int fd, int level, int name, int value) {
  return setsockopt(fd, level, name, &value, sizeof value);
}

int get_option(int fd, int level, int name) {
  int value;
  return getsockopt(fd, level, name, &value, &(socklen_t){ sizeof value }) == 0 ? value : -1;
}

void set_timeout(int fd, int name, int ms) {
  if (setsockopt(fd, SOL_SOCKET, name, &(struct timeval){ 0, ms * 1000 }, sizeof(struct timeval)) != 0) abort();
}

void await_input(int fd) {
  if (poll(&(struct pollfd){ fd, POLLIN, 0 }, 1, 10000) != 1) abort();
}

static void ignore(int signal) {}

void interrupt_soon(void) {
  sigaction(SIGALRM, &(struct sigaction){ .sa_handler = ignore }, NULL);
  setitimer(ITIMER_REAL, &(struct itimerval){ { 0, 50000 }, { 0, 50000 } }, NULL);
}

int main(void) {
  for (int i = 0; i < case_count; i++) {
    int status;
    current_name = cases[i].name;
    if (fork() == 0) {
      alarm(20);
      cases[i].run();
      _exit(0);
    }
    wait(&status);
    SHOW(status);
  }
}
