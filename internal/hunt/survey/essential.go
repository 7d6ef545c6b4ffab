package survey

import (
	"errors"
	"slices"
	"strings"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
)

// PeerTypes are the types of the messages between servers, in the order of their first appearance.
type PeerTypes []string

// Watch adds those of a world.
func (p *PeerTypes) Watch(w *sim.World) {
	w.AddInvariant(sim.Observe(func(w *sim.World, id sim.NodeID) {
		trigger, _ := w.Trigger()
		if trigger.Kind != sim.KindDeliver || !id.IsServer() || !trigger.Peer.IsServer() || trigger.Peer == id {
			return
		}
		if name := w.Trace().NameOf(&trigger); !slices.Contains(*p, name) {
			*p = append(*p, name)
		}
	}))
}

// Essential lists the types of messages between servers without which some kind of operations stops succeeding. It omits
// one more type in each short run, and takes back those that turn out to be needed. If no operation succeeds even with
// all types, all are essential. It uses the test's World, Build, Setup and Chaos, which should be nine timeouts or more.
func Essential(test run.System, hang time.Duration) (essential []string) {
	var types PeerTypes
	usual := successes(test, hang, nil, &types)
	if len(usual) == 0 {
		return types
	}
	var optional []string
	for i := 0; i < len(types); i++ { // a run may add types
		omitted := append(slices.Clip(optional), types[i])
		if keepsUp(successes(test, hang, omitted, &types), usual) {
			optional = omitted
		} else {
			essential = append(essential, types[i])
		}
	}
	return essential
}

// keepsUp reports whether each count is about a quarter of the usual one, or more. A single success may be chance.
func keepsUp(counts, usual map[string]int) bool {
	for kind, n := range usual { // in any order
		if counts[kind] < (n+2)/4 {
			return false
		}
	}
	return true
}

// successes counts the operations that succeed while some types of messages are lost, in all and by kind. Without the
// kinds, local reads would make every type look optional. The first servers are cut off in turn, so that the messages of a
// failover count too.
func successes(test run.System, hang time.Duration, omitted []string, seen *PeerTypes) map[string]int {
	const outages = 3
	period := test.Chaos / outages
	var servers []sim.NodeID
	system := run.System{World: test.World, Chaos: test.Chaos, Setup: test.Setup}
	system.Build = func(setup *run.Setup) {
		test.Build(&run.Setup{World: setup.World}) // without its checkers
		seen.Watch(setup.World)
		servers = setup.World.Servers()
		if !setup.World.Internals().Takes().Orders {
			setup.Err = errors.ErrUnsupported // guests play no rounds
		}
	}
	system.Script = func(uint64) (script []faults.Entry) {
		for _, name := range omitted {
			script = append(script, faults.Entry{Fault: faults.Filter{Type: name, From: servers, To: servers}})
		}
		for i, id := range servers[:min(outages, len(servers))] {
			script = append(script, faults.Entry{Fault: faults.Isolate{Target: faults.On(id)}, At: sim.Time(i) * sim.Time(period), For: period * 2 / 3})
		}
		return script
	}
	counts := map[string]int{}
	r, err := system.Run(faults.Plan{Version: faults.Version, Seed: 1}, run.Options{MaxRecords: 100_000, Hang: hang})
	if err != nil {
		return counts
	}
	for _, op := range r.Operations {
		if op.Outcome == history.OK && !op.Setup {
			counts[""]++
			counts[kindOf(op)]++
		}
	}
	return counts
}

// kindOf is the name with which an operation prints, such as put.
func kindOf(op history.Op) string {
	call := op.Call()
	if i := strings.IndexAny(call, "({ "); i >= 0 {
		return call[:i]
	}
	return call
}
