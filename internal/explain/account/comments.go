package account

import (
	"cmp"
	"fmt"

	"distsim/internal/run/injected"
	"distsim/sim"
)

const afterTheSteps = "not within the steps"

// comments names the step of each override and fault of the plan.
func (x *index) comments() map[string]string {
	events := map[sim.Identity]*sim.Record{}
	for seq := x.end; seq > 0 && len(x.overrides) > 0; seq-- { // a send takes the place of its delivery
		r := x.trace.At(seq)
		events[x.trace.Identity(r)] = r
	}
	comments := map[string]string{}
	for _, o := range x.result.Plan.Overrides {
		id := o.ID
		id.Purpose = 0
		if o.ID.Purpose == sim.ForDuplicate && o.Value == 1 {
			id.Copy = 1
		}
		if id.Subject == sim.OfCrash { // its decisions name a write
			id.Name = ""
		}
		comments[o.String()] = x.comment(events[id])
	}
	for i, entry := range injected.Entries(x.result.Plan.Faults, x.trace) {
		if entry != injected.None {
			comments[x.result.Plan.Faults[entry].String()] = x.faultComment(i)
		}
	}
	return comments
}

func (x *index) comment(r *sim.Record) string {
	switch {
	case r == nil:
		return afterTheSteps
	case x.number[r.Seq] > 0:
		return fmt.Sprintf("step %d", x.number[r.Seq])
	}
	when := fmt.Sprintf("in step %d", x.number[r.Cause])
	if x.number[r.Cause] == 0 {
		when = "at the start"
	}
	switch delivery := x.delivery(r); {
	case r.Kind != sim.KindSend:
		return when
	case delivery != nil && x.number[delivery.Seq] > 0:
		return fmt.Sprintf("step %d; sent %s", x.number[delivery.Seq], when)
	case delivery == nil && !x.missed(r):
		return "sent " + when + "; only keeps its receiver idle"
	}
	return "sent " + when
}

func (x *index) faultComment(i int) string {
	f := x.faults[i]
	if f.Fault > x.last {
		return afterTheSteps
	}
	if x.silences(f) {
		return "only keeps the node idle"
	}
	text := ""
	for n, seq := range x.steps {
		if r := x.trace.At(seq); r.Kind == sim.KindCrash && x.step(r).Fault == f.Fault {
			return fmt.Sprintf("step %d", n+1)
		}
		if seq < f.Fault {
			text = fmt.Sprintf("after step %d", n+1)
		}
	}
	return cmp.Or(text, "before step 1")
}
