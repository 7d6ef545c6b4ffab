// Without an argument the suite lists its cases; with one it runs that case.
#include "suite.h"

#include "signals.c"

#include "clocks.c"
#include "files.c"
#include "limits.c"
#include "memory.c"
#include "processes.c"
#include "sockets.c"
#include "threads.c"

int main(int argc, char **argv) {
	for (int i = 0; i < case_count; i++) {
		if (argc == 1) {
			puts(cases[i].name);
		} else if (!strcmp(argv[1], cases[i].name)) {
			cases[i].run();
			puts("passed");
		}
	}
}
