// The first argument names a function of this file, which gets the others.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <cpuid.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <pthread.h>
#include <sched.h>
#include <semaphore.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/sem.h>
#include <sys/shm.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/timerfd.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

static char **args;
static volatile int flag;

static pthread_t start(void (*run)(void)) {
	pthread_t t;
	pthread_create(&t, 0, (void *)run, 0);
	return t;
}

// These depend on the seed.

static void auxiliary(void) { printf("%lx\n", *(long *)getauxval(AT_RANDOM)); }

static void entropy(void) {
	long x;
	getrandom(&x, sizeof x, 0), printf("%lx\n", x);
}

static void rdrand(void) {
	register long wide asm("r9");
	int narrow;
	asm volatile("1: rdrand %0; jnc 1b; rdseed %1" : "=r"(wide), "=r"(narrow));
	printf("%lx %x\n", wide, narrow);
}

static void chatter(void) {
	for (int i = 0; i < 30; i++) dprintf(1, "%d ", gettid());
}

static void threads(void) {
	pthread_t other = start(chatter);
	chatter(), pthread_join(other, 0);
}

// These do not.

static void addresses(void) { printf("%p %p %p %p %p\n", &flag, printf, malloc(1), malloc(1 << 20), __builtin_frame_address(0)); }

static void clocks(void) {
	struct timespec now;
	unsigned core;
	clock_gettime(CLOCK_REALTIME, &now);
	printf("%ld %llu %llu\n", now.tv_nsec, __builtin_ia32_rdtsc(), __builtin_ia32_rdtscp(&core));
}

static void identity(void) { printf("%d %d %d %ld\n", getpid(), getuid(), sched_getcpu(), sysconf(_SC_NPROCESSORS_ONLN)); }

static void lookalike(void) { printf("%x\n", 0x11f0c70f); } // has the bytes of rdrand

static void raise_flag(void) { usleep(5000), flag = 1; }

static void spin(void) {
	for (start(raise_flag); !flag;) {}
	puts("raised");
}

static void spin_on_mutex(void) {
	pthread_mutex_t m = PTHREAD_MUTEX_INITIALIZER;
	for (start(raise_flag); !flag;) {
		pthread_mutex_lock(&m), pthread_mutex_unlock(&m);
		asm volatile("movq %%rsp, %%xmm1" ::: "xmm1");
	}
	puts("raised");
}

// Its registers repeat, but it is no spin loop.
static void count_in_memory(void) {
	static int count;
	start(raise_flag);
	asm volatile("1: incl %0; testl $1<<27, %0; jz 1b" : "+m"(count));
	printf("%d\n", flag);
}

static void poll_long(void) {
	for (time_t end = time(0) + 2; time(0) < end;) {}
}

static void await_sigterm(void) {
	int p[2];
	signal(SIGTERM, _exit), pipe(p), dprintf(1, "waiting\n"), read(p[0], p, 1);
}

static void poll_calls(void) {
	for (start(raise_flag); !flag;) sched_yield();
	puts("raised");
}

static void poll_clock(void) {
	for (start(raise_flag); !flag;) time(0);
	puts("raised");
}

static void poll_ids(void) {
	for (start(raise_flag); !flag;) getpid();
	puts("raised");
}

// It asks in each way that the C library has, and makes another call through syscall.
static void ask_ids(void) {
	long thread = gettid(), process = getpid(), wrong = 0;
	for (int i = 0; i < 1000; i++) wrong += gettid() != thread;
	for (int i = 0; i < 1000; i++) wrong += getpid() != process;
	for (int i = 0; i < 1000; i++) wrong += syscall(SYS_gettid) != thread || syscall(SYS_getpid) != process;
	dprintf(1, "%ld/%ld %ld %ld\n", process, thread, wrong, syscall(SYS_getuid));
}

static void ids(void) {
	ask_ids();
	pthread_join(start(ask_ids), 0);
	if (fork() == 0) ask_ids();
	else wait(0);
}

static void terminate(void) { usleep(5000), kill(getpid(), SIGTERM); }

static void await_signal(void) {
	sigset_t set = {0};
	start(terminate), sigaddset(&set, SIGTERM), sigprocmask(SIG_BLOCK, &set, 0);
	printf("%d\n", sigwaitinfo(&set, 0));
}

// A lock of Rust's, followed by data that looks like the owner of a pthread mutex.
static int lock_and_data[] = {2, 0, 100, 1};

static void wake_late(void) { sleep(5), syscall(SYS_futex, lock_and_data, FUTEX_WAKE, 1); }
static void other_lock(void) { start(wake_late), syscall(SYS_futex, lock_and_data, FUTEX_WAIT_BITSET, 2, NULL, NULL, -1), puts("woken"); }

