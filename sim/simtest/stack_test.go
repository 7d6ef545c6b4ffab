package simtest

import (
	"fmt"
	"strings"
	"testing"

	"distsim/internal/guests/stacks"
	"distsim/internal/run"
)

func dump(goroutine, frames int) string {
	text := fmt.Sprintf("goroutine %d [select]:\n", goroutine)
	for i := 1; i <= frames; i++ {
		text += fmt.Sprintf("example.com/queue.(*Worker).step%d(...)\n\texample.com/queue@v1.2.0/worker.go:%d\n", i, i)
	}
	return text + "created by example.com/queue.Start in goroutine 1\n\texample.com/queue@v1.2.0/start.go:9\n"
}

func TestStacksOfGuestsKeepToTheirRoom(t *testing.T) {
	o := &Outcome{Result: &run.Result{}}
	o.Result.Guests.Go = true
	for room := 1; room < 20; room++ {
		m := &message{o: o}
		m.stack(dump(1, 20)+dump(2, 20)+dump(3, 20)+dump(4, 20), room)
		got := m.String()
		if strings.Count(got, "\n") > room || !strings.Contains(got, stacks.Rest) || room >= 6 != strings.Contains(got, "step1 ") {
			t.Errorf("with room for %d lines:\n%s", room, got)
		}
	}
}

func TestABriefStackHasALineForEachFrame(t *testing.T) {
	m := &message{o: &Outcome{Result: &run.Result{}, screen: bodyLines}}
	m.stack("log.(*Logger).Panicf(0x1b, {0x10?, 0x7e?})\n\t/go/src/log/log.go:319 +0x89\nkv.check(...)\n\t/kv/server.go:7\n", leastStack)
	if got, want := m.String(), "  stack:\n    log.(*Logger).Panicf (log.go:319)\n    kv.check (server.go:7)\n"; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
