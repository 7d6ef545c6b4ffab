// A worker polls the broker on n1 while it holds a mutex, which a second thread wants now and then.
// With the argument "timeout", its reads time out and it connects again. With "late" it has no second thread, and
// reads each reply only after 10 s.
#include <arpa/inet.h>
#include <pthread.h>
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

int main(int argc, char **argv) {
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
