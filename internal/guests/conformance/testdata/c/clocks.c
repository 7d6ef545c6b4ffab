static long nanoseconds(clockid_t id) {
	struct timespec t;
	EQ(clock_gettime(id, &t), 0);
	return t.tv_sec * 1000000000 + t.tv_nsec;
}

CASE(readings_can_share_a_microsecond) {
	long last = nanoseconds(CLOCK_REALTIME) / 1000;
	for (int i = 0; i < 100000; i++) {
		long now = nanoseconds(CLOCK_REALTIME) / 1000;
		if (now == last) return;
		last = now;
	}
	OK(!"two readings were equal");
}

CASE(sleep_costs_no_cpu_time) {
	clockid_t ids[4] = {CLOCK_PROCESS_CPUTIME_ID, CLOCK_THREAD_CPUTIME_ID};
	EQ(clock_getcpuclockid(getpid(), &ids[2]), 0);
	EQ(pthread_getcpuclockid(pthread_self(), &ids[3]), 0);
	usleep(100000);
	for (int i = 0; i < 4; i++) OK(nanoseconds(ids[i]) < 100000000);
}

CASE(polling_costs_cpu_time) {
	long began = nanoseconds(CLOCK_MONOTONIC), used = nanoseconds(CLOCK_THREAD_CPUTIME_ID);
	while (nanoseconds(CLOCK_THREAD_CPUTIME_ID) < used + 3000000) {}
	OK(nanoseconds(CLOCK_MONOTONIC) - began > 2900000);
	OK(nanoseconds(CLOCK_PROCESS_CPUTIME_ID) >= 3000000);
}
