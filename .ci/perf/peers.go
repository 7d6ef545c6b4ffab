package main

import (
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
)

const (
	peersDir    = ".ci/perf/peers"
	peerSeconds = 60 // of virtual time in a round: 890,000 events
)

// peer is a Rust simulator. Its W1 runs between the kernel's W1 without and with a rule on every
// link; over:handlers and over:faults are the ratios of CPU time per event.
type peer string

func (p peer) measure(w *workspace) (metrics, error) {
	program, err := w.program("peers", w.buildPeers)
	if err != nil {
		return nil, err
	}
	plain, err := inSim("W1").measure(w)
	if err != nil {
		return nil, err
	}
	out, cpu, err := timed(w.command(w.dir, program, string(p), strconv.Itoa(peerSeconds)))
	if err != nil {
		return nil, err
	}
	events, err := acceptW1(out, peerSeconds)
	if err != nil {
		return nil, fmt.Errorf("W1 on %s: %w", p, err)
	}
	faults, err := inSim("Faults").measure(w)
	if err != nil {
		return nil, err
	}
	each := float64(cpu) / events
	return metrics{"over:handlers": each / plain["ns/event:handlers"], "over:faults": each / faults["ns/event:faults"]}, nil
}

// buildPeers builds in the user's cache directory, so that only the first build takes long.
func (w *workspace) buildPeers(path string) error {
	if _, err := exec.LookPath("cargo"); err != nil {
		return fmt.Errorf("%w: no cargo", errSkipped)
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		return err
	}
	target := filepath.Join(cache, "distsim", "peers")
	cmd := w.command(peersDir, "cargo", "build", "--release", "--locked", "--target-dir", target)
	cmd.Env = append(cmd.Environ(), "RUSTFLAGS=--cfg madsim") // madsim simulates only with this flag
	if err := runAll(cmd); err != nil {
		return err
	}
	return os.Symlink(filepath.Join(target, "release", "peers"), path)
}

// acceptW1 checks the counts that a peer printed and returns its events. W1's tolerances are for an
// hour; they scale with the square root of a run's length.
func acceptW1(out string, seconds float64) (events float64, err error) {
	var fires, pings, pongs, trips float64
	if _, err := fmt.Sscan(out, &fires, &pings, &pongs, &trips); err != nil {
		return 0, fmt.Errorf("want four counts, got %q: %w", out, err)
	}
	root := math.Sqrt(seconds / 3600)
	for _, c := range []struct {
		what              string
		got, want, within float64
	}{
		{"timers fired", fires, 5000 * seconds, 0},
		{"pings received", pings, 0.99 * fires, 2000 * root},
		{"pongs received", pongs, 0.99 * 0.99 * fires, 3000 * root},
		{"mean round trip in ns", trips / pongs, 11e6, 10_000 / root},
	} {
		if math.Abs(c.got-c.want) > c.within {
			return 0, fmt.Errorf("%s: got %.0f, want %.0f ± %.0f", c.what, c.got, c.want, c.within)
		}
	}
	return fires + pings + pongs, nil
}
