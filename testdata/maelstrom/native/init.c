// A program that logs the first line of its input, and exits.
#include <stdio.h>

int main(void) {
	char line[500];
	if (fgets(line, sizeof line, stdin))
		fputs(line, stderr);
	return 7;
}
