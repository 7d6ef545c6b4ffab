package simtest

import (
	"fmt"
	"strings"
	"testing"

	"distsim/sim/run"
)

func dump(goroutine, frames int) string {
	text := fmt.Sprintf("goroutine %d [select]:\n", goroutine)
	for i := 1; i <= frames; i++ {
		text += fmt.Sprintf("example.com/queue.(*Worker).step%d(...)\n\texample.com/queue@v1.2.0/worker.go:%d\n", i, i)
	}
	return text + "created by example.com/queue.Start in goroutine 1\n\texample.com/queue@v1.2.0/start.go:9\n"
}

func TestBriefStacksSayWhatIsCut(t *testing.T) {
	for name, c := range map[string]struct {
		dump       string
		lines      int
		has, lacks string
	}{
		"whole":       {dump(7, 11), 13, "  queue.(*Worker).step11 at queue/worker.go:11\n  created by queue.Start in goroutine 1 at queue/start.go:9", "…"},
		"both ends":   {dump(7, 30), 13, "worker.go:7\n  … 20 frames; a replay prints all\n  queue.(*Worker).step28 ", "step27"},
		"many stacks": {dump(1, 1) + dump(2, 1) + "\n" + dump(3, 1) + dump(4, 1), 10, "start.go:9\n… 1 more stack; a replay prints all", "goroutine 4"},
	} {
		lines := stacksWithin(trimStack(c.dump), guestLines)
		if got := strings.Join(lines, "\n"); len(lines) != c.lines || !strings.Contains(got, c.has) || strings.Contains(got, c.lacks) {
			t.Errorf("%s: want %d lines, with %q and without %q:\n%s", name, c.lines, c.has, c.lacks, got)
		}
	}
}

func TestStacksOfGuestsKeepToTheirRoom(t *testing.T) {
	o := &Outcome{Result: &run.Result{}}
	o.Result.Guests.Go = true
	for room := 1; room < 20; room++ {
		m := &message{o: o}
		m.stack(dump(1, 20)+dump(2, 20)+dump(3, 20)+dump(4, 20), room)
		got := m.String()
		if strings.Count(got, "\n") > room || !strings.Contains(got, restOfStack) || room >= 6 != strings.Contains(got, "step1 ") {
			t.Errorf("with room for %d lines:\n%s", room, got)
		}
	}
}
