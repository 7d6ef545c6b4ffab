package stress

// The sweep, the probes of a failing test and the check for idle goroutines all want the lowest seeds. The first to ask
// for one runs it, and the others reuse its outcome.

import (
	"fmt"
	"slices"
	"sync"

	"distsim/faults"
)

// A seedRun is a run that they share.
type seedRun struct {
	mu      sync.Mutex
	outcome *Outcome  // unjudged; nil before the run, and once the sweep has taken it
	left    *leftover // nil before the run
}

// A leftover is what alwaysLeft needs to know about a run.
type leftover struct {
	checked bool // the test has passed, and its goroutines were examined
	waits   []string
	work    uint64
}

// seedRunOf returns the same value for attempts that give the same run, if a probe or a check can ask for that.
func (p *Package) seedRunOf(a Attempt) *seedRun {
	if a.Seed > probeSeeds || size(a.Stall) > 0 {
		return &seedRun{}
	}
	if a.sample == 0 {
		a.Stall = faults.Stall{}
	}
	a.once = a.once && p.Count > 1
	ofTest, _ := p.seedRuns.LoadOrStore(a.Test, &sync.Map{})
	type fields faults.Stall // without its methods
	r, _ := ofTest.(*sync.Map).LoadOrStore(fmt.Sprint(a, fields(a.Stall)), &seedRun{})
	return r.(*seedRun)
}

// run needs the lock.
func (r *seedRun) run(p *Package, a Attempt) error {
	o, err := p.unjudged(a, nil)
	if err != nil {
		return err
	}
	r.outcome = o
	r.left = &leftover{checked: o.Kind == "" && !o.after.Busy && o.Notes == nil, work: o.countedWork()}
	if a.Seed <= idleSeeds {
		for _, w := range p.waits(o) {
			r.left.waits = append(r.left.waits, w.what)
		}
	}
	return nil
}

// runSeed is Run for a seed that is reported. It takes the outcome of an earlier probe or check, if there is one.
func (p *Package) runSeed(a Attempt) (*Outcome, error) { return p.judged(p.reuse(a, false)) }

// probeSeed is like runSeed, but keeps the outcome for it.
func (p *Package) probeSeed(a Attempt) (*Outcome, error) { return p.judged(p.reuse(a, true)) }

// reuse returns a copy of the unjudged outcome of an attempt.
func (p *Package) reuse(a Attempt, keep bool) (*Outcome, error) {
	r := p.seedRunOf(a)
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.outcome == nil {
		if err := r.run(p, a); err != nil {
			return nil, err
		}
	}
	o := *r.outcome
	o.Notes = slices.Clone(o.Notes)
	o.once = a.once
	if a.sample == 0 && size(a.Stall) == 0 {
		o.Stall = a.Stall
	}
	if !keep {
		r.outcome = nil
	}
	return &o, nil
}

// leftBy returns what an attempt leaves behind.
func (p *Package) leftBy(a Attempt) (left *leftover, err error) {
	r := p.seedRunOf(a)
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.left == nil {
		err = r.run(p, a)
	}
	return r.left, err
}
