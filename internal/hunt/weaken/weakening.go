package weaken

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
)

// Weakening is a system without one of its guarantees.
type Weakening struct {
	Name  string // such as lying-disk
	Shows string // one line: what happens without the guarantee

	// System is the system without it; nil: the system as it is. Its Params are those of the
	// Test unless set.
	System *run.System
	Params []faults.Param

	// Faults are what strikes a run in place of what struck the control; nil: the faults that the
	// seed draws. If it returns nil, there is nothing to take away from that run.
	Faults func(c *Control) []faults.Entry

	// Allow is what lets the fault model include it, and Idle why there is nothing to take away where
	// Faults returns nil; for reports.
	Allow, Idle string

	// Tolerated says that the system is to hold all the same: a run that fails is a finding.
	Tolerated bool
}

// Only picks weakenings by name, in their order; without names, all. An error says which names there
// are.
func Only(all []Weakening, names []string) ([]Weakening, error) {
	var known []string
	for _, w := range all {
		known = append(known, w.Name)
	}
	for _, name := range names {
		if !slices.Contains(known, name) {
			return nil, fmt.Errorf("unknown weakening %q; want one of %s", name, strings.Join(known, ", "))
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(w Weakening) bool { return len(names) > 0 && !slices.Contains(names, w.Name) }), nil
}

// Control is a run in which nothing was taken away.
type Control struct {
	Faults           []faults.Entry // that struck it
	Servers, Clients []sim.NodeID   // as the system was built
	Busy             time.Duration  // faults could strike until then
	Alterable        bool           // a message can be damaged unnoticed: it is a sim.Corruptible

	start     sim.Time // of its plan
	semantics int      // likewise
}

// and adds faults to those of the control.
func (c *Control) and(more ...faults.Entry) []faults.Entry {
	return append(c.Faults[:len(c.Faults):len(c.Faults)], more...)
}

// often lets a fault strike several times while the clients are busy, for half of that time in all.
func (c *Control) often(strikes int, fault func(k int) faults.Fault) []faults.Entry {
	var more []faults.Entry
	busy := c.Busy - time.Duration(c.start)
	for k := range strikes {
		at := time.Duration(c.start) + busy*time.Duration(2*k+1)/time.Duration(2*strikes)
		more = append(more, faults.Entry{Fault: fault(k), At: sim.Time(at), For: max(busy/time.Duration(2*strikes), time.Microsecond)})
	}
	return c.and(more...)
}

// once lets what was added to the control strike without an end: it stays.
func once(c *Control, all []faults.Entry) []faults.Entry {
	for i := len(c.Faults); i < len(all); i++ {
		all[i].For = 0
	}
	return all
}

// always lets faults strike for as long as any can.
func (c *Control) always(all ...faults.Fault) []faults.Entry {
	more := make([]faults.Entry, len(all))
	for i, f := range all {
		more[i].Fault = f
	}
	return c.and(more...)
}
