CASE(bad_pointers_give_efault) {
	int fd = file_with("f", "text"), s[2];
	socketpair(AF_UNIX, SOCK_STREAM, 0, s);
	for (long bad = 0; bad <= 8; bad += 8) {
		long calls[][7] = {
			{SYS_read, fd, bad, 1}, {SYS_write, fd, bad, 1}, {SYS_readv, fd, bad, 1}, {SYS_writev, fd, (long)(long[]){bad, 1}, 1},
			{SYS_open, bad}, {SYS_stat, (long)"f", bad}, {SYS_fstat, fd, bad}, {SYS_rename, (long)"f", bad}, {SYS_getcwd, bad, 4096},
			{SYS_pipe, bad}, {SYS_poll, bad, 1}, {SYS_fcntl, fd, F_GETLK, bad}, {SYS_ioctl, s[0], FIONREAD, bad}, {SYS_uname, bad},
			{SYS_bind, s[0], bad, 16}, {SYS_sendmsg, s[0], bad}, {SYS_recvmsg, s[0], bad}, {SYS_getsockname, s[0], (long)other_stack, bad},
			{SYS_getsockopt, s[0], SOL_SOCKET, SO_TYPE, bad, (long)&(int){4}}, {SYS_epoll_ctl, epoll_create(1), EPOLL_CTL_ADD, s[0], bad},
			{SYS_execve, bad}, {SYS_futex, bad, FUTEX_WAIT}, {SYS_nanosleep, bad}, {SYS_clock_gettime, 0, bad}, {SYS_getrandom, bad, 8},
			{SYS_rt_sigaction, SIGUSR1, 8, 0, 8}, {SYS_rt_sigprocmask, 0, 8, 0, 8}, {SYS_select, 1, 8}, {SYS_uname, (long)"read-only"},
		};
		for (int i = 0; i < sizeof calls / sizeof *calls; i++) {
			long *c = calls[i];
			errno = 0, syscall(c[0], c[1], c[2], c[3], c[4], c[5], c[6]);
			EQ(i * 1000 + errno, i * 1000 + EFAULT);
		}
	}
}

CASE(upper_half_of_an_int_is_ignored) {
	const long junk = 0x1234L << 32;
	int s = syscall(SYS_socket, junk | AF_UNIX, junk | SOCK_STREAM, junk);
	OK(s >= 0), EQ(syscall(SYS_fcntl, junk | s, junk | F_GETFD), 0), EQ(syscall(SYS_kill, junk | getpid(), junk), 0);
}

CASE(fstat_works_on_pipes_and_sockets) {
	struct stat st;
	int p[2];
	pipe(p);
	OK(!fstatat(p[0], "", &st, AT_EMPTY_PATH) && S_ISFIFO(st.st_mode));
	OK(!fstat(socket(AF_INET, SOCK_STREAM, 0), &st) && S_ISSOCK(st.st_mode));
	OK(!fstat(file_with("f", ""), &st) && st.st_uid == geteuid());
}

CASE(record_locks_belong_to_processes) {
	struct flock all = {F_WRLCK};
	int fd = file_with("f", "");
	EQ(fcntl(fd, F_SETLK, &all), 0);
	EQ(status_of(CHILD(FAILS(fcntl(fd, F_SETLK, &all), EAGAIN); fcntl(fd, F_GETLK, &all); EQ(all.l_pid, getppid()))), 0);
	pid_t waits = CHILD(EQ(fcntl(fd, F_SETLKW, &all), 0));
	close(dup(fd));
	EQ(status_of(waits), 0), EQ(fcntl(fd, F_SETLK, &all), 0);
}

CASE(named_pipes_connect_processes) {
	EQ(mkfifo("p", 0600), 0), FAILS(open("p", O_WRONLY | O_NONBLOCK), ENXIO);
	pid_t child = CHILD(write(open("p", O_WRONLY | O_TRUNC), "hi", 2));
	int fd = open("p", O_RDONLY);
	OK(reads(fd, "hi") && reads(fd, "")), EQ(status_of(child), 0);
	EQ(poll(&(struct pollfd){fd, POLLIN}, 1, 0), 1), EQ(poll(&(struct pollfd){open("p", O_RDONLY | O_NONBLOCK), POLLIN}, 1, 0), 0);
}

CASE(proc_shows_descriptors) {
	char target[4096] = {0};
	int listed = 0;
	dup2(file_with("f", "text"), 77), readlink("/proc/self/fd/77", target, sizeof target);
	EQ(strcmp(target, realpath("f", 0)), 0);
	DIR *dir = opendir("/dev/fd");
	for (struct dirent *e; (e = readdir(dir));) listed += atoi(e->d_name) == 77;
	unlink("f"), EQ(listed, 1), OK(reads(open("/dev/fd/77", O_RDONLY), "text"));
}

CASE(vectors_and_sendfile_move_bytes) {
	int fd = file_with("f", ""), p[2];
	char a[3] = {0}, b[9] = {0};
	off_t off = 1;
	EQ(writev(fd, (struct iovec[]){{"abc", 3}, {0, 0}, {"de", 2}}, 3), 5);
	EQ(preadv(fd, (struct iovec[]){{a, 2}, {b, 8}}, 2, 0), 5), OK(!strcmp(a, "ab") && !strcmp(b, "cde"));
	pipe(p), EQ(sendfile(p[1], fd, &off, 3), 3), EQ(off, 4), OK(reads(p[0], "bcd"));
}

CASE(epolls_nest) {
	int inner = epoll_create(1), outer = epoll_create(1), counter = eventfd(0, 0);
	struct epoll_event in = {EPOLLIN};
	epoll_ctl(inner, EPOLL_CTL_ADD, counter, &in), epoll_ctl(outer, EPOLL_CTL_ADD, inner, &in);
	FAILS(epoll_ctl(inner, EPOLL_CTL_ADD, outer, &in), ELOOP), EQ(epoll_wait(outer, &in, 1, 0), 0);
	CHILD(eventfd_write(counter, 1));
	EQ(epoll_wait(outer, &in, 1, -1), 1);
}

CASE(select_ignores_bits_beyond_the_table) {
	struct { fd_set set; char beyond[8192]; } s = {0};
	int fd = file_with("f", "");
	memset(s.beyond, 0xff, sizeof s.beyond), FD_SET(fd, &s.set);
	EQ(select(65536, &s.set, 0, 0, 0), 1), EQ(s.beyond[0], -1);
}

// Tools such as cmp and diff need this for the shell's <(command).
CASE(pipes_have_paths_and_identities) {
	struct stat a, b;
	int p[2], q[2];
	pipe(p), pipe(q), dup2(p[0], 77);
	fstat(p[0], &a), syscall(SYS_fstat, q[0], &b), OK(a.st_ino != b.st_ino);
	EQ(stat("/dev/fd/77", &b), 0), EQ(b.st_ino, a.st_ino), EQ(access("/dev/fd/77", R_OK), 0);
	EQ(lstat("/dev/fd/77", &b), 0), OK(S_ISLNK(b.st_mode));
}
