CASE(wait_reports_each_change_once) {
	int status;
	pid_t child = CHILD(raise(SIGSTOP); pause());
	EQ(waitpid(child, &status, WUNTRACED), child), OK(WIFSTOPPED(status)), EQ(waitpid(child, 0, WUNTRACED | WNOHANG), 0);
	kill(child, SIGCONT), waitpid(child, &status, WCONTINUED), OK(WIFCONTINUED(status));
	kill(child, SIGTERM), waitid(P_PID, child, &caught_info, WEXITED | WNOWAIT), EQ(caught_info.si_code, CLD_KILLED);
	EQ(status_of(child), SIGTERM), FAILS(wait(0), ECHILD);
	signal(SIGCHLD, SIG_IGN), CHILD(), FAILS(wait(0), ECHILD);
}

CASE(signal_reaches_a_group) {
	pid_t a = CHILD(pause()), b = CHILD(pause());
	setpgid(a, a), setpgid(b, a), kill(-a, SIGKILL);
	EQ(status_of(a), SIGKILL), EQ(status_of(b), SIGKILL);
}

CASE(exec_keeps_what_it_should) {
	dup2(file_with("kept", ""), 7), dup3(7, 8, O_CLOEXEC), signal(SIGUSR1, SIG_IGN), on(SIGUSR2, 0, count_signal);
	close(file_with("script", "#! /bin/sh -e\nkill -USR1 $$; test ! -e /dev/fd/8; printf \"$0 $1 $V\" >&7; kill -USR2 $$"));
	EQ(status_of(CHILD(execle("./script", "x", "arg", NULL, (char *[]){"V=1", 0}))), SIGUSR2);
	OK(reads(open("kept", O_RDONLY), "./script arg 1"));
}

CASE(spawn_reports_errors) {
	pid_t child;
	close(file_with("junk", "junk"));
	EQ(posix_spawn(&child, "missing", 0, 0, (char *[]){"x", 0}, 0), ENOENT);
	EQ(posix_spawn(&child, "junk", 0, 0, (char *[]){"x", 0}, 0), ENOEXEC);
	EQ(system("cp /bin/sh copy && ./copy -c 'exit 3'"), 3 << 8);
}

CASE(child_has_its_own_directory_and_descriptors) {
	int fd = file_with("f", "ab");
	mkdir("d", 0700), status_of(CHILD(chdir("d"); lseek(fd, 1, SEEK_SET); close(fd)));
	EQ(access("f", F_OK), 0), OK(reads(fd, "b"));
}

CASE(killed_reader_takes_nothing) {
	int p[2];
	pipe(p);
	pid_t child = CHILD(reads(p[0], ""));
	for (int i = 0; i < 10; i++) sched_yield();
	kill(child, SIGKILL), status_of(child), write(p[1], "x", 1), OK(reads(p[0], "x"));
	signal(SIGPIPE, SIG_IGN), close(p[0]), FAILS(write(p[1], "x", 1), EPIPE);
}

CASE(orphan_gets_its_death_signal) {
	int ready[2], alive[2];
	pipe(ready), pipe(alive);
	CHILD(CHILD(prctl(PR_SET_PDEATHSIG, SIGKILL); write(ready[1], "x", 1); pause()); reads(ready[0], "x"));
	close(alive[1]), OK(reads(alive[0], ""));
}
