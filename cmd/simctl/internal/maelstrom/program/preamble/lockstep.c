// The lockstep preamble for programs that reach Linux through glibc, such as those in Rust, C and C++. It is
// preloaded, so its functions replace glibc's. docs/programs/maelstrom.md describes the protocol.
//
// Threads are real, but only the one that holds the baton runs, so no state here needs a lock. The seed picks the
// next holder. When no thread can run, the turn ends. System calls that bypass glibc are not seen.
#undef _FORTIFY_SOURCE
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/futex.h>
#include <malloc.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdio_ext.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

// REAL is glibc's version of a function.
#define REAL(f) ({ static __typeof__(f) *real; real ? real : (real = (__typeof__(f) *)dlsym(RTLD_NEXT, #f)); })
#define KERNEL(call, ...) real_syscall()(SYS_##call, ##__VA_ARGS__)
static __typeof__(syscall) *real_syscall(void) { return REAL(syscall); }

// Times are in nanoseconds, and deadlines on the monotonic clock.
typedef int64_t nanos;
static const nanos MICROSECOND = 1000, MILLISECOND = 1000000, SECOND = 1000000000;
#define NEVER INT64_MAX

enum { TURNS_FD = 3, IDLE_FD = 4, PROCESSORS = 2 };

static nanos now, wall_offset;
static uint64_t turns, entropy;

// draw is SplitMix64.
static uint64_t draw(void) {
	uint64_t z = entropy += 0x9e3779b97f4a7c15;
	z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9;
	z = (z ^ z >> 27) * 0x94d049bb133111eb;
	return z ^ z >> 31;
}

static int fail(int error) { return errno = error, -1; }

static _Noreturn void refuse(const char *call, const char *what) {
	dprintf(2, "distsim: the program called %s, but the simulator cannot control %s\n", call, what);
	_exit(1);
}

// Turns

static void begin_turn(void) {
	char line[96] = "";
	for (long n = 0, got; !strchr(line, '\n'); n += got)
		if ((got = TEMP_FAILURE_RETRY(KERNEL(read, TURNS_FD, line + n, sizeof line - 1 - n))) <= 0) _exit(0);
	char *rest;
	nanos monotonic = strtoll(line + strlen("turn"), &rest, 10);
	wall_offset = strtoll(rest, NULL, 10) - monotonic;
	if (monotonic > now) now = monotonic; // reading the clock may have put it ahead
	turns++;
}

static void end_turn(nanos wake) {
	nanos soonest = now + 100 * MICROSECOND; // timer slack, which bounds the number of turns
	char line[32];
	int n = snprintf(line, sizeof line, "idle %lld\n", (long long)(wake == NEVER ? 0 : wake < soonest ? soonest : wake));
	KERNEL(write, IDLE_FD, line, (size_t)n);
}

// The scheduler

// A wait ends at its deadline, when its address is woken, or when one of its descriptors is ready.
struct wait {
	nanos until;
	const void *address;
	struct pollfd *fds;
	nfds_t count;
	bool woken;
};

struct thread {
	struct thread *next;
	struct wait wait; // zero if it can run
	int baton;        // a futex
	int polls;        // see note_polls
	int naps;         // in a row, because it polls
	int exit_rounds;  // see end_thread
	pid_t tid;        // as the program sees it
	pthread_t id;
	void *(*body)(void *), *argument;
};

static struct thread main_thread, *threads = &main_thread;
static __thread struct thread *self __attribute__((tls_model("initial-exec"))) = &main_thread;
static pid_t exiting; // the kernel's id of a thread that passed the baton as it ended

static int poll_now(struct pollfd *fds, nfds_t count) { return KERNEL(ppoll, fds, count, &(struct timespec){0}, NULL, 0L); }

static bool can_run(struct wait *w) { return w->woken || w->until <= now || (w->count && poll_now(w->fds, w->count)); }

// pick draws a thread that can run, and lets turns pass until there is one.
static struct thread *pick(void) {
	for (;;) {
		struct thread *next = NULL;
		nanos earliest = NEVER;
		unsigned candidates = 0;
		for (struct thread *t = threads; t; t = t->next) {
			if (can_run(&t->wait) && draw() % ++candidates == 0) next = t;
			if (t->wait.until < earliest) earliest = t->wait.until;
		}
		if (next) return next;
		end_turn(earliest);
		begin_turn();
	}
}

