// It binds a port twice, does what its arguments say, and exits with 1.
#include <arpa/inet.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static void bind_port(int port) {
	struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(port)};
	int s = socket(AF_INET, SOCK_STREAM, 0);
	if (bind(s, (struct sockaddr *)&address, sizeof address) == 0) listen(s, 1);
}

int main(int argc, char **argv) {
	if (argc == 1) return 1; // only the loader has made calls
	bind_port(7000);
	dprintf(1, "starting\n");
	bind_port(7000);
	char *then = argv[1];
	if (!strcmp(then, "print")) dprintf(2, "giving up\n");
	if (!strcmp(then, "retry")) bind_port(7001);
	if (!strcmp(then, "sleep")) sleep(2);
	if (!strcmp(then, "work")) for (int i = 0; i < 100; i++) close(dup(1));
	if (then[0] == '/') open(then, O_RDONLY);
	return 1;
}
