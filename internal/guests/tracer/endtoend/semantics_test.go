//go:build linux && amd64

package tracer_test

import (
	"os"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/guests"
	"distsim/internal/guests/process"
	"distsim/internal/guests/tracer"
	simrun "distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/guest"
)

// runUnder runs a client under a version of the semantics.
func runUnder(t *testing.T, version int, node func() sim.Node) *simrun.Result {
	t.Helper()
	system := simrun.System{Chaos: 10 * time.Second, Build: func(s *simrun.Setup) { s.World.AddClient(node) }}
	r, err := system.Run(faults.Plan{Version: faults.Version, Semantics: version, Seed: 1}, simrun.Options{Records: true})
	must(t, err)
	return r
}

func TestRuleNativeClocks(t *testing.T) {
	node := probe(t).Node("clock_costs")
	semanticstest.Sides(t, semantics.NativeClocks, "cpu=2,2 shared=0", "cpu=0,0 shared=1", func(version int) string {
		return output(t, runUnder(t, version, node).World)
	})
}

func TestRuleClassArchiveCost(t *testing.T) {
	dir := t.TempDir()
	archive, other := dir+"/classes.jsa", dir+"/classes.dat"
	must(t, os.WriteFile(archive, make([]byte, 1<<20), 0o644))
	must(t, os.WriteFile(other, make([]byte, 1<<20), 0o644))
	p := probe(t)
	p.Mounts = []string{dir}
	semanticstest.Sides(t, semantics.ClassArchiveCost, false, true, func(version int) bool {
		work := func(file string) uint64 { return runUnder(t, version, p.Node("map_file", file)).GuestWork }
		return work(archive) > work(other)
	})
}

// The probe has hlt in place of cpuid, which faults on any processor. It crashes unless the tracer answers.
func TestRuleFixedCPUID(t *testing.T) {
	node := guest.Native(t, halting(t, compile(t), t.TempDir())).Node("print_brand")
	defer func(real func() tracer.Processor) { process.Processor = real }(process.Processor)
	process.Processor = func() tracer.Processor { return tracer.Processor{Name: "host", Fixed: true} }
	semanticstest.Sides(t, semantics.FixedCPUID, "panic on host", fixedBrand+" on host"+guests.FixedCPUID, func(version int) string {
		r := runUnder(t, version, node)
		where := " on " + r.Files[guests.ProcessorFile]
		if len(r.Findings) > 0 {
			return r.Findings[0].Property + where
		}
		return output(t, r.World) + where
	})
}
