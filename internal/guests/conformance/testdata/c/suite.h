// The cases run on real Linux and under the tracer, each in a process and an empty directory of its own.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <linux/magic.h>
#include <net/if.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <setjmp.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/sem.h>
#include <sys/sendfile.h>
#include <sys/shm.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <sys/vfs.h>
#include <sys/wait.h>
#include <unistd.h>

static struct { const char *name; void (*run)(void); } cases[128];
static int case_count;

#define CASE(id) \
	static void id(void); \
	__attribute__((constructor)) static void add_##id(void) { cases[case_count].name = #id; cases[case_count++].run = id; } \
	static void id(void)

static void check(long got, long want, const char *what, const char *file, int line) {
	if (got != want) {
		fprintf(stderr, "%s:%d: %s is %ld, want %ld (errno: %m)\n", file, line, what, got, want);
		_exit(99);
	}
}

#define EQ(x, want) check((long)(x), (long)(want), #x, __FILE__, __LINE__)
#define OK(x) EQ(!!(x), 1)
#define FAILS(x, e) (errno = 0, EQ(x, -1), EQ(errno, e))

// CHILD runs statements in a new process, and gives its id.
#define CHILD(...) ({ pid_t child_ = fork(); if (child_ == 0) { __VA_ARGS__; _exit(0); } child_; })

static int status_of(pid_t child) {
	int status;
	EQ(waitpid(child, &status, 0), child);
	return status;
}

static void *map(size_t size, int flags, int fd) {
	void *at = mmap(0, size, PROT_READ | PROT_WRITE, flags | (fd < 0 ? MAP_ANON : 0), fd, 0);
	OK(at != MAP_FAILED);
	return at;
}

static pthread_t start(void *(*run)(void *), void *arg) {
	pthread_t t;
	EQ(pthread_create(&t, 0, run, arg), 0);
	return t;
}

static int file_with(const char *name, const char *text) {
	int fd = open(name, O_RDWR | O_CREAT | O_TRUNC, 0755);
	EQ(pwrite(fd, text, strlen(text), 0), strlen(text));
	return fd;
}

static int reads(int fd, const char *want) {
	char got[64] = {0};
	return read(fd, got, sizeof got - 1) >= 0 && !strcmp(got, want);
}
