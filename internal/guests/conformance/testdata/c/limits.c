CASE(descriptor_limit_is_per_process) {
	EQ(status_of(CHILD(
		EQ(setrlimit(RLIMIT_NOFILE, &(struct rlimit){10, 10}), 0);
		FAILS(fcntl(1, F_DUPFD, 10), EINVAL);
		while (dup(1) >= 0) {}
		EQ(status_of(CHILD(FAILS(open("/dev/null", O_RDONLY), EMFILE))), 0);
		FAILS(setrlimit(RLIMIT_NOFILE, &(struct rlimit){11, 10}), EINVAL);
	)), 0);
	EQ(fcntl(1, F_DUPFD, 100), 100);
}

CASE(address_space_limit) {
	const size_t mib = 1 << 20;
	EQ(setrlimit(RLIMIT_AS, &(struct rlimit){256 * mib, 256 * mib}), 0);
	char *at = map(200 * mib, MAP_PRIVATE, -1);
	FAILS(mmap(0, 100 * mib, PROT_NONE, MAP_PRIVATE | MAP_ANON, -1, 0), ENOMEM);
	FAILS(mremap(at, 200 * mib, 300 * mib, MREMAP_MAYMOVE), ENOMEM);
	FAILS(sbrk(100 * mib), ENOMEM);
	EQ(mmap(at, 200 * mib, PROT_NONE, MAP_PRIVATE | MAP_ANON | MAP_FIXED, -1, 0), at);
	at = mremap(at, 200 * mib, 220 * mib, MREMAP_MAYMOVE);
	OK(at != MAP_FAILED);
	EQ(munmap(at, 220 * mib), 0);
	map(100 * mib, MAP_PRIVATE, -1);
}

CASE(direct_io_must_be_aligned) {
	struct statfs fs;
	EQ(statfs(".", &fs), 0);
	if (fs.f_type != EXT4_SUPER_MAGIC) return; // the real folder is on a file system with other rules
	char *buffer = map(8192, MAP_PRIVATE, -1);
	int fd = open("file", O_RDWR | O_CREAT | O_DIRECT, 0600);
	EQ(write(fd, buffer, 8192), 8192);
	FAILS(pwrite(fd, buffer, 100, 0), EINVAL);
	FAILS(pwrite(fd, buffer, 4096, 100), EINVAL);
	FAILS(pwrite(fd, buffer + 1, 4096, 0), EINVAL);
	FAILS(pread(fd, buffer, 100, 0), EINVAL);
	EQ(pread(fd, buffer, 4096, 4096), 4096);
	EQ(fcntl(fd, F_SETFL, 0), 0);
	EQ(pwrite(fd, buffer + 1, 100, 100), 100);
}

CASE(unix_socket_with_a_small_buffer) {
	static char data[100000];
	int pair[2];
	EQ(socketpair(AF_UNIX, SOCK_STREAM, 0, pair), 0);
	EQ(setsockopt(pair[0], SOL_SOCKET, SO_SNDBUF, &(int){4096}, sizeof(int)), 0);
	long sent = send(pair[0], data, sizeof data, MSG_DONTWAIT);
	OK(sent >= 4096 && sent <= 16384);
	pid_t writer = CHILD(EQ(write(pair[0], data, sizeof data - sent), sizeof data - sent));
	EQ(recv(pair[1], data, sizeof data, MSG_WAITALL), sizeof data);
	EQ(status_of(writer), 0);
}

CASE(file_size_limit_raises_a_signal) {
	int fd = file_with("file", "12345");
	int status = status_of(CHILD(
		setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
		EQ(setrlimit(RLIMIT_FSIZE, &(struct rlimit){8, 8}), 0);
		EQ(pwrite(fd, "67890", 5, 5), 3);
		pwrite(fd, "9", 1, 8);
	));
	EQ(WTERMSIG(status), SIGXFSZ);
	EQ(pwrite(fd, "9", 1, 8), 1);
}

CASE(process_limit) {
	if (getuid() == 0 && setuid(65534)) return; // root is exempt
	EQ(setrlimit(RLIMIT_NPROC, &(struct rlimit){1, 1}), 0);
	FAILS(fork(), EAGAIN);
}