static void back_off(void) {
	for (start(raise_flag); !flag;) asm volatile("endbr64; mov $4, %%ecx; 1: pause; dec %%ecx; jnz 1b; setg %%cl" ::: "rcx");
	puts("raised");
}

static void unsupported(void) { syscall(SYS_mq_unlink, "q"), printf("%m\n"); }

// These fail.

static void segfault(void) { *(volatile int *)0 = 1; }
static void give_up(int signal) { abort(); }
static void abort_in_handler(void) { signal(SIGSEGV, give_up), segfault(); }

static void busy(void) {
	__asm__(".cfi_escape 0x2e, 0"); // DW_CFA_GNU_args_size, as in the unwind tables of C++
	for (;;) flag++;
}

static void starve(void) {
	int p[2];
	pipe(p), read(p[0], p, 1);
}

static pthread_mutex_t left = PTHREAD_MUTEX_INITIALIZER, right = PTHREAD_MUTEX_INITIALIZER;

static void idle(void) {
	for (;;) sleep(1);
}

static void right_first(void) { pthread_mutex_lock(&right), sleep(1), pthread_mutex_lock(&left); }
static void left_first(void) { start(idle), start(right_first), pthread_mutex_lock(&left), sleep(1), pthread_mutex_lock(&right); }

// These are observed from outside.

static void family(void) { fork(), start(idle), idle(); }

static void churn(void) {
	for (int i = 0; i < 16; i++) munmap(memset(mmap(0, 1 << 20, PROT_WRITE, MAP_SHARED | MAP_ANON, -1, 0), 1, 1 << 20), 1 << 20);
	idle();
}

