//go:build linux && amd64

package compose

import (
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	"distsim/checker/service"
	"distsim/cmd/simctl/internal/compose/project"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

const ticketsFile = `
x-sim: {check: unique-ids}
services:
  tickets: {command: /opt/guest/tickets.py, volumes: [/data], working_dir: /data}
  visitor: {command: ./visitor.py, x-sim: {role: client}}
`

const visitor = `#!/usr/bin/python3
import random, socket, time
from history import op

for _ in range(20):
    time.sleep(random.uniform(0, 0.3))
    with op(0, "next-id") as o, socket.create_connection(("tickets", 7000), 1) as connection:
        o.value = int(connection.makefile().readline())
`

// bothWays is the Python service of the manual with a setting of SQLite, as a Compose file and as a test in Go.
func bothWays(t testing.TB, synchronous string) (fromFile, fromGo *Test) {
	t.Helper()
	read := func(name string) string {
		text, err := os.ReadFile("../../../../testdata/" + name)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	dir := folder(t, map[string]string{
		"compose.yaml": ticketsFile,
		"tickets.py":   strings.Replace(read("guestpython/tickets.py"), "NORMAL", synchronous, 1),
		"history.py":   read("recorders/history.py"),
		"visitor.py":   visitor,
	})
	p, err := project.Load(project.Request{Dir: dir})
	if err != nil {
		t.Fatal(err)
	}
	fromFile, err = Open(t.Context(), p, t.Logf)
	if err != nil {
		t.Fatal(err)
	}
	server, client := guest.Native(t, dir+"/tickets.py"), guest.Native(t, dir+"/visitor.py")
	fromGo = &Test{Config: simtest.Standard(), Build: func(w *sim.World) {
		w.AddNamedServer("tickets", server.Node())
		w.AddClient(client.Node())
	}}
	fromGo.Config.Judge = service.UniqueIDs
	return fromFile, fromGo
}

func TestAFileFindsWhatGoFinds(t *testing.T) {
	const mostSeeds = 20
	var brokenTests, fixedTests [2]*Test
	brokenTests[0], brokenTests[1] = bothWays(t, "NORMAL")
	fixedTests[0], fixedTests[1] = bothWays(t, "FULL")
	for i, way := range []string{"the Compose file", "the test in Go"} {
		broken, fixed := brokenTests[i], fixedTests[i]
		o := simtest.Try(broken.Config, 1, broken.Build)
		for seed := uint64(2); !o.Failed() && seed <= mostSeeds; seed++ {
			o = simtest.Try(broken.Config, seed, broken.Build)
		}
		if !o.Failed() || o.Findings[0].Property != "unique-ids" {
			t.Fatalf("%s finds %v in %d seeds", way, o.Findings, mostSeeds)
		}
		control, err := simtest.Replay(fixed.Config, o.Plan, fixed.Build)
		if err != nil || control.Failed() {
			t.Errorf("%s: the plan of seed %d does not pass after the fix: %v %v", way, o.Plan.Seed, err, control)
		}
	}
}

// BenchmarkFileAgainstGo runs each seed both ways, with the run without faults that precedes it, and reports the ratio of their CPU times.
func BenchmarkFileAgainstGo(b *testing.B) {
	var tests [2]*Test
	var spent [2]time.Duration
	tests[0], tests[1] = bothWays(b, "FULL")
	for seed := uint64(1); b.Loop(); seed++ {
		for i, test := range tests {
			before := cpuTime(b)
			if o := simtest.Try(test.Config, seed, test.Build); o.Failed() {
				b.Fatal(o)
			}
			spent[i] += cpuTime(b) - before
		}
	}
	b.ReportMetric(spent[0].Seconds()/spent[1].Seconds(), "file/go")
}

// cpuTime includes the guests that have ended.
func cpuTime(b *testing.B) (all time.Duration) {
	for _, who := range []int{syscall.RUSAGE_SELF, syscall.RUSAGE_CHILDREN} {
		var usage syscall.Rusage
		if err := syscall.Getrusage(who, &usage); err != nil {
			b.Fatal(err)
		}
		all += time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
	}
	return all
}
