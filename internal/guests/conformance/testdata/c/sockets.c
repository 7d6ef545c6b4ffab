static int bound(int kind, const char *path, struct sockaddr_un *a) {
	int s = socket(AF_UNIX, kind, 0);
	a->sun_family = AF_UNIX, strcpy(a->sun_path, path), EQ(bind(s, (void *)a, sizeof *a), 0);
	return s;
}

CASE(unix_socket_knows_its_peer) {
	struct sockaddr_un a;
	struct ucred peer;
	struct stat st;
	int s = bound(SOCK_STREAM, "s", &a);
	listen(s, 1), stat("s", &st), OK(S_ISSOCK(st.st_mode));
	pid_t child = CHILD(connect(socket(AF_UNIX, SOCK_STREAM, 0), (void *)&a, sizeof a));
	getsockopt(accept(s, 0, 0), SOL_SOCKET, SO_PEERCRED, &peer, &(socklen_t){sizeof peer});
	EQ(peer.pid, child), EQ(peer.uid, getuid());
}

CASE(descriptors_pass_over_unix_sockets) {
	int kinds[] = {SOCK_STREAM, SOCK_DGRAM, SOCK_SEQPACKET}, s[2], p[2];
	for (int i = 0; i < 3; i++) {
		socketpair(AF_UNIX, kinds[i], 0, s), pipe(p);
		struct { struct cmsghdr h; int fd; } control = {{CMSG_LEN(4), SOL_SOCKET, SCM_RIGHTS}, p[1]};
		struct iovec data = {(char[8]){"a"}, 1};
		struct msghdr m = {.msg_iov = &data, .msg_iovlen = 1, .msg_control = &control, .msg_controllen = sizeof control};
		EQ(sendmsg(s[0], &m, 0), 1), EQ(sendmsg(s[0], &m, 0), 1), close(p[1]);
		data.iov_len = 8, control.fd = -1;
		EQ(recvmsg(s[1], &m, MSG_CMSG_CLOEXEC), 1), EQ(fcntl(control.fd, F_GETFD), FD_CLOEXEC);
		write(control.fd, "x", 1), close(control.fd), close(s[1]);
		OK(reads(p[0], "x") && reads(p[0], ""));
	}
}

CASE(unix_datagrams_keep_their_bounds) {
	struct sockaddr_un a, b, from;
	int to = bound(SOCK_DGRAM, "a", &a), s = bound(SOCK_DGRAM, "b", &b), pair[2];
	struct mmsghdr m[2] = {{{&a, sizeof a, &(struct iovec){(char[]){"one"}, 3}, 1}}, {{&a, sizeof a, &(struct iovec){(char[]){"2"}, 1}, 1}}};
	EQ(sendmmsg(s, m, 2, 0), 2), OK(reads(to, "one"));
	m[0].msg_hdr.msg_name = &from;
	EQ(recvmmsg(to, m, 2, MSG_WAITFORONE, 0), 1), EQ(m[0].msg_len, 1), EQ(strcmp(from.sun_path, "b"), 0);
	close(to), FAILS(sendto(s, "x", 1, 0, (void *)&a, sizeof a), ECONNREFUSED);
	socketpair(AF_UNIX, SOCK_SEQPACKET, 0, pair), close(pair[0]), OK(reads(pair[1], ""));
}

static int tcp_pair(int *out) {
	struct sockaddr_in a = {AF_INET, 0, {htonl(INADDR_LOOPBACK)}};
	int listener = socket(AF_INET, SOCK_STREAM, 0);
	bind(listener, (void *)&a, sizeof a), listen(listener, 1), getsockname(listener, (void *)&a, &(socklen_t){sizeof a});
	EQ(connect(*out = socket(AF_INET, SOCK_STREAM, 0), (void *)&a, sizeof a), 0);
	return accept(listener, 0, 0);
}

CASE(edge_follows_a_short_read) {
	struct epoll_event event = {EPOLLIN | EPOLLET};
	int out, in = tcp_pair(&out), poller = epoll_create(1);
	epoll_ctl(poller, EPOLL_CTL_ADD, in, &event);
	for (int i = 0; i < 100; i++) {
		for (int left = write(out, other_stack, 5000); left > 0; left -= read(in, other_stack, 6000)) EQ(epoll_wait(poller, &event, 1, -1), 1);
	}
}

CASE(small_local_message_arrives_whole) {
	int out, in = tcp_pair(&out);
	for (int i = 0; i < 100; i++) write(out, "message", 7), OK(reads(in, "message"));
}

CASE(interfaces_are_listed) {
	struct ifreq all[64];
	struct ifconf list = {sizeof all, {.ifcu_req = all}};
	int s = socket(AF_INET, SOCK_DGRAM, 0);
	EQ(ioctl(s, SIOCGIFCONF, &list), 0), EQ(strcmp(all->ifr_name, "lo"), 0), EQ(if_nametoindex("lo"), 1);
	EQ(((struct sockaddr_in *)&all->ifr_addr)->sin_addr.s_addr, htonl(INADDR_LOOPBACK));
	EQ(ioctl(s, SIOCGIFFLAGS, all), 0), OK(all->ifr_flags & IFF_LOOPBACK);
}

CASE(read_gets_all_that_was_seen) {
	int out, in = tcp_pair(&out);
	for (int i = 0, seen; i < 200; i++) {
		write(out, other_stack, 5000), poll(&(struct pollfd){in, POLLIN}, 1, -1);
		i % 2 ? ioctl(in, FIONREAD, &seen) : (seen = recv(in, other_stack, 6000, MSG_PEEK));
		EQ(read(in, other_stack, 3), 3), EQ(read(in, other_stack, seen - 3), seen - 3);
	}
}

static void give_up_late(int signal, siginfo_t *info, void *context) { OK(++caught < 1000); }

CASE(call_with_a_socket_timeout_never_restarts) {
	int s[2];
	socketpair(AF_UNIX, SOCK_STREAM, 0, s), setsockopt(s[0], SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){1000}, sizeof(struct timeval));
	on(SIGALRM, SA_RESTART, give_up_late), alarms();
	FAILS(read(s[0], other_stack, 1), EINTR);
}