static void pass_baton(struct thread *to) {
	__atomic_store_n(&to->baton, 1, __ATOMIC_RELEASE);
	KERNEL(futex, &to->baton, FUTEX_WAKE_PRIVATE, 1);
}

// take_baton also waits until an ended thread is gone, since glibc's release of its memory decides later addresses.
static void take_baton(void) {
	while (!__atomic_exchange_n(&self->baton, 0, __ATOMIC_ACQUIRE)) KERNEL(futex, &self->baton, FUTEX_WAIT_PRIVATE, 0, NULL);
	if (!exiting) return;
	long process = KERNEL(getpid);
	while (KERNEL(tgkill, process, exiting, 0) == 0) KERNEL(nanosleep, &(struct timespec){.tv_nsec = 1}, NULL);
	exiting = 0;
}

// block lets other threads run until a wait ends, and reports whether its address was woken.
static bool block(struct wait w) {
	int saved = errno;
	uint64_t turn = turns;
	self->wait = w;
	struct thread *next = pick();
	if (next != self) {
		pass_baton(next);
		take_baton();
	}
	if (turns != turn) self->polls = self->naps = 0;
	bool woken = self->wait.woken;
	self->wait = (struct wait){0};
	errno = saved;
	return woken;
}

static void reschedule(void) { block((struct wait){0}); }

// note_polls counts calls that a busy loop may repeat. A thread that makes too many in one turn is parked for a
// millisecond, and gets a tenth of the allowance until it waits by itself. After a second of that it is in a busy loop,
// which the simulator learns from the log. A crowd of polling threads gets fewer turns.
static void note_polls(int weight) {
	enum { ALLOWANCE = 1000, BUSY = 1000, CROWD = 8 };
	static int napping;
	if ((self->polls += weight) < ALLOWANCE) return;
	bool crowded = ++napping >= CROWD;
	nanos length = crowded ? 10 * MILLISECOND : MILLISECOND;
	int naps = self->naps + length / MILLISECOND;
	static const char note[] = "distsim: a thread is in a busy loop\n";
	if (self->naps < BUSY && naps >= BUSY) KERNEL(write, 2, note, sizeof note - 1);
	block((struct wait){.until = now + length - (crowded ? now % length : 0)});
	napping--;
	self->polls = ALLOWANCE - ALLOWANCE / 10, self->naps = naps;
}

// await is block for a call of the program. One that cannot wait is a poll.
static bool await(struct wait w) {
	bool expired = w.until <= now, woken = block(w);
	if (expired) note_polls(20);
	return woken;
}

static bool await_wake(const void *address, nanos until) { return await((struct wait){.until = until, .address = address}); }

static int sleep_until(nanos until) { return await((struct wait){.until = until}), 0; }

static bool waits_on(struct thread *t, const void *address) { return t->wait.address == address && !t->wait.woken; }

// wake draws at most so many of the threads that wait on an address, and returns their number.
static int wake(const void *address, int most) {
	int left = 0, woken = 0;
	for (struct thread *t = threads; t; t = t->next) left += waits_on(t, address);
	for (struct thread *t = threads; left > 0; t = t->next)
		if (waits_on(t, address) && (int)(draw() % left--) < most - woken) t->wait.woken = true, woken++;
	return woken;
}

// Threads

static pthread_key_t thread_key;
static pid_t last_tid;

// end_thread is the destructor of thread_key. It waits for the last round of destructors, as others may use locks.
static void end_thread(void *unused) {
	if (++self->exit_rounds < PTHREAD_DESTRUCTOR_ITERATIONS) {
		pthread_setspecific(thread_key, self);
		return;
	}
	struct thread **link = &threads;
	while (*link != self) link = &(*link)->next;
	wake(self, INT_MAX);
	*link = self->next;
	if (self != &main_thread) { // which stays a zombie
		exiting = KERNEL(gettid);
		free(self);
	}
	if (threads) pass_baton(pick());
}

static void *run_thread(void *thread) {
	self = thread;
	take_baton();
	pthread_setspecific(thread_key, self);
	return self->body(self->argument);
}

