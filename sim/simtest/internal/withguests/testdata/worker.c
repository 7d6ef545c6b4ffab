// A worker polls the broker on n1 while it holds a mutex, which a second thread wants now and then.
// With the argument "timeout", its reads time out and it connects again. With "late" it has no second thread, and
// reads each reply only after 10 s.
#include <arpa/inet.h>
#include <fcntl.h>
#include <pthread.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

static pthread_mutex_t state = PTHREAD_MUTEX_INITIALIZER;

static int late;

static void *report(void *unused) {
	for (;;) {
		sleep(3);
		pthread_mutex_lock(&state);
		pthread_mutex_unlock(&state);
	}
}

static int take_job(int broker) {
	char reply[64];
	pthread_mutex_lock(&state);
	int ok = write(broker, "POP jobs\n", 9) > 0 && sleep(10 * late) == 0 && read(broker, reply, sizeof reply) > 0;
	pthread_mutex_unlock(&state);
	return ok;
}

// Mapped code counts as computing, so its idle time is estimated like that of a poll every 50 ms, but takes no real time.
static void costly_idle(void) {
	const size_t size = 80 << 20;
	int fd = open("/opt/guest/worker", O_RDONLY);
	for (;;) {
		munmap(mmap(0, size, PROT_READ | PROT_EXEC, MAP_PRIVATE, fd, 0), size);
		sleep(60);
	}
}

int main(int argc, char **argv) {
	if (argc > 1 && !strcmp(argv[1], "costly")) costly_idle();
	struct sockaddr_in address = {AF_INET, htons(7000), {inet_addr("10.0.0.1")}};
	struct timeval timeout = {argc > 1 && argv[1][0] == 't' ? 2 : 0};
	pthread_t reporter;
	late = argc > 1 && argv[1][0] == 'l';
	if (!late)
		pthread_create(&reporter, NULL, report, NULL);
	for (;; usleep(100000)) {
		int broker = socket(AF_INET, SOCK_STREAM, 0);
		setsockopt(broker, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
		if (connect(broker, (struct sockaddr *)&address, sizeof address) == 0)
			while (take_job(broker))
				usleep(1000);
		close(broker);
	}
}
