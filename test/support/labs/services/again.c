/*
 * Starting unbound-control takes five times as long as its request, mostly for loading libraries. This library is preloaded,
 * initialises once, and then forks $TIMES processes that run one after the other.
 */
#define _GNU_SOURCE
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

/* Skips exit handlers of libraries, which take longer than the request. */
static void end(int status, void *unused) {
  fflush(NULL);
  _exit(status);
}

int socket(int domain, int type, int protocol) {
  static int is_copy;
  if (!is_copy) {
    for (int left = atoi(getenv("TIMES")); !is_copy; left--) {
      if (left == 0) _exit(0);
      pid_t copy = fork();
      if (copy > 0) waitpid(copy, NULL, 0);
      is_copy = copy == 0;
    }
    on_exit(end, NULL);
  }
  return syscall(SYS_socket, domain, type, protocol);
}