int pthread_create(pthread_t *id, const pthread_attr_t *attributes, void *(*body)(void *), void *argument) {
	struct thread *t = malloc(sizeof *t);
	if (!t) return EAGAIN;
	*t = (struct thread){.tid = ++last_tid, .body = body, .argument = argument};
	int error = REAL(pthread_create)(id, attributes, run_thread, t);
	if (error) return free(t), error;
	t->id = *id, t->next = threads, threads = t;
	reschedule();
	return 0;
}

int pthread_join(pthread_t id, void **result) {
	struct thread *t = threads;
	while (t && !pthread_equal(t->id, id)) t = t->next;
	if (t && t != self) await_wake(t, NEVER);
	return REAL(pthread_join)(id, result);
}

int sched_yield(void) { return sleep_until(now); }

// Clocks and sleep

static nanos offset_of(clockid_t clock) {
	return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI ? wall_offset : 0;
}

static nanos read_clock(clockid_t clock) {
	note_polls(1);
	now += MICROSECOND;
	return now + offset_of(clock);
}

static nanos deadline(nanos base, const struct timespec *t) {
	return !t || t->tv_sec > UINT32_MAX ? NEVER : base + t->tv_sec * SECOND + t->tv_nsec;
}
static nanos at(clockid_t clock, const struct timespec *t) { return deadline(-offset_of(clock), t); }
static nanos after(const struct timespec *t) { return deadline(now, t); }
static nanos after_ms(int ms) { return ms < 0 ? NEVER : now + ms * MILLISECOND; }

int clock_gettime(clockid_t clock, struct timespec *t) {
	nanos ns = read_clock(clock);
	*t = (struct timespec){ns / SECOND, ns % SECOND};
	return 0;
}

int gettimeofday(struct timeval *t, void *zone) {
	nanos ns = read_clock(CLOCK_REALTIME);
	*t = (struct timeval){ns / SECOND, ns % SECOND / MICROSECOND};
	return 0;
}

time_t time(time_t *to) {
	time_t seconds = read_clock(CLOCK_REALTIME) / SECOND;
	return to ? *to = seconds : seconds;
}

int timespec_get(struct timespec *t, int base) { return clock_gettime(CLOCK_REALTIME, t), base; }
clock_t clock(void) { return read_clock(CLOCK_MONOTONIC) / MICROSECOND; }

int clock_nanosleep(clockid_t clock, int flags, const struct timespec *t, struct timespec *left) {
	return sleep_until(flags & TIMER_ABSTIME ? at(clock, t) : after(t));
}
int nanosleep(const struct timespec *t, struct timespec *left) { return sleep_until(after(t)); }
int usleep(useconds_t n) { return sleep_until(now + n * MICROSECOND); }
unsigned sleep(unsigned n) { return sleep_until(now + n * SECOND); }
int pause(void) { return sleep_until(NEVER); }
int sigwait(const sigset_t *signals, int *signal) { return sleep_until(NEVER); }

// Locks. Rust builds its own on futexes. Those of glibc wait where we cannot see it, so they are only ever tried.

static long futex(uint32_t *word, int op, uint32_t value, const struct timespec *t) {
	int command = op & FUTEX_CMD_MASK;
	if (command == FUTEX_WAKE || command == FUTEX_WAKE_BITSET) {
		int woken = wake(word, value > INT_MAX ? INT_MAX : value);
		if (woken) reschedule();
		return woken;
	}
	if (command != FUTEX_WAIT && command != FUTEX_WAIT_BITSET) refuse("futex", "operations other than wait and wake");
	if (*word != value) return fail(EAGAIN);
	clockid_t clock = op & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC;
	return await_wake(word, command == FUTEX_WAIT ? after(t) : at(clock, t)) ? 0 : fail(ETIMEDOUT);
}

static int acquire(int (*try)(void *), void *lock, nanos until) {
	note_polls(1);
	reschedule();
	int error;
	while ((error = try(lock)) == EBUSY)
		if (!await_wake(lock, until)) return ETIMEDOUT;
	return error;
}

static int released(void *lock, int result) { return wake(lock, INT_MAX), result; }

