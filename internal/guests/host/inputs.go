package host

import (
	"encoding/json"
	"fmt"

	"distsim/internal/guests/bootcache"
	"distsim/internal/guests/process"
	"distsim/internal/guests/system/wire"
	"distsim/internal/semantics"
)

// Identity implements guests.Identified.
func (n *node) Identity() string {
	s := n.spec
	tree, _ := json.Marshal(s.Tree) // it has only strings and numbers
	return fmt.Sprintf("%s %s %q %q %v", s.Digest, tree, s.Disk.Files, s.Disk.Dirs, process.Processor())
}

// tracks reports whether the tracer reports its inputs. That moves the ends of full batches, which earlier semantics must keep.
func (s *Spec) tracks(rules semantics.Rules) bool {
	return s.Container != nil && rules.Has(semantics.BaselineComparison)
}

func (n *node) inputs() bootcache.Inputs {
	if n.machine.Inputs == nil {
		n.machine.Inputs = bootcache.Inputs{}
	}
	return n.machine.Inputs.(bootcache.Inputs)
}

// forbidSaving says that the run depends on more than its reported inputs.
func (n *node) forbidSaving() { n.inputs().Add(bootcache.Input{}, bootcache.Unstable) }

// looked enters an input, and reports whether the effect is valid.
func (n *node) looked(m *wire.Message) bool {
	if !n.native() {
		return false
	}
	mounts, i := n.spec.Tree.Mounts, int(m.ID)
	if i >= len(mounts) {
		i -= len(mounts)
		mounts = n.spec.Tree.Bases
	}
	if i < 0 || i >= len(mounts) {
		return false
	}
	in := bootcache.Input{Aspect: bootcache.Aspect(m.Time), Path: mounts[i].Real + m.Name}
	n.inputs().Add(in, bootcache.Fingerprint(m.N))
	return true
}
