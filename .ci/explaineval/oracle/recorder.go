package oracle

import (
	"fmt"
	"reflect"
	"slices"

	"distsim/sim"
	"distsim/testdata/bugswitch"
)

// result is a step of one run.
type result struct {
	Step
	digest    uint64 // of everything that it did
	boot      bool
	reached   bool // the bug's switch
	suspended bool // in a patched function that it called
}

// recorder is a [sim.Observer] that sets the switch and digests steps. Steps are numbered from 0.
type recorder struct {
	off      []int    // the steps without the bug, in order
	base     []result // the run with the bug; nil: this one
	from, to int      // the steps to digest
	fields   []string

	world   *sim.World
	results []result
	running bool
	digest  *digest // of the running step; nil if it needs none
	history bool    // the running step has changed it
}

// await prepares for the next step. A node's constructor runs before its boot begins.
func (r *recorder) await() {
	next := len(r.results)
	bugswitch.Off = r.isOff(next) && r.base[next].boot
}

func (r *recorder) isOff(step int) bool {
	_, found := slices.BinarySearch(r.off, step)
	return found
}

func (r *recorder) BeginStep(seq uint64, _ sim.Node, m sim.Message) bool {
	i, node := len(r.results), r.world.Stepping()
	_, boot := m.(sim.Boot)
	constructed, _ := bugswitch.Take()
	r.results = append(r.results, result{boot: boot, reached: boot && constructed,
		Step: Step{Record: seq, Last: seq, At: r.world.Now(), Node: node.String(), Server: node.IsServer(), Type: fmt.Sprintf("%T", m)}})
	r.running, r.history, bugswitch.Off = true, false, r.isOff(i)
	if r.from <= i && i <= r.to {
		r.digest = newDigest(r.fields)
		r.digest.add(r.world.Now(), node, m)
	}
	return true
}

func (r *recorder) Record(seq uint64, c *sim.Core) {
	if !r.running {
		return
	}
	r.results[len(r.results)-1].Last = seq
	r.history = r.history || c.Kind == sim.KindInvoke || c.Kind == sim.KindReturn
	if r.digest != nil && c.Kind != sim.KindLog && c.Kind != sim.KindReached {
		r.digest.add(c.Kind, c.Node, c.Peer, r.world.Trace().NameOf(c), c.K, c.Due)
	}
}

func (r *recorder) Send(to sim.NodeID, m sim.Message, held bool) {
	if r.digest != nil {
		r.digest.add(to, m, held)
	}
}

func (r *recorder) EndStep(completed bool) {
	step := &r.results[len(r.results)-1]
	reached, suspended := bugswitch.Take()
	step.reached, step.suspended = step.reached || reached, suspended
	if r.digest != nil {
		r.digest.add(completed)
		r.addMachine(step.Node, completed)
		if r.history {
			r.digest.add(r.world.PeekHistory())
		}
		step.digest = r.digest.sum
	}
	r.running, r.digest = false, nil
	r.await()
}

// addMachine digests a node's files and, unless the process has ended, the state and timers of its parts.
// Package sim does not export those.
func (r *recorder) addMachine(node string, alive bool) {
	for _, m := range reflect.ValueOf(r.world).Elem().FieldByName("all").Seq2() {
		if m = m.Elem(); sim.NodeID(integer(m.FieldByName("id"))).String() != node {
			continue
		}
		r.digest.value(m.FieldByName("disk").FieldByName("names"))
		for _, env := range m.FieldByName("envs").Seq2() {
			if alive && !env.IsNil() {
				r.addPart(env.Elem())
			}
		}
	}
}

func (r *recorder) addPart(env reflect.Value) {
	r.digest.value(env.FieldByName("node"))
	var timers uint64 // in any order
	for _, t := range env.FieldByName("timers").Seq2() {
		if t.FieldByName("armed").Bool() {
			timers += r.digest.apart(t.FieldByName("key"), t.FieldByName("deadline"))
		}
	}
	r.digest.word(timers)
}
