CASE(only_shared_memory_is_shared) {
	char *shared = map(8192, MAP_SHARED, -1), *private = map(8192, MAP_PRIVATE, -1);
	munmap(shared, 4096);
	status_of(CHILD(shared[4096] = private[0] = 1));
	EQ(shared[4096], 1), EQ(private[0], 0);
}

CASE(mappings_and_files_agree) {
	int fds[] = {file_with("f", ""), memfd_create("m", 0)};
	for (int i = 0; i < 2; i++) {
		pwrite(fds[i], "abcd", 4, 0);
		char *shared = map(4, MAP_SHARED, fds[i]), *private = map(4, MAP_PRIVATE, fds[i]);
		private[0] = 'p', pwrite(fds[i], "B", 1, 1), EQ(shared[1], 'B');
		status_of(CHILD(((char *)map(4, MAP_SHARED, fds[i]))[2] = 'C'));
		EQ(msync(shared, 4, MS_SYNC), 0), shared[3] = 'D', munmap(shared, 4), munmap(private, 4);
		OK(reads(fds[i], "aBCD")), EQ(strcmp(map(4, MAP_SHARED, fds[i]), "aBCD"), 0);
	}
}

CASE(mappings_move_and_split) {
	char *at = map(3 * 4096, MAP_PRIVATE, -1);
	at[0] = 1, at[8192] = 3, munmap(at + 4096, 4096);
	FAILS(mmap(at, 4096, 0, MAP_PRIVATE | MAP_ANON | MAP_FIXED_NOREPLACE, -1, 0), EEXIST), FAILS(msync(at, 8192, 0), ENOMEM);
	FAILS(mremap(at, 4096, 1 << 20, 0), ENOMEM), FAILS(mmap(0, 1L << 60, 0, MAP_PRIVATE | MAP_ANON, -1, 0), ENOMEM);
	char *moved = mremap(at, 4096, 1 << 20, MREMAP_MAYMOVE);
	EQ(moved[0], 1), EQ(moved[1 << 19], 0), EQ(at[8192], 3);
	madvise(moved, 4096, MADV_DONTNEED), EQ(moved[0], 0);
}

static void *map_often(void *arg) {
	for (int i = 0; i < 100; i++) {
		char *at = map(4096, MAP_PRIVATE, -1);
		at[0] = 1, getppid(), EQ(at[0], 1), munmap(at, 4096);
	}
	return 0;
}

CASE(munmap_spares_the_next_mapping_of_its_range) {
	pthread_t other = start(map_often, 0);
	map_often(0), pthread_join(other, 0);
}

CASE(system_v_segment_lasts_while_attached) {
	struct shmid_ds state;
	int id = shmget(IPC_PRIVATE, 100, 0600), *at = shmat(id, 0, 0);
	shmctl(id, IPC_RMID, 0);
	status_of(CHILD(shmctl(id, IPC_STAT, &state); *at = state.shm_nattch));
	EQ(*at, 2), EQ(shmdt(at), 0), FAILS(shmctl(id, IPC_STAT, &state), EINVAL);
}

CASE(system_v_semaphores_wait_and_undo) {
	int id = semget(IPC_PRIVATE, 2, 0600);
	FAILS(semop(id, (struct sembuf[]){{1, 1}, {0, -1, IPC_NOWAIT}}, 2), EAGAIN);
	pid_t child = CHILD(EQ(semop(id, (struct sembuf[]){{0, -1, SEM_UNDO}, {1, 2}}, 2), 0));
	semctl(id, 0, SETVAL, 1), EQ(status_of(child), 0);
	EQ(semctl(id, 0, GETVAL), 1), EQ(semctl(id, 1, GETVAL), 2), EQ(semctl(id, 0, IPC_RMID), 0);
}

CASE(system_v_semaphores_serve_waiters_at_once) {
	int id = semget(IPC_PRIVATE, 1, 0600);
	struct sembuf zero = {0, 0}, up = {0, 1}, down = {0, -1};
	semop(id, &up, 1);
	pid_t child = CHILD(EQ(semop(id, &zero, 1), 0));
	while (semctl(id, 0, GETZCNT) == 0) sched_yield();
	EQ(semctl(id, 0, GETNCNT), 0), semop(id, &down, 1), semop(id, &up, 1);
	EQ(semctl(id, 0, GETZCNT), 0), EQ(status_of(child), 0);

	child = CHILD(EQ(semop(id, &(struct sembuf){0, -2}, 1), 0));
	while (semctl(id, 0, GETNCNT) == 0) sched_yield();
	semctl(id, 0, SETVAL, 2), EQ(semctl(id, 0, GETVAL), 0), EQ(semctl(id, 0, GETPID), child);
	EQ(semctl(id, 0, IPC_RMID), 0), EQ(status_of(child), 0);
}

CASE(disk_is_no_persistent_memory) {
	struct stat disk, memory;
	FAILS(mmap(0, 1, PROT_WRITE, MAP_SHARED_VALIDATE | MAP_SYNC, file_with("f", "x"), 0), EOPNOTSUPP);
	stat("/", &disk), EQ(stat("/dev/shm", &memory), 0), OK(disk.st_dev != memory.st_dev);
}

// That is how dlopen serves a library that asks for an executable stack.
CASE(protection_reaches_down_the_stack) {
	EQ(mprotect((void *)((long)__builtin_frame_address(0) & -4096), 4096, PROT_READ | PROT_WRITE | PROT_GROWSDOWN), 0);
}

CASE(stack_grows_to_a_raised_limit) {
	if (setrlimit(RLIMIT_STACK, &(struct rlimit){32 << 20, 32 << 20})) return; // the real machine has a hard limit
	*(volatile char *)alloca(16 << 20) = 1;
}
