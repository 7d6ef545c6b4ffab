package run

import (
	"testing"
	"time"

	"distsim/internal/guests"
)

// Options.Hang becomes looks at a clock, or none at all.
func TestLooking(t *testing.T) {
	look, stop := looking(looks)
	<-look
	stop()
	if look, _ := looking(-1); look != nil {
		t.Error("a run that may stand still for ever is looked at")
	}
}

func TestWatchdogWaitsForGuests(t *testing.T) {
	for name, waiting := range map[string]func(*pulse) (done func()){
		"compiling": func(*pulse) func() {
			guests.Compiling.Add(1)
			return func() { guests.Compiling.Add(-1) }
		},
		"computing": func(p *pulse) func() {
			p.account.Computing.Store(true)
			return func() {}
		},
	} {
		var p pulse
		done, look := waiting(&p), make(chan time.Time)
		end := p.watch(look, func() error {
			for range 3 * looks {
				look <- time.Time{}
			}
			return nil
		})
		if done(); end.hung {
			t.Errorf("a run hangs while its guest is %s", name)
		}
	}
}
