package run

import (
	"fmt"
	"runtime"
	"strings"
	"time"

	"distsim/checker"
	"distsim/internal/guests"
	"distsim/internal/lazyregexp"
	"distsim/internal/resources/hanglimit"
	"distsim/sim"
)

// HangProperty is violated by a run that stands still: code under test, or a judge, does not return.
const HangProperty = hanglimit.Property

// cut ends a run before the event in which it hung.
type cut struct {
	events uint64 // how many happen
	whole  bool   // all of them do: a judge hung
}

// hung gives an abandoned run a result. Its goroutine may go on changing its world, so the plan
// runs again in another one, up to the event that did not end.
func (t *Trial) hung(p *pulse) error {
	limit := watchdogLimit(t.opt.Hang)
	stack, stage := stackOf(*p.goroutine.Load()), p.stage.Load()
	if stage == building {
		return fmt.Errorf("building the world of seed %d does not return: %s", t.plan.Seed, standstill(limit, stack))
	}
	event, node := last(p.world.Load())
	at := cut{events: event - 1, whole: stage == judging}
	alarm := p.alarm.Load()
	again := t.prefix(at)
	if again == nil { // it takes another course, or its end hangs: show the world as it was built
		again = t.prefix(cut{})
	}
	if again == nil {
		return fmt.Errorf("seed %d hangs: %s", t.plan.Seed, standstill(limit, stack))
	}
	t.last = again
	if alarm != nil {
		again.result.Findings = append(again.result.Findings, alarm.finding(again.world))
		return nil
	}
	again.result.Findings = append(again.result.Findings, hanging(again.world, event, node, at.whole, limit, stack))
	return nil
}

// standstill ends the error of a hang that has no run to show.
func standstill(limit time.Duration, stack string) string {
	return fmt.Sprintf("%s%v; %s\n%s", hanglimit.NoProgress, limit, hanglimit.Remedy, stack)
}

// overTime returns an error if one of some runs has reached a limit of time. That it differs from the others then says
// nothing about determinism.
func overTime(runs ...*Result) error {
	for _, r := range runs {
		for _, f := range r.Findings {
			if hanglimit.Reached(f.Property, f.Detail) {
				return guests.Trouble(fmt.Sprintf("in some runs of seed %d, %s; %s", r.Plan.Seed, f.Detail, hanglimit.Remedy))
			}
		}
	}
	return nil
}

// IsOverTime reports whether a step has reached its limit of time, and no other property is violated that must hold.
func (r *Result) IsOverTime() (reached bool) {
	for _, p := range r.Properties {
		if p.Finding != nil && hanglimit.Reached(p.Name, p.Finding.Detail) {
			reached = true
		} else if p.Undeclared() {
			return false
		}
	}
	return reached
}

// InTime wraps a function that repeats a run, so that a rerun which reaches a limit of time is an error.
func InTime(again func(Options) (*Result, error)) func(Options) (*Result, error) {
	return func(opt Options) (*Result, error) {
		r, err := again(opt)
		if err != nil {
			return r, err
		}
		return r, overTime(r)
	}
}

// prefix runs the plan again up to a cut, with records; nil if that fails.
func (t *Trial) prefix(at cut) *attempt {
	opt := t.opt
	opt.World, opt.Records, opt.Chooser, opt.Explore, opt.Observer = nil, true, nil, nil, nil
	if t.opt.Chooser != nil { // it has decided already, and would not do it again
		at = cut{}
	}
	r := t.request
	r.opt, r.cut = opt, &at
	again, end := t.attempt(&r, "up to the event that hangs")
	if end.hung || end.exited || end.signal != nil || end.err != nil {
		return nil
	}
	return again
}

func hanging(w *sim.World, event uint64, node sim.NodeID, judged bool, limit time.Duration, stack string) Finding {
	v := sim.Violation{Property: HangProperty, At: w.Now(), Seq: w.Trace().Len, Stack: stack,
		Detail: fmt.Sprintf("a checker does not return: %s%v", hanglimit.NoProgress, limit)}
	v.Evidence.Symptom = "a checker does not return: no progress for …"
	if !judged {
		v.Evidence.Symptom = "event … does not end: no progress for …"
		v.Detail = fmt.Sprintf("event %d does not end: %s%v", event, hanglimit.NoProgress, limit)
		if node != 0 {
			v.Detail = fmt.Sprintf("the step of %v in event %d does not return: %s%v", node, event, hanglimit.NoProgress, limit)
			v.Evidence.Symptom = "the step of … in event … does not return: no progress for …"
			v.Nodes = []sim.NodeID{node}
		}
	}
	return Finding{Violation: v, Verdict: checker.Violated}
}

// last looks at a world that another goroutine hangs in: two numbers, for a message.
//
//go:norace
func last(w *sim.World) (event uint64, node sim.NodeID) { return w.Events(), w.Stepping() }

var (
	goroutineLine = lazyregexp.New(`^goroutine (\d+) .*?\[([^\],]*)`)
	createdLine   = lazyregexp.New(`\ncreated by .* in goroutine (\d+)`)
)

// thread is a goroutine as a dump shows it.
type thread struct{ id, parent, state, stack string }

// stackOf is the stack of the code that hangs on a goroutine, or on one that it has started, as every
// Proc has its own.
func stackOf(goroutine string) string { return busiest(goroutine, allStacks()) }

// allStacks begins with that of the caller. It is cut off at 4 MB.
func allStacks() string {
	for size := 1 << 14; ; size *= 4 {
		all := make([]byte, size)
		if n := runtime.Stack(all, true); n < size || size == 1<<22 {
			return string(all[:n])
		}
	}
}

// familyOf has a goroutine and those that descend from it.
func familyOf(goroutine string, threads []thread) map[string]bool {
	family := map[string]bool{goroutine: true}
	for size := 0; size < len(family); {
		size = len(family)
		for _, x := range threads {
			if family[x.parent] {
				family[x.id] = true
			}
		}
	}
	return family
}

// busiest picks out of a dump whatever runs below a goroutine, or else what waits for something that
// is none of ours.
func busiest(goroutine, dump string) string {
	threads := threadsOf(dump)
	family := familyOf(goroutine, threads)
	best, most := "", -1
	for _, x := range threads {
		if busy := x.busy(); family[x.id] && busy > most {
			best, most = x.stack, busy
		}
	}
	return best
}

// busy ranks goroutines: a Proc whose turn it is not, and who waits for a search, do not hang.
func (x *thread) busy() int {
	switch x.state {
	case "running", "runnable":
		return 3
	case "select":
		return 1
	case "coroutine":
		return 0
	}
	return 2
}

func threadsOf(dump string) []thread {
	var all []thread
	for _, text := range strings.Split(dump, "\n\n") {
		if head := goroutineLine.FindStringSubmatch(text); head != nil {
			x := thread{id: head[1], state: head[2], stack: text}
			if by := createdLine.FindStringSubmatch(text); by != nil {
				x.parent = by[1]
			}
			all = append(all, x)
		}
	}
	return all
}

// goroutine is the number of the running one, as stacks print it.
func goroutine() string {
	var head [32]byte
	text := string(head[:runtime.Stack(head[:], false)])
	number, _, _ := strings.Cut(strings.TrimPrefix(text, "goroutine "), " ")
	return number
}
