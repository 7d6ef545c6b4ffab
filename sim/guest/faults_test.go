//go:build linux && (amd64 || arm64)

package guest_test

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
)

// The faults of the network and the disk are tested beside the conformance suite.

func init() {
	programs["stopwatch"] = func() {
		began := time.Now()
		time.Sleep(time.Second)
		now := time.Now()
		fmt.Print(now.Sub(began).Round(time.Millisecond), " ", now.Round(0).Sub(began.Round(0)).Round(time.Millisecond))
	}
	programs["version"] = func() {
		before, _ := os.ReadFile("/version")
		fmt.Printf("%s>%s\n", before, os.Args[2])
		if err := os.WriteFile("/version", []byte(os.Args[2]), 0o666); err != nil {
			panic(err)
		}
		time.Sleep(time.Hour)
	}
}

func inject(t *testing.T, w *sim.World, f faults.Fault, lasts time.Duration) {
	t.Helper()
	if _, err := faults.Install(w, []faults.Entry{{Fault: f, At: sim.Time(500 * time.Millisecond), For: lasts}}); err != nil {
		t.Fatal(err)
	}
	w.RunUntil(sim.Time(time.Minute))
}

func TestGuestObservesClockAndProcessFaults(t *testing.T) {
	n1 := faults.On(sim.Server(1))
	for _, c := range []struct {
		fault faults.Fault
		want  string // how long a sleep of a second takes: by the monotonic clock, by the wall clock, and in truth
	}{
		{faults.Pause{Target: n1}, "2.5s 2.5s 2.5s"},
		{faults.Freeze{Target: n1}, "2.5s 2.5s 2.5s"},
		{faults.ClockStep{Target: n1, By: -time.Minute}, "1s -59s 1s"},
		{faults.ClockOffset{Target: n1, By: time.Minute}, "1s 1m1s 1s"},
		{faults.ClockDrift{Target: n1, PPM: 250_000}, "1s 1s 900ms"},
		{faults.ClockSlew{Target: n1, By: 50 * time.Millisecond, PPM: 250_000}, "1s 1s 950ms"},
		{faults.ClockFreeze{Target: n1}, "1s 1s 3s"},
	} {
		w, lasts := start(t, 1), 2*time.Second
		if c.fault.Kind() == "clock_step" {
			lasts = 0
		}
		w.AddServer(named.Node("stopwatch"))
		inject(t, w, c.fault, lasts)
		got := output(t, w)
		for _, r := range w.Trace().Records() {
			if r.Kind == sim.KindLog {
				got += " " + time.Duration(r.At).Round(time.Millisecond).String()
			}
		}
		if got != c.want {
			t.Errorf("%v: %s, want %s", c.fault, got, c.want)
		}
	}
}

func TestUpgradeKeepsTheFiles(t *testing.T) {
	w := start(t, 1)
	n1 := w.AddServer(named.Node("version", "old"))
	w.AddBuild(n1, "v2", named.Node("version", "new"))
	inject(t, w, faults.Upgrade{Target: faults.On(n1), To: "v2"}, time.Second)
	if got, want := strings.Fields(output(t, w)), "[>old old>new]"; fmt.Sprint(got) != want {
		t.Errorf("the builds printed %v, want %s", got, want)
	}
}
