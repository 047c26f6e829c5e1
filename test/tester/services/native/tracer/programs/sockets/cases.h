/** Small programs with sockets, which must print the same with and without the tracer. main.c runs them. */
#pragma once
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

void add_case(const char *name, void (*run)(void));
#define CASE(name) \
  static void name(void); \
  __attribute__((constructor)) static void add_##name(void) { add_case(#name, name); } \
  static void name(void)

/** Prints an expression and its value, or its errno if that is negative. */
#define SHOW(expression) show(#expression, (long)(expression))
void show(const char *text, long value);

extern char buffer[1 << 20];
#define ADDRESS(value) (struct sockaddr *)&(value), sizeof(value)

struct sockaddr_in address_of(int fd);
/** Returns a socket of this type that is bound to a free port of loopback. */
int bound_socket(int type);
int listener(void);
int connected_to(int type, int server);
/** Connects two TCP sockets. */
void connect_pair(int *near, int *far);
int set_option(int fd, int level, int name, int value);
int get_option(int fd, int level, int name);
void set_timeout(int fd, int name, int ms);
/** Waits until the socket is readable or has failed. */
void await_input(int fd);
/** Has SIGALRM interrupt the call that is in progress in 50 ms, and again every 50 ms. */
void interrupt_soon(void);
