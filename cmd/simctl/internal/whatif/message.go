package whatif

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/cmd/simctl/internal/moves"
	"distsim/faults"
	"distsim/sim"
)

// Name is what changes call the message of a send record: n1>n3 primary.Heartbeat 12 is the
// twelfth of that type on that link.
func Name(t *sim.Trace, send *sim.Record) string { return moves.MessageName(t, send) }

// Decide overrides one decision about the message of a send record: its latency in nanoseconds, or
// with 0 and 1 whether it is lost, cut, corrupted or duplicated.
func Decide(t *sim.Trace, send *sim.Record, purpose sim.Purpose, value int64) faults.Override {
	o := faults.Override{ID: t.Identity(send), Kind: sim.Value, Value: value}
	if o.ID.Purpose = purpose; purpose != sim.ForLatency {
		o.ID.Copy, o.Kind = 0, sim.Chance
	}
	return o
}

// Culprit is the decision that gave a message its fate; false if no decision can save the message.
func Culprit(fate sim.Fate) (sim.Purpose, bool) {
	switch fate {
	case sim.Cut:
		return sim.ForCut, true
	case sim.Lost:
		return sim.ForLoss, true
	case sim.Corrupted:
		return sim.ForCorrupt, true
	}
	return 0, false
}

// message loses, delivers or delays one that the parent's run sends.
func (b *Branch) message(parent *Branch, verb string, words []string) error {
	name, by, delayed := strings.Cut(strings.Join(words, " "), " by ")
	if len(words) < 3 || delayed != (verb == "delay") {
		return errors.New("want drop n1>n2 TYPE 3, deliver n1>n2 TYPE 3 or delay n1>n2 TYPE 3 by 50ms")
	}
	run, err := parent.Run()
	if err != nil {
		return err
	}
	f, err := findFlight(run.Result.Trace, name)
	if err != nil {
		return err
	}
	var o faults.Override
	switch verb {
	case "drop", "lose":
		o, err = f.lose()
	case "deliver":
		o, err = f.deliver()
	default:
		o, err = f.delay(by)
	}
	if err == nil {
		b.plan.Overrides = append(slices.DeleteFunc(b.plan.Overrides, func(x faults.Override) bool { return x.ID == o.ID }), o)
	}
	return err
}

// flight is a message, and what became of it in the end.
type flight struct {
	trace *sim.Trace
	send  *sim.Record
	fate  sim.Fate
}

func findFlight(t *sim.Trace, name string) (flight, error) {
	send := moves.FindMessage(t, name)
	if send == nil {
		return flight{}, errors.New("the run sends no such message; drop a message in 'simctl serve' to get its name")
	}
	f := flight{t, send, send.Fate}
	for _, r := range t.Records() {
		if r.Kind == sim.KindMiss && r.Cause == send.Seq {
			f.fate = r.Fate
		}
	}
	return f, nil
}

func (f flight) lose() (faults.Override, error) {
	if f.send.Fate.Gone() {
		return faults.Override{}, fmt.Errorf("the message is already lost (%v)", f.fate)
	}
	return Decide(f.trace, f.send, sim.ForLoss, 1), nil
}

func (f flight) deliver() (faults.Override, error) {
	purpose, ok := Culprit(f.fate)
	if !ok {
		return faults.Override{}, fmt.Errorf("only a lost, cut or corrupted message can be delivered; this one is: %v", f.fate)
	}
	return Decide(f.trace, f.send, purpose, 0), nil
}

func (f flight) delay(by string) (faults.Override, error) {
	if f.send.Fate.Gone() {
		return faults.Override{}, fmt.Errorf("the message does not arrive (%v); deliver it first", f.fate)
	}
	d, err := duration(by)
	return Decide(f.trace, f.send, sim.ForLatency, int64(time.Duration(f.send.Due-f.send.At)+d)), err
}