static int try_mutex(void *m) { return pthread_mutex_trylock(m); }
int pthread_mutex_lock(pthread_mutex_t *m) { return acquire(try_mutex, m, NEVER); }
int pthread_mutex_clocklock(pthread_mutex_t *m, clockid_t c, const struct timespec *t) { return acquire(try_mutex, m, at(c, t)); }
int pthread_mutex_timedlock(pthread_mutex_t *m, const struct timespec *t) { return pthread_mutex_clocklock(m, CLOCK_REALTIME, t); }
int pthread_mutex_unlock(pthread_mutex_t *m) { return released(m, REAL(pthread_mutex_unlock)(m)); }

static int try_reader(void *l) { return pthread_rwlock_tryrdlock(l); }
static int try_writer(void *l) { return pthread_rwlock_trywrlock(l); }
int pthread_rwlock_rdlock(pthread_rwlock_t *l) { return acquire(try_reader, l, NEVER); }
int pthread_rwlock_wrlock(pthread_rwlock_t *l) { return acquire(try_writer, l, NEVER); }
int pthread_rwlock_clockrdlock(pthread_rwlock_t *l, clockid_t c, const struct timespec *t) { return acquire(try_reader, l, at(c, t)); }
int pthread_rwlock_clockwrlock(pthread_rwlock_t *l, clockid_t c, const struct timespec *t) { return acquire(try_writer, l, at(c, t)); }
int pthread_rwlock_timedrdlock(pthread_rwlock_t *l, const struct timespec *t) { return pthread_rwlock_clockrdlock(l, CLOCK_REALTIME, t); }
int pthread_rwlock_timedwrlock(pthread_rwlock_t *l, const struct timespec *t) { return pthread_rwlock_clockwrlock(l, CLOCK_REALTIME, t); }
int pthread_rwlock_unlock(pthread_rwlock_t *l) { return released(l, REAL(pthread_rwlock_unlock)(l)); }

static int try_semaphore(void *s) { return sem_trywait(s) ? EBUSY : 0; }
int sem_wait(sem_t *s) { return acquire(try_semaphore, s, NEVER); }
int sem_clockwait(sem_t *s, clockid_t c, const struct timespec *t) { return acquire(try_semaphore, s, at(c, t)) ? fail(ETIMEDOUT) : 0; }
int sem_timedwait(sem_t *s, const struct timespec *t) { return sem_clockwait(s, CLOCK_REALTIME, t); }
int sem_post(sem_t *s) { return released(s, REAL(sem_post)(s)); }

// A condition variable holds only its clock. PTHREAD_COND_INITIALIZER makes that 0, which is CLOCK_REALTIME.
int pthread_cond_init(pthread_cond_t *v, const pthread_condattr_t *attributes) {
	clockid_t clock = CLOCK_REALTIME;
	if (attributes) pthread_condattr_getclock(attributes, &clock);
	v->__align = clock;
	return 0;
}

int pthread_cond_clockwait(pthread_cond_t *v, pthread_mutex_t *m, clockid_t c, const struct timespec *t) {
	pthread_mutex_unlock(m);
	bool woken = await_wake(v, at(c, t));
	pthread_mutex_lock(m);
	return woken ? 0 : ETIMEDOUT;
}

int pthread_cond_timedwait(pthread_cond_t *v, pthread_mutex_t *m, const struct timespec *t) { return pthread_cond_clockwait(v, m, v->__align, t); }
int pthread_cond_wait(pthread_cond_t *v, pthread_mutex_t *m) { return pthread_cond_timedwait(v, m, &(struct timespec){.tv_sec = NEVER}); }
int pthread_cond_signal(pthread_cond_t *v) { return wake(v, 1), 0; }
int pthread_cond_broadcast(pthread_cond_t *v) { return wake(v, INT_MAX), 0; }
int pthread_cond_destroy(pthread_cond_t *v) { return 0; }

int pthread_once(pthread_once_t *once, void (*run)(void)) {
	enum { IN_PROGRESS = 1 }; // glibc's flag
	while (*once & IN_PROGRESS) sched_yield();
	return REAL(pthread_once)(once, run);
}

// Randomness, and facts about the machine

ssize_t getrandom(void *to, size_t n, unsigned flags) {
	for (size_t i = 0; i < n; i++) ((unsigned char *)to)[i] = draw();
	return n;
}

int getentropy(void *to, size_t n) { return getrandom(to, n, 0), 0; }
void arc4random_buf(void *to, size_t n) { getrandom(to, n, 0); }
uint32_t arc4random(void) { return draw(); }
uint32_t arc4random_uniform(uint32_t bound) { return bound ? draw() % bound : 0; }
unsigned random_device(void) __asm__("_ZNSt13random_device9_M_getvalEv"); // libstdc++ would ask the processor
unsigned random_device(void) { return draw(); }

