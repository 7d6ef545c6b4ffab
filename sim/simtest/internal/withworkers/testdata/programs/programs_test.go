// Package programs has a test of guests that starts its workers at once.
package programs

import (
	"errors"
	"fmt"
	"net"
	"slices"
	"testing"
	"time"

	"distsim/internal/hunt/remote"
	"distsim/internal/plan/schedule"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history"
	"distsim/sim/simtest"
	"distsim/sim/simtest/internal/withworkers/testdata/notes"
)

var greeter = guest.Func(func() {
	l, _ := net.Listen("tcp", ":80")
	for {
		if c, err := l.Accept(); err == nil {
			fmt.Fprintln(c, "hello")
			c.Close()
		}
	}
})

var client = guest.Func(func() {
	for range 10 {
		time.Sleep(100 * time.Millisecond)
		guest.Do("greet", func() (greeting string, err error) {
			c, err := net.DialTimeout("tcp", "n1:80", time.Second)
			if err != nil {
				return "", err
			}
			defer c.Close()
			c.SetDeadline(time.Now().Add(time.Second))
			_, err = fmt.Fscanln(c, &greeting)
			return greeting, err
		})
	}
})

func TestMain(m *testing.M) {
	remote.Patience = 0
	m.Run()
}

func TestGuests(t *testing.T) {
	cfg := simtest.Standard()
	cfg.Seeds, cfg.Check = 30, func(*sim.World) error { return nil }
	build := notes.Seeds(3)
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) {
		build(w)
		w.AddServer(greeter.Node())
		w.AddClient(client.Node())
	})
}

// A client must never wait in vain, so most faults make this test fail.
func TestGuestsFail(t *testing.T) {
	cfg := simtest.Standard()
	cfg.Seeds, cfg.Check = 30, func(w *sim.World) error {
		if slices.ContainsFunc(w.History(), func(op history.Op) bool { return op.Outcome != history.OK }) {
			return errors.New("a client got no greeting")
		}
		return nil
	}
	note := notes.Candidates()
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) {
		note()
		w.AddServer(greeter.Node())
		w.AddClient(client.Node())
	})
}

// This test leaves its seeds to the defaults. One of its later short runs fails.
func TestShortRunFails(t *testing.T) {
	cfg := simtest.Standard()
	cfg.Check = func(w *sim.World) error {
		if w.Seed() > schedule.LastPlainSeed+60 {
			return errors.New("this is a late short run")
		}
		return nil
	}
	build := notes.Seeds(3)
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) {
		build(w)
		w.AddServer(greeter.Node())
		w.AddClient(client.Node())
	})
}
