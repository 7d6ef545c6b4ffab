static int total;

static void *add_under(void *mutex) {
	for (int i = 0; i < 20; i++) {
		EQ(pthread_mutex_lock(mutex), 0);
		int seen = total;
		sched_yield(), total = seen + 1;
		EQ(pthread_mutex_unlock(mutex), 0);
	}
	return 0;
}

static pthread_mutex_t *shared_mutex(int protocol, int robust) {
	pthread_mutex_t *m = map(sizeof *m, MAP_SHARED, -1);
	pthread_mutexattr_t a;
	pthread_mutexattr_init(&a), pthread_mutexattr_setpshared(&a, 1), pthread_mutexattr_setprotocol(&a, protocol), pthread_mutexattr_setrobust(&a, robust);
	EQ(pthread_mutex_init(m, &a), 0);
	return m;
}

CASE(mutexes_exclude) {
	for (int protocol = PTHREAD_PRIO_NONE; protocol <= PTHREAD_PRIO_INHERIT; protocol++, total = 0) {
		pthread_mutex_t *m = shared_mutex(protocol, 0);
		pthread_t a = start(add_under, m), b = start(add_under, m);
		add_under(m), pthread_join(a, 0), pthread_join(b, 0), EQ(total, 60);
	}
}

CASE(robust_mutex_outlives_its_owner) {
	for (int protocol = PTHREAD_PRIO_NONE; protocol <= PTHREAD_PRIO_INHERIT; protocol++) {
		pthread_mutex_t *m = shared_mutex(protocol, 1);
		sem_t *locked = map(sizeof *locked, MAP_SHARED, -1);
		sem_init(locked, 1, 0), CHILD(pthread_mutex_lock(m); sem_post(locked); sched_yield(); raise(SIGKILL));
		sem_wait(locked), EQ(pthread_mutex_lock(m), EOWNERDEAD);
	}
}

static int words[2];

static void *await_word(void *arg) { return (void *)syscall(SYS_futex, words, FUTEX_WAIT, 0, NULL); }

CASE(futex_requeues_and_wakes) {
	FAILS(syscall(SYS_futex, words, FUTEX_WAIT, 1, NULL), EAGAIN), FAILS(syscall(SYS_futex, words, FUTEX_WAIT, 0, &(struct timespec){0, 1}), ETIMEDOUT);
	pthread_t t = start(await_word, 0);
	while (syscall(SYS_futex, words, FUTEX_CMP_REQUEUE, 0, 1L, words + 1, 0) == 0) {}
	EQ(syscall(SYS_futex, words, FUTEX_WAKE, 1), 0);
	EQ(syscall(SYS_futex, words, FUTEX_WAKE_OP, 1, 1L, words + 1, FUTEX_OP(FUTEX_OP_ADD, 5, FUTEX_OP_CMP_EQ, 0)), 1);
	pthread_join(t, 0), EQ(words[1], 5);
}

static void *outlive(void *first) {
	pthread_join((pthread_t)first, 0);
	return (void *)(long)execl("/bin/sh", "sh", "-c", "exit 4", NULL);
}

CASE(process_outlives_its_first_thread) { EQ(status_of(CHILD(start(outlive, (void *)pthread_self()); pthread_exit(0))), 4 << 8); }

static void *signal_process(void *arg) {
	kill(getpid(), SIGUSR1);
	for (;;) pause();
}

CASE(signal_finds_a_thread_that_takes_it) {
	on(SIGUSR1, 0, count_signal);
	pthread_t t = start(signal_process, 0);
	while (!caught) {}
	mask(SIG_BLOCK, SIGUSR1), kill(getpid(), SIGUSR1);
	while (caught < 2) {}
	pthread_cancel(t), EQ(pthread_join(t, 0), 0), OK(caught_by != getpid());
}

CASE(first_thread_knows_its_stack) {
	pthread_attr_t a;
	size_t size;
	char *low;
	EQ(pthread_getattr_np(pthread_self(), &a), 0), pthread_attr_getstack(&a, (void **)&low, &size);
	OK((size_t)((char *)&a - low) < size);
}

static volatile int relay_ends;

static void *relay(void *arg) {
	if (!relay_ends) pthread_detach(start(relay, 0));
	return 0;
}

CASE(time_passes_in_a_relay_of_threads) { relay(0), usleep(500), relay_ends = 1; }

static void *edit_and_wake(void *arg) {
	struct pollfd *fds = arg;
	for (int i = 0; i < 10; i++) sched_yield();
	fds[1].fd = -2, eventfd_write(fds[0].fd, 1);
	return 0;
}

CASE(poll_writes_only_its_results) {
	struct pollfd fds[] = {{eventfd(0, 0), POLLIN}, {-1}};
	start(edit_and_wake, fds);
	EQ(poll(fds, 2, -1), 1), EQ(fds[0].revents, POLLIN), EQ(fds[1].fd, -2);
}