// It counts its boots in a mapped file, which is too large to be compared at each step. An argument says at which MiB to sync.
static void count_boots(void) {
	int fd = open("/boots", O_RDWR | O_CREAT, 0600);
	ftruncate(fd, 4 << 20), fsync(fd);
	char *at = mmap(0, 4 << 20, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	dprintf(1, "%d\n", ++at[3 << 20]);
	if (args[0]) msync(at + (atoi(args[0]) << 20), 1, MS_SYNC);
	idle();
}

#define TRY(x) ((long)(x) == -1 || puts(#x))

// It takes a mounted folder with "file" and "socket", a real folder that is not mounted, and a real port. It prints what succeeds.
static void reach_out(void) {
	struct sockaddr_in port = {AF_INET, htons(atoi(args[2])), {htonl(INADDR_LOOPBACK)}};
	struct sockaddr_un old = {AF_UNIX, "socket"}, new = {AF_UNIX, "new"};
	TRY(chdir(args[1]));
	chdir(args[0]);
	TRY(connect(socket(AF_INET, SOCK_STREAM, 0), (void *)&port, sizeof port));
	TRY(connect(socket(AF_UNIX, SOCK_STREAM, 0), (void *)&old, sizeof old));
	TRY(bind(socket(AF_UNIX, SOCK_STREAM, 0), (void *)&new, sizeof new));
	TRY(creat("new", 0600)), TRY(mkdir("new", 0700)), TRY(mkfifo("new", 0600)), TRY(link("file", "/new")), TRY(rename("file", "new"));
	TRY(open("file", O_RDWR)), TRY(truncate("file", 0)), TRY(chmod("file", 0)), TRY(unlink("file")), TRY(open("outside", O_RDONLY));
	dup2(open("file", O_RDONLY), 50);
	TRY(open("/proc/self/fd/50", O_RDWR)), TRY(mmap(0, 1, PROT_WRITE, MAP_SHARED, 50, 0));
	char *text = mmap(0, 1, PROT_READ, MAP_SHARED, 50, 0);
	dprintf(1, "%s\n", text);
	if (mprotect(text, 1, PROT_WRITE) == 0) *text = 'X';
	fflush(stdout), idle();
}

// It counts its boots in each kind of shared memory, and never releases a robust mutex and a semaphore with SEM_UNDO.
// With an argument it exits.
static void count_in_shared(void) {
	int fd = shm_open("/count", O_RDWR | O_CREAT, 0600), posts;
	ftruncate(fd, 1 << 20);
	int *file = mmap(0, 1 << 20, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	for (int i = 0; i < 1 << 18; i++) file[i]++;

	sem_t *named = sem_open("/posts", O_CREAT, 0600, 0);
	sem_post(named);
	sem_getvalue(named, &posts);

	struct { char gap[10000]; int count; pthread_mutex_t mutex; } *segment = shmat(shmget(7, sizeof *segment, IPC_CREAT | 0600), 0, 0);
	if (segment->count++ == 0) {
		pthread_mutexattr_t robust;
		pthread_mutexattr_init(&robust);
		pthread_mutexattr_setrobust(&robust, PTHREAD_MUTEX_ROBUST);
		pthread_mutex_init(&segment->mutex, &robust);
	}
	int abandoned = pthread_mutex_trylock(&segment->mutex) == EOWNERDEAD;

	int set = semget(7, 2, IPC_CREAT | 0600);
	semop(set, (struct sembuf[]){{0, 1, 0}, {1, 1, SEM_UNDO}}, 2);

	int removed = shmget(8, 1, IPC_CREAT | IPC_EXCL | 0600);
	shmat(removed, 0, 0);
	shmctl(removed, IPC_RMID, 0);

	dprintf(1, "file=%d,%d named=%d segment=%d set=%d undone=%d abandoned=%d removed=%d\n",
		file[0], file[(1 << 18) - 1], posts, segment->count, semctl(set, 0, GETVAL), semctl(set, 1, GETVAL), abandoned, removed < 0);
	if (args[0] == 0) idle();
}

// It prints how many copies of a job there are. Then it makes one in /dev/shm, and a second later moves that to the disk.
static void spool(void) {
	dprintf(1, "%d\n", !access("/dev/shm/job", F_OK) + !access("/job", F_OK));
	creat("/dev/shm/job", 0600);
	sleep(1);
	creat("/job", 0600);
	unlink("/dev/shm/job");
	idle();
}

// It prints the monotonic clock in seconds, read in every way, after absolute waits of one second each.
static void uptimes(void) {
	struct timespec now, until;
	struct sysinfo info;
	long expirations;
	int timer = timerfd_create(CLOCK_BOOTTIME, 0), word = 0;
	clock_gettime(CLOCK_MONOTONIC, &until);
	dprintf(1, "%ld", until.tv_sec);
	until.tv_sec++;
	clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &until, 0);
	until.tv_sec++;
	syscall(SYS_futex, &word, FUTEX_WAIT_BITSET, 0, &until, 0, -1);
	until.tv_sec++;
	timerfd_settime(timer, TFD_TIMER_ABSTIME, &(struct itimerspec){.it_value = until}, 0);
	read(timer, &expirations, 8);

	clock_gettime(CLOCK_BOOTTIME, &now);
	dprintf(1, " %ld", now.tv_sec);
	syscall(SYS_clock_gettime, CLOCK_MONOTONIC_RAW, &now);
	sysinfo(&info);
	char text[32] = {0};
	read(open("/proc/uptime", O_RDONLY), text, sizeof text - 1);
	dprintf(1, " %ld %ld %ld %ld\n", now.tv_sec, info.uptime, syscall(SYS_times, 0) / 100, atol(text));
	idle();
}

static void print_brand(void) {
	unsigned brand[13] = {0};
	for (unsigned i = 0, *b = brand; i < 3; i++, b += 4) __cpuid(0x80000002 + i, b[0], b[1], b[2], b[3]);
	dprintf(1, "%s\n", (char *)brand);
}

// It prints the processor's name in a thread, in a child, and after execve.
static void brands(void) {
	pthread_join(start(print_brand), 0);
	if (fork() == 0) print_brand(), _exit(0);
	wait(0);
	execl(args[0], args[0], "print_brand", NULL);
}

static char alternate[1 << 16] __attribute__((aligned(16)));

// It prints how far its frame lies below the interrupted function, or below the top of the alternate stack.
static void print_frame(int signal, siginfo_t *info, void *context) {
	char *top = (char *)((ucontext_t *)context)->uc_mcontext.gregs[REG_RSP] - 128;
	if (signal == SIGUSR2) top = alternate + sizeof alternate;
	dprintf(1, "signal %d at %ld\n", info->si_signo, (top - (char *)context) & ~15);
	asm volatile("vzeroall");
}

static void processor(void) {
	print_brand();
	printf("avx2 %d, avx512f %d, vpclmulqdq %d\n", !!__builtin_cpu_supports("avx2"), !!__builtin_cpu_supports("avx512f"), !!__builtin_cpu_supports("vpclmulqdq"));
	fflush(stdout);
	sigaltstack(&(stack_t){.ss_sp = alternate, .ss_size = sizeof alternate}, 0);
	sigaction(SIGUSR1, &(struct sigaction){.sa_sigaction = print_frame, .sa_flags = SA_SIGINFO}, 0);
	sigaction(SIGUSR2, &(struct sigaction){.sa_sigaction = print_frame, .sa_flags = SA_SIGINFO | SA_ONSTACK}, 0);
	for (int signal = SIGUSR1; signal <= SIGUSR2; signal += 2) {
		long before[4] = {1, 2, 3, 4}, after[4], call = SYS_kill;
		asm volatile("vmovdqu %2, %%ymm3; syscall; vmovdqu %%ymm3, %0" : "=m"(after), "+a"(call) : "m"(before), "D"(getpid()), "S"(signal) : "rcx", "r11", "xmm3");
		if (memcmp(before, after, sizeof after)) puts("the handler has changed a register");
	}
}

static volatile int on_its_stack, protected;
static char *guarded;

static void note_signal(int signal) {
	char here;
	on_its_stack = alternate <= &here && &here < alternate + sizeof alternate;
	if (signal == SIGSEGV) protected = 1, mprotect(guarded, 4096, PROT_READ);
}

// Its first step leaves state that only Linux knows.
static void saved_state(void) {
	long before[4] = {1, 2, 3, 4}, after[4], call = SYS_nanosleep;
	char *wiped = mmap(0, 4096, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	guarded = mmap(0, 4096, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	*wiped = *guarded = 7;
	madvise(wiped, 4096, MADV_WIPEONFORK);
	mprotect(guarded, 4096, PROT_NONE);
	sigaltstack(&(stack_t){.ss_sp = alternate, .ss_size = sizeof alternate}, 0);
	sigaction(SIGSEGV, &(struct sigaction){.sa_handler = note_signal, .sa_flags = SA_ONSTACK}, 0);
	struct timespec pause = {0, 1000000};
	asm volatile("vmovdqu %2, %%ymm3; syscall; vmovdqu %%ymm3, %0" : "=m"(after), "+a"(call) : "m"(before), "D"(&pause), "S"(0) : "rcx", "r11", "xmm3", "memory");
	int hidden = *(volatile char *)guarded;
	if (fork() == 0) {
		dprintf(1, "vectors %d, hidden %d, wiped %d, on its stack %d, protected %d\n", !memcmp(before, after, sizeof after), hidden, *wiped, on_its_stack, protected);
	}
	idle();
}

static void print_trap(int signal, siginfo_t *info, void *context) {
	greg_t *registers = ((ucontext_t *)context)->uc_mcontext.gregs;
	dprintf(1, "trap %lld at %#llx\n", registers[REG_TRAPNO], registers[REG_CR2]);
	usleep(1000);
	dprintf(1, "later: %d\n", 1);
	idle();
}

// Its first step has a page fault, which Linux remembers. The second has the signal that the argument numbers.
static void signal_after_fault(void) {
	int number = atoi(args[0]);
	guarded = mmap(0, 4096, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	signal(SIGSEGV, note_signal);
	(void)*(volatile char *)guarded;
	usleep(1000);
	sigaction(number, &(struct sigaction){.sa_sigaction = print_trap, .sa_flags = SA_SIGINFO}, 0);
	if (number == SIGILL) __builtin_trap();
	raise(number);
}

// It prints the seconds of CPU time that a sleep takes, through the vDSO and by a system call, and whether two readings
// of the clock ever share a microsecond.
static void clock_costs(void) {
	struct timespec before, after, by_call;
	int shared = 0;
	clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &before);
	sleep(2);
	clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &after);
	syscall(SYS_clock_gettime, CLOCK_PROCESS_CPUTIME_ID, &by_call);
	printf("cpu=%ld,%ld ", after.tv_sec - before.tv_sec, by_call.tv_sec - before.tv_sec);
	for (int i = 0; i < 50; i++) {
		before = after;
		clock_gettime(CLOCK_MONOTONIC, &after);
		shared |= i > 0 && before.tv_nsec / 1000 == after.tv_nsec / 1000;
	}
	printf("shared=%d\n", shared);
}

// It maps the first MiB of the file that its argument names.
static void map_file(void) {
	mmap(0, 1 << 20, PROT_READ, MAP_PRIVATE, open(args[0], O_RDONLY), 0);
	sleep(1);
}

#define RUN(f) (strcmp(argv[1], #f) || (f(), exit(0), 0))

int main(int argc, char **argv) {
	args = argv + 2;
	RUN(auxiliary), RUN(entropy), RUN(rdrand), RUN(threads), RUN(addresses), RUN(clocks), RUN(identity), RUN(lookalike);
	RUN(spin_on_mutex), RUN(count_in_memory), RUN(await_sigterm), RUN(poll_long);
	RUN(spin), RUN(poll_calls), RUN(poll_clock), RUN(unsupported), RUN(segfault), RUN(abort_in_handler), RUN(busy), RUN(starve);
	RUN(left_first), RUN(family), RUN(churn), RUN(count_boots), RUN(reach_out), RUN(await_signal), RUN(other_lock), RUN(back_off);
	RUN(count_in_shared), RUN(spool), RUN(uptimes), RUN(print_brand), RUN(brands), RUN(processor), RUN(poll_ids), RUN(ids);
	RUN(saved_state), RUN(signal_after_fault), RUN(clock_costs), RUN(map_file);
	return 2;
}
