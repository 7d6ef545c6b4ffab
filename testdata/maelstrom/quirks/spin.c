// A node that answers init, and then waits in a busy loop for a flag that is never set.
#include <pthread.h>
#include <stdio.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static volatile int ready;

int main(void) {
	char line[512];
	if (!fgets(line, sizeof line, stdin)) return 1;
	puts("{\"src\":\"n0\",\"dest\":\"c0\",\"body\":{\"type\":\"init_ok\",\"in_reply_to\":1}}");
	fflush(stdout);
	while (!ready) {
		pthread_mutex_lock(&lock);
		pthread_mutex_unlock(&lock);
	}
}
