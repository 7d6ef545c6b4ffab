package stress

import "time"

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

// labWorkFactor puts the work of a lab's light tests above their CPU time, so that they shrink alike on all machines.
const labWorkFactor = 8

// correctWork makes the limits on probing and shrinking hold in a lab. Work counts switches between goroutines, but a lab
// spends its time encoding messages and logs, which can take a hundred times as long.
func (p *Package) correctWork(o *Outcome, cpu time.Duration) {
	if !p.isLab() {
		return
	}
	estimate := labWorkFactor * o.work
	o.work = max(estimate, uint64(cpu.Microseconds()))
	o.measured = o.work - estimate
}