static bool is_random_device(int fd) {
	struct stat s;
	return fd > IDLE_FD && fstat(fd, &s) == 0 && S_ISCHR(s.st_mode) && (s.st_rdev == makedev(1, 8) || s.st_rdev == makedev(1, 9));
}

pid_t getpid(void) { return main_thread.tid; }
pid_t gettid(void) { return self->tid; }
int kill(pid_t pid, int signal) {
	if (pid == getpid()) pid = KERNEL(getpid);
	return KERNEL(kill, pid, signal);
}

int get_nprocs(void) { return PROCESSORS; }
long sysconf(int name) { return name == _SC_NPROCESSORS_ONLN || name == _SC_NPROCESSORS_CONF ? PROCESSORS : REAL(sysconf)(name); }

int sched_getaffinity(pid_t pid, size_t size, cpu_set_t *set) {
	CPU_ZERO_S(size, set);
	for (int i = 0; i < PROCESSORS; i++) CPU_SET_S(i, size, set);
	return 0;
}

// open64 hides the control group, whose quota Rust would apply to the number of processors.
int open64(const char *path, int flags, ...) {
	va_list list;
	va_start(list, flags);
	mode_t mode = va_arg(list, mode_t);
	va_end(list);
	return strcmp(path, "/proc/self/cgroup") ? REAL(open64)(path, flags, mode) : fail(ENOENT);
}

// Descriptors. They are real, and only input and the program's own threads make them ready.

static int poll_until(struct pollfd *fds, nfds_t count, nanos until) {
	await((struct wait){.until = until, .fds = fds, .count = count});
	return poll_now(fds, count);
}

static void await_readable(int fd) {
	struct pollfd p = {fd, POLLIN};
	if (fd >= 0 && !poll_now(&p, 1)) poll_until(&p, 1, fcntl(fd, F_GETFL) & O_NONBLOCK ? now : NEVER);
}

ssize_t readv(int fd, const struct iovec *v, int n) { return await_readable(fd), KERNEL(readv, fd, v, (long)n); }
ssize_t read(int fd, void *to, size_t n) { return is_random_device(fd) ? getrandom(to, n, 0) : readv(fd, &(struct iovec){to, n}, 1); }
ssize_t __read_chk(int fd, void *to, size_t n, size_t room) { return n > room ? abort(), -1 : read(fd, to, n); }

ssize_t recv(int fd, void *to, size_t n, int flags) { // of a socket pair, as signal handlers use
	if (!(flags & MSG_DONTWAIT)) await_readable(fd);
	return REAL(recv)(fd, to, n, flags);
}

// write lets another thread come between two pieces of output.
ssize_t write(int fd, const void *from, size_t n) {
	ssize_t written = KERNEL(write, fd, from, n);
	if (fd == STDOUT_FILENO) reschedule();
	return written;
}

int poll(struct pollfd *fds, nfds_t count, int ms) { return poll_until(fds, count, after_ms(ms)); }
int ppoll(struct pollfd *fds, nfds_t count, const struct timespec *t, const sigset_t *mask) { return poll_until(fds, count, after(t)); }

int epoll_pwait(int fd, struct epoll_event *events, int most, int ms, const sigset_t *mask) {
	await((struct wait){.until = after_ms(ms), .fds = &(struct pollfd){fd, POLLIN}, .count = 1});
	return REAL(epoll_pwait)(fd, events, most, 0, mask);
}
int epoll_wait(int fd, struct epoll_event *events, int most, int ms) { return epoll_pwait(fd, events, most, ms, NULL); }

int pselect(int n, fd_set *in, fd_set *out, fd_set *urgent, const struct timespec *t, const sigset_t *mask) {
	struct pollfd fds[FD_SETSIZE];
	nfds_t count = 0;
	for (int fd = 0; fd < n && fd < FD_SETSIZE; fd++) {
		short events = (in && FD_ISSET(fd, in) ? POLLIN : 0) | (out && FD_ISSET(fd, out) ? POLLOUT : 0);
		if (events) fds[count++] = (struct pollfd){fd, events};
	}
	poll_until(fds, count, after(t));
	return REAL(pselect)(n, in, out, urgent, &(struct timespec){0}, mask);
}

