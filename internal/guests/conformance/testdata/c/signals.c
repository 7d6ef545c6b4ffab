static volatile int caught, caught_by;
static siginfo_t caught_info;
static sigset_t mask_in_handler;

static void count_signal(int signal, siginfo_t *info, void *context) {
	caught++, caught_by = gettid(), caught_info = *info;
	sigprocmask(SIG_BLOCK, 0, &mask_in_handler);
}

static void on(int signal, int flags, void (*handler)(int, siginfo_t *, void *)) {
	EQ(sigaction(signal, &(struct sigaction){.sa_sigaction = handler, .sa_flags = SA_SIGINFO | flags}, 0), 0);
}

static sigset_t mask(int how, int signal) {
	sigset_t set = {0};
	sigaddset(&set, signal);
	sigprocmask(how, &set, 0);
	return set;
}

static int blocked(int signal) {
	sigset_t set;
	sigprocmask(SIG_BLOCK, 0, &set);
	return sigismember(&set, signal);
}

static void alarms(void) { setitimer(ITIMER_REAL, &(struct itimerval){{0, 1000}, {0, 1000}}, 0); }

CASE(handler_runs_with_its_signal_blocked) {
	on(SIGUSR1, SA_RESETHAND, count_signal);
	kill(getpid(), SIGUSR1);
	EQ(caught, 1), EQ(caught_info.si_pid, getpid()), EQ(caught_info.si_code, SI_USER);
	OK(sigismember(&mask_in_handler, SIGUSR1) && !blocked(SIGUSR1));
	EQ(status_of(CHILD(raise(SIGUSR1))), SIGUSR1);
}

CASE(only_realtime_signals_queue) {
	int signals[] = {SIGUSR1, SIGRTMIN, SIGVTALRM, SIGTRAP};
	for (int i = 0; i < 4; i++, caught = 0) {
		sigset_t pending;
		on(signals[i], 0, count_signal), mask(SIG_BLOCK, signals[i]);
		for (int n = 1; n <= 3; n++) sigqueue(getpid(), signals[i], (union sigval){n});
		sigpending(&pending);
		OK(!caught && sigismember(&pending, signals[i]));
		mask(SIG_UNBLOCK, signals[i]);
		EQ(caught, i == 1 ? 3 : 1), EQ(caught_info.si_int, caught);
	}
}

CASE(waits_with_a_mask_restore_the_old_one) {
	sigset_t none = {0};
	on(SIGUSR1, SA_RESTART, count_signal), mask(SIG_BLOCK, SIGUSR1);
	raise(SIGUSR1), FAILS(ppoll(0, 0, 0, &none), EINTR), OK(blocked(SIGUSR1));
	raise(SIGUSR1), FAILS(sigsuspend(&none), EINTR), OK(blocked(SIGUSR1));
	raise(SIGUSR1), FAILS(pselect(0, 0, 0, 0, 0, &none), EINTR), OK(blocked(SIGUSR1));
	raise(SIGUSR1), FAILS(epoll_pwait(epoll_create(1), &(struct epoll_event){0}, 1, -1, &none), EINTR), OK(blocked(SIGUSR1));
	EQ(ppoll(0, 0, &(struct timespec){0}, &none), 0), OK(blocked(SIGUSR1));
	EQ(caught, 4);
}

static int alarm_pipe[2];

static void feed_at_third(int signal, siginfo_t *info, void *context) {
	if (++caught == 3) write(alarm_pipe[1], "x", 1);
}

CASE(calls_restart_only_on_request) {
	struct timespec left;
	pipe(alarm_pipe), on(SIGALRM, SA_RESTART, feed_at_third), alarms();
	OK(reads(alarm_pipe[0], "x"));
	FAILS(nanosleep(&(struct timespec){1000}, &left), EINTR), OK(left.tv_sec > 0);
	on(SIGALRM, 0, count_signal);
	FAILS(read(alarm_pipe[0], &left, 1), EINTR);
	flock(file_with("f", ""), LOCK_EX);
	FAILS(flock(file_with("f", ""), LOCK_EX), EINTR);
}

static sigjmp_buf escape;
static char other_stack[1 << 16];

static void leave_fault(int signal, siginfo_t *info, void *context) {
	caught_info = *info;
	OK((size_t)((char *)&signal - other_stack) < sizeof other_stack);
	siglongjmp(escape, 1);
}

CASE(blocked_sigsegv_keeps_its_handler_at_rdtsc) {
	sigaltstack(&(stack_t){.ss_sp = other_stack, .ss_size = sizeof other_stack}, 0);
	on(SIGSEGV, SA_ONSTACK, leave_fault);
	for (long at = 8; at <= 16; at += 8) {
		mask(SIG_BLOCK, SIGSEGV), __builtin_ia32_rdtsc(), mask(SIG_UNBLOCK, SIGSEGV);
		if (!sigsetjmp(escape, 1)) *(volatile char *)at = 1;
		EQ(caught_info.si_addr, at);
	}
}

