package stress

import (
	"slices"
	"time"
)

// isLab reports whether the tests import, directly or not, the labrpc package of MIT's course 6.5840. It is known
// after findModules, and so before they are compiled.
func (p *Package) isLab() bool { return p.labrpc != "" }

// LabSeeds is the last seed of a lab by default, as one run of a test can take seconds of CPU time.
const LabSeeds = 8

// notRunInLab says why diagnose does not ask go test.
const notRunInLab = "go test was not run, as the tests of a course lab take minutes there"

// LastSeed is where the range of seeds ends for a package.
func (s *Sweep) LastSeed(p *Selection) uint64 {
	if s.DefaultSeeds && p.isLab() {
		return min(s.To, LabSeeds)
	}
	return s.To
}

// labTestCPU is after how much CPU time a test of a lab gets no more of the default seeds.
const labTestCPU = 5 * time.Second

// spend enters the CPU time of a seed.
func (s *Sweep) spend(t *tally, cpu time.Duration) {
	t.labCPU += cpu
	t.spent = s.DefaultSeeds && t.labCPU >= labTestCPU
}

// allNotes also says if a test has lost seeds to labTestCPU.
func (t *tally) allNotes() []string {
	if !t.spent || t.runs >= LabSeeds {
		return t.notes
	}
	return append(slices.Clip(t.notes), "it got no more seeds after "+labTestCPU.String()+" of CPU time; --seeds has no such limit")
}

// labWorkFactor puts the work of a lab's light tests above their CPU time, so that they shrink alike on all machines.
const labWorkFactor = 8

// correctWork makes the limits on probing and shrinking hold in a lab. Work counts switches between goroutines, but a lab
// spends its time encoding messages and logs, which can take a hundred times as long.
func (p *Package) correctWork(o *Outcome, cpu time.Duration) {
	if !p.isLab() {
		return
	}
	o.labCPU = cpu
	estimate := labWorkFactor * o.work
	o.work = max(estimate, uint64(cpu.Microseconds()))
	o.measured = o.work - estimate
}

// countedWork leaves out what was measured, and so is the same on every machine.
func (o *Outcome) countedWork() uint64 { return o.work - min(o.work, o.measured) }