int select(int n, fd_set *in, fd_set *out, fd_set *urgent, struct timeval *t) {
	if (!t) return pselect(n, in, out, urgent, NULL, NULL);
	nanos began = now, limit = t->tv_sec > UINT32_MAX ? NEVER : t->tv_sec * SECOND + t->tv_usec * MICROSECOND;
	int ready = pselect(n, in, out, urgent, &(struct timespec){limit / SECOND, limit % SECOND}, NULL);
	nanos left = limit > now - began ? limit - (now - began) : 0;
	*t = (struct timeval){left / SECOND, left % SECOND / MICROSECOND};
	return ready;
}

static ssize_t read_stream(void *fd, char *to, size_t n) { return read((intptr_t)fd, to, n); }
static int close_stream(void *fd) { return close((intptr_t)fd); }

// input_stream is fdopen for a stream that uses our read, which glibc's own streams bypass.
static FILE *input_stream(int fd) {
	FILE *f = fd < 0 ? NULL : fopencookie((void *)(intptr_t)fd, "r", (cookie_io_functions_t){.read = read_stream, .close = close_stream});
	if (!f) return NULL;
	f->_fileno = fd;
	__fsetlocking(f, FSETLOCKING_BYCALLER); // or a waiting reader would hold a lock that we cannot see
	return f;
}

FILE *fopen(const char *path, const char *mode) {
	bool random = path && (!strcmp(path, "/dev/urandom") || !strcmp(path, "/dev/random"));
	return random ? input_stream(open(path, O_RDONLY)) : REAL(fopen)(path, mode);
}

long syscall(long number, ...) {
	long a[6];
	va_list list;
	va_start(list, number);
	for (int i = 0; i < 6; i++) a[i] = va_arg(list, long);
	va_end(list);
	switch (number) {
	case SYS_futex: return futex((void *)a[0], a[1], a[2], (void *)a[3]);
	case SYS_getrandom: return getrandom((void *)a[0], a[1], a[2]);
	case SYS_clock_gettime: return clock_gettime(a[0], (void *)a[1]);
	case SYS_getpid: return getpid();
	case SYS_gettid: return gettid();
	}
	return real_syscall()(number, a[0], a[1], a[2], a[3], a[4], a[5]);
}

// Calls that would make a run differ or hang

#define REFUSE(f, what)                \
	void refuse_##f(void) __asm__(#f); \
	void refuse_##f(void) { refuse(#f, what); }

REFUSE(fork, "child processes")
REFUSE(vfork, "child processes")
REFUSE(posix_spawn, "child processes")
REFUSE(posix_spawnp, "child processes")
REFUSE(system, "child processes")
REFUSE(popen, "child processes")
REFUSE(socket, "sockets")
REFUSE(alarm, "the kernel's timers")
REFUSE(setitimer, "the kernel's timers")
REFUSE(timer_create, "the kernel's timers")
REFUSE(timerfd_create, "the kernel's timers")
REFUSE(thrd_create, "C11 threads; use pthread_create")
REFUSE(pthread_cancel, "the cancellation of threads")
REFUSE(pthread_barrier_wait, "barriers; use a condition variable")
REFUSE(pthread_spin_lock, "spin locks; use a mutex")

// start runs before the constructors of other libraries (-z initfirst), as libstdc++ binds std::cin to stdin in
// its own. That is too early for getenv.
__attribute__((constructor)) static void start(int argc, char **argv, char **environment) {
	static const char seed[] = "DISTSIM_SEED=";
	for (char **e = environment; *e; e++)
		if (!strncmp(*e, seed, strlen(seed))) entropy = strtoull(*e + strlen(seed), NULL, 10);
	enum { PID_LIMIT = 1 << 22 }; // no real process has a higher id
	main_thread.tid = last_tid = PID_LIMIT + draw() % PID_LIMIT;
	main_thread.id = pthread_self();
	pthread_key_create(&thread_key, end_thread);
	pthread_setspecific(thread_key, self);
	mallopt(M_ARENA_MAX, 1); // or addresses would depend on the real number of processors
	stdin = input_stream(STDIN_FILENO);
	begin_turn();
}
