// Answers each request with its number, in a thread of its own. With an argument, it checks that the server is there.
#include <netdb.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <unistd.h>

static _Atomic int count;

static void *serve(void *connection) {
	int fd = (long)connection;
	char request[4096];
	if (read(fd, request, sizeof request) > 0)
		dprintf(fd, "HTTP/1.0 200 OK\r\n\r\n%d", ++count);
	close(fd);
	return NULL;
}

int main(int argc, char **argv) {
	struct addrinfo hints = {.ai_family = AF_INET, .ai_socktype = SOCK_STREAM, .ai_flags = AI_PASSIVE}, *at;
	int fd = socket(AF_INET, SOCK_STREAM, 0), on = 1;
	if (getaddrinfo(argc > 1 ? "localhost" : NULL, "8000", &hints, &at))
		return 1;
	if (argc > 1)
		return connect(fd, at->ai_addr, at->ai_addrlen) != 0;
	signal(SIGPIPE, SIG_IGN);
	setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
	if (bind(fd, at->ai_addr, at->ai_addrlen) || listen(fd, 16))
		return 1;
	for (pthread_t thread;;) {
		long connection = accept(fd, NULL, NULL);
		if (connection >= 0 && !pthread_create(&thread, NULL, serve, (void *)connection))
			pthread_detach(thread);
	}
}
