//go:build linux && (amd64 || arm64)

package withguests

import (
	"fmt"
	"os"
	"regexp"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/guest"
)

// slowWorker has a job for as long as its argument says.
var slowWorker = guest.Func(func() {
	takes, _ := time.ParseDuration(os.Args[1])
	fmt.Println("open jobs: 1")
	time.Sleep(takes)
	fmt.Println("open jobs: 0")
	time.Sleep(time.Hour)
})

func TestGuestsComeToRest(t *testing.T) {
	cfg, program := standard(), slowWorker
	program.Views = []guest.Pattern{{Match: regexp.MustCompile(`open jobs: (?P<jobs>\d+)`)}}
	cfg.AtRest = func(w *sim.World) error {
		if jobs := w.PeekAt(sim.Server(1), "jobs").Value(); jobs != "0" {
			return fmt.Errorf("n1 has %s open", jobs)
		}
		return nil
	}
	for takes, want := range map[string][]string{"15s": {"PASS"}, "25s": {"comes-to-rest", "n1 has 1 open"}} {
		check(t, replay(t, cfg, func(w *sim.World) {
			w.AddServer(program.Node(takes))
			w.AddClient(user.Node("ok"))
		}).Report(), want...)
	}
}