static int recurse(int n) { return recurse(n + 1) + 1; }

CASE(fault_without_room_for_its_handler_is_fatal) {
	on(SIGSEGV, 0, count_signal);
	prctl(PR_SET_DUMPABLE, 0), setrlimit(RLIMIT_STACK, &(struct rlimit){1 << 20, 1 << 20});
	EQ(status_of(CHILD(recurse(0))), SIGSEGV);
}

CASE(signals_can_be_read) {
	sigset_t set = mask(SIG_BLOCK, SIGCHLD);
	struct signalfd_siginfo info;
	int fd = signalfd(-1, &set, SFD_NONBLOCK);
	FAILS(read(fd, &info, sizeof info), EAGAIN), FAILS(sigtimedwait(&set, 0, &(struct timespec){0}), EAGAIN);
	pid_t child = CHILD(_exit(7));
	EQ(poll(&(struct pollfd){fd, POLLIN}, 1, -1), 1), EQ(read(fd, &info, sizeof info), sizeof info);
	EQ(info.ssi_pid, child), EQ(info.ssi_status, 7);
	child = CHILD();
	EQ(sigwaitinfo(&set, &caught_info), SIGCHLD), EQ(caught_info.si_pid, child);
}

CASE(broken_pipe_raises_sigpipe) {
	int s[2];
	socketpair(AF_UNIX, SOCK_STREAM, 0, s), close(s[1]), on(SIGPIPE, 0, count_signal);
	FAILS(send(s[0], "x", 1, MSG_NOSIGNAL), EPIPE), EQ(caught, 0);
	FAILS(write(s[0], "x", 1), EPIPE), EQ(caught, 1);
}

CASE(timers_expire) {
	struct itimerspec soon = {.it_value.tv_nsec = 1000}, left;
	sigset_t set = mask(SIG_BLOCK, SIGUSR2);
	timer_t timer;
	EQ(timer_create(CLOCK_MONOTONIC, &(struct sigevent){.sigev_signo = SIGUSR2, .sigev_value = {5}}, &timer), 0);
	timer_settime(timer, 0, &soon, 0), sigwaitinfo(&set, &caught_info);
	EQ(caught_info.si_code, SI_TIMER), EQ(caught_info.si_int, 5);
	EQ(timer_delete(timer), 0), FAILS(timer_gettime(timer, &left), EINVAL);
	long count, fd = timerfd_create(CLOCK_REALTIME, 0);
	timerfd_settime(fd, 0, &(struct itimerspec){{100}, {time(0) - 250}}, 0), timerfd_gettime(fd, &left);
	OK(left.it_value.tv_sec > 1000);
	timerfd_settime(fd, TFD_TIMER_ABSTIME, &soon, 0);
	EQ(read(fd, &count, 8), 8), EQ(count, 1);
	alarm(1000), OK(alarm(0) > 0), EQ(alarm(0), 0);
}

CASE(clocks_agree_with_their_system_calls) {
	for (int i = 0; i < 300; i++) {
		struct timespec a, c;
		struct timeval b;
		time_t t, u = time(&t);
		clock_gettime(CLOCK_REALTIME, &a), gettimeofday(&b, 0);
		i < 200 ? clock_gettime(CLOCK_REALTIME, &c) : syscall(SYS_clock_gettime, CLOCK_REALTIME, &c);
		long at = b.tv_sec * 1000000 + b.tv_usec;
		OK(a.tv_sec * 1000000 + a.tv_nsec / 1000 <= at && at <= c.tv_sec * 1000000 + c.tv_nsec / 1000);
		OK(t == u && t <= a.tv_sec && t > a.tv_sec - 1000);
	}
	FAILS(clock_gettime(100, &(struct timespec){0}), EINVAL);
}

// The child's SIGCHLD comes after what the parent waits for, but maybe before the parent runs again.
CASE(outcome_goes_before_a_later_signal) {
	on(SIGCHLD, 0, count_signal);
	for (int i = 0, p[2]; i < 6; i++) {
		pipe(p);
		pid_t child = CHILD(usleep(1000); write(p[1], "x", 1));
		if (i % 2) EQ(poll(&(struct pollfd){p[0], POLLIN}, 1, -1), 1);
		OK(reads(p[0], "x")), status_of(child);
	}
}

CASE(timers_with_one_signal_each_send_it) {
	sigset_t set = mask(SIG_BLOCK, SIGALRM);
	timer_t timer;
	for (int i = 0; i < 2; i++) timer_create(CLOCK_MONOTONIC, 0, &timer), timer_settime(timer, 0, &(struct itimerspec){.it_value.tv_nsec = 1}, 0);
	usleep(1000), EQ(sigwaitinfo(&set, 0), SIGALRM), EQ(sigwaitinfo(&set, 0), SIGALRM);
}
