package stacks

import (
	"fmt"
	"strings"
	"testing"
)

// dump has so many frames in a driver, and as many in the queue that calls it.
func dump(goroutine, frames int) string {
	text := fmt.Sprintf("goroutine %d [select]:\n", goroutine)
	for _, library := range []string{"driver", "queue"} {
		for i := 1; i <= frames; i++ {
			text += fmt.Sprintf("example.com/%s.step%d(...)\n\texample.com/%[1]s@v1.2.0/work.go:%[2]d\n", library, i)
		}
	}
	return text
}

func TestWithinSaysWhatIsCut(t *testing.T) {
	native := "thread 7 (db) [futex]:\n" + strings.Repeat(strings.Repeat("x", 200)+"\n\t/bin/db+0x10\n", 9)
	for name, c := range map[string]struct {
		dump        string
		room, lines int
		has, lacks  string
	}{
		"whole":        {dump(7, 6), 30, 13, "[select]:\n  driver.step1 at driver/work.go:1\n", "…"},
		"the caller":   {dump(7, 20), 30, 13, "driver/work.go:6\n  … queue.step1 at queue/work.go:1\n", "step7"},
		"little room":  {dump(7, 20), 4, 4, "[select]: (3 of 40 frames; a replay prints all)\n", "queue.step2"},
		"many stacks":  {dump(1, 1) + dump(2, 1) + "\n" + dump(3, 1) + dump(4, 1), 30, 10, "… and 1 more; a replay prints all", "goroutine 4"},
		"native frame": {native, 30, 6, "(5 of 9 frames", strings.Repeat("x", 100)},
		"a mutex":      {"goroutine 1 [sync.Mutex.Lock]:\nsync.(*Mutex).Lock(...)\n\tsync/mutex.go:4\n" + dump(1, 2)[len("goroutine 1 [select]:\n"):], 4, 4, "… driver.step1", "mutex.go"},
		"no room":      {dump(7, 20), 3, 0, "", "step"},
	} {
		lines := Within(strings.Split(c.dump, "\n"), c.room)
		if got := strings.Join(lines, "\n"); len(lines) != c.lines || !strings.Contains(got, c.has) || strings.Contains(got, c.lacks) {
			t.Errorf("%s: want %d lines, with %q and without %q:\n%s", name, c.lines, c.has, c.lacks, got)
		}
	}
}
