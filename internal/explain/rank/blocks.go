package rank

import (
	"cmp"
	"errors"
	"slices"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

// A codeBlock is in the source of Go guests, with what the sampled runs have done there.
type codeBlock struct {
	guests.Block
	function *function
	runs     counts // that have entered it
	steps    int    // likewise
}

type function struct {
	blocks   int // that some run has entered
	steps    int // of the busiest of them
	onClient bool
}

// A codeStep is a step in which a guest has entered blocks.
type codeStep struct {
	record uint64 // begins it
	blocks []*codeBlock
}

// codeTable is the sim.Observer of one run after another, and counts those that enter each block.
type codeTable struct {
	blocks    map[guests.Block]*codeBlock // programs may share a package
	functions map[guests.Function]*function
	total     counts
	own       []codeStep // of the failing run

	step   uint64
	latest []codeStep // of the latest run
}

// newCodeTable runs a failing plan again, with counters in its guests. It returns a subject whose runs have them too.
func newCodeTable(s reduce.Subject, failing guestRun) (*codeTable, reduce.Subject, error) {
	t, sampled := &codeTable{blocks: map[guests.Block]*codeBlock{}, functions: map[guests.Function]*function{}}, s
	sampled.Run = func(p faults.Plan, o run.Options) (*run.Result, error) {
		t.latest, o.Observer = nil, t
		return s.Run(p, o)
	}
	switch again, err := sampled.Run(failing.Plan, run.Options{Records: true}); {
	case err != nil:
		return nil, s, err
	case again.Hash != failing.Hash:
		return nil, s, errors.New("the guests take another course when they are compiled with counters; they may depend on memory addresses")
	case len(t.latest) == 0:
		return nil, s, errors.New("no Go guest has run code of its module outside test files; native programs and those with State.Type have no counters")
	}
	t.add(failing)
	t.own = t.latest
	return t, sampled, nil
}

func (*codeTable) Record(uint64, *sim.Core)           {}
func (*codeTable) Send(sim.NodeID, sim.Message, bool) {}
func (*codeTable) EndStep(bool)                       {}

func (t *codeTable) BeginStep(seq uint64, _ sim.Node, _ sim.Message) bool {
	t.step = seq
	return true
}

// Entered implements guests.Sampler.
func (t *codeTable) Entered(at *guests.Block) {
	b := t.blocks[*at]
	if b == nil {
		f := cmp.Or(t.functions[at.Function], &function{})
		b = &codeBlock{Block: *at, function: f}
		t.blocks[*at], t.functions[at.Function], f.blocks = b, f, f.blocks+1
	}
	if len(t.latest) == 0 || t.latest[len(t.latest)-1].record != t.step {
		t.latest = append(t.latest, codeStep{record: t.step})
	}
	s := &t.latest[len(t.latest)-1]
	s.blocks = append(s.blocks, b)
}

// add counts the latest run, up to its violation.
func (t *codeTable) add(r guestRun) {
	t.total[r.class]++
	t.latest = slices.DeleteFunc(t.latest, func(s codeStep) bool { return s.record > r.end })
	last := map[*codeBlock]uint64{}
	for _, s := range t.latest {
		client := r.Trace.At(s.record).Node.IsClient()
		for _, b := range s.blocks {
			if last[b] == 0 {
				b.runs[r.class]++
			}
			if last[b] != s.record {
				b.steps++
				b.function.steps = max(b.function.steps, b.steps)
			}
			last[b], b.function.onClient = s.record, b.function.onClient || client
		}
	}
}

// contrast is the percentage of failing runs that enter a block, less that of passing ones. Few runs give less.
func (t *codeTable) contrast(b *codeBlock) int {
	passing, of := b.runs.passing()+b.runs[ordinary], t.total.passing()+t.total[ordinary]
	return 100*b.runs.failing()/(t.total.failing()+1) - 100*(passing+1)/(of+1)
}
