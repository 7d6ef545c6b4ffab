package compare

import (
	"slices"
	"strconv"
	"strings"

	"distsim/internal/describe/portable"
	"distsim/internal/guests"
	"distsim/sim"
)

// Runs compares two runs.
func Runs(a, b *portable.Run) *Report {
	c := &comparison{a: newSide(a), b: newSide(b)}
	r := &Report{Asked: asked(&a.Header, &b.Header), SameBuild: a.Header.Build == b.Header.Build, Record: c.record(), Step: c.step(), Later: c.later()}
	r.native = strings.HasSuffix(a.Header.Build, guests.NativeMark)
	if r.Step == nil { // only now: another file format would otherwise hide the step that matters
		c.fine, c.exact = true, true
		r.Step = c.step()
	}
	if r.Record != nil {
		r.Asked = changes(r.Asked, "fault", fault(r.Record.A, a), "")
		r.Asked = changes(r.Asked, "fault", "", fault(r.Record.B, b))
	}
	r.Equal = r.Record == nil && a.Header.Hash == b.Header.Hash && r.Later.none()
	return r
}

// comparison is two runs side by side.
type comparison struct {
	a, b  *side
	fine  bool // the bytes of writes and the durations of timers count
	exact bool // so does a field that a message has in only one run
}

// side is one run.
type side struct {
	*portable.Run
	machines []*machine       // as they first appear
	fields   map[string]bool  // that any of them has shown
	steps    map[uint64]*step // by the record that their effects name as their cause
}

// asked compares what the headers say about the plans.
func asked(a, b *portable.Header) []Change {
	out := changes(nil, "scenario", a.Scenario, b.Scenario)
	out = changes(out, "seed", strconv.FormatUint(a.Seed, 10), strconv.FormatUint(b.Seed, 10))
	for _, p := range a.Params {
		other, _ := b.Params.Get(p.Name)
		out = changes(out, p.Name, p.Text, other)
	}
	for _, p := range b.Params {
		if _, both := a.Params.Get(p.Name); !both {
			out = changes(out, p.Name, "", p.Text)
		}
	}
	return out
}

// fault is what an event says if it is one.
func fault(e *Event, run *portable.Run) string {
	if e == nil || run.Records[e.Record-1].Kind != sim.KindFault.String() {
		return ""
	}
	return run.Records[e.Record-1].Text
}

// changes adds what differs.
func changes(list []Change, what, a, b string) []Change {
	if list == nil {
		list = []Change{}
	}
	if a == b {
		return list
	}
	return append(list, Change{what, a, b})
}

// record finds the first one that differs.
func (c *comparison) record() *Parting {
	as, bs := c.a.Records, c.b.Records
	for i := range max(len(as), len(bs)) {
		var x, y *portable.Record
		if i < len(as) {
			x = &as[i]
		}
		if i < len(bs) {
			y = &bs[i]
		}
		keys := differing(x, y)
		if len(keys) == 0 {
			continue
		}
		p := &Parting{Before: shared(as[:i]), Differs: keys}
		p.A, p.B = c.events(x, y, keys)
		p.Only = only(p.A, p.B)
		return p
	}
	return nil
}

// differing names the keys in which two records differ; of one without another all do.
func differing(x, y *portable.Record) (keys []string) {
	if x == nil || y == nil {
		return []string{"record"}
	}
	for _, f := range []struct {
		key  string
		same bool
	}{
		{"at", x.At == y.At}, {"node", x.Node == y.Node && x.Inc == y.Inc}, {"kind", x.Kind == y.Kind}, {"name", x.Name == y.Name},
		{"peer", x.Peer == y.Peer}, {"fate", x.Fate == y.Fate}, {"due", x.Due == y.Due}, {"text", x.Text == y.Text},
		{"view", sameFields(x.View, y.View)}, {"skew", x.Skew == y.Skew}, {"k", x.K == y.K && x.Copy == y.Copy},
		{"cause", x.Cause == y.Cause && x.Cause2 == y.Cause2 && x.Effect == y.Effect},
	} {
		if !f.same {
			keys = append(keys, f.key)
		}
	}
	return keys
}

// only says in which run the earlier of two events happened; "": they are of one instant.
func only(a, b *Event) string {
	switch {
	case b == nil || a != nil && a.At < b.At:
		return "A"
	case a == nil || b.At < a.At:
		return "B"
	}
	return ""
}

// shared is the last step or fault of the records that both runs have.
func shared(records []portable.Record) []Event {
	for i := len(records) - 1; i >= 0; i-- {
		if r := &records[i]; r.Node == "" || begins(r) {
			return []Event{*contextOf(r)}
		}
	}
	return []Event{}
}

// sameFields ignores the order of the fields, which JSON tools do not keep.
func sameFields(a, b portable.Values) bool {
	return slices.Equal(a, b) || len(a) == len(b) && len(without(a, b)) == 0
}
