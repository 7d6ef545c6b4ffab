package story

import (
	"cmp"
	"fmt"
	"strings"

	"distsim/internal/describe/causalslice"
	"distsim/sim"
)

// changed says what a step changed in the view of its machine: what became of the subject, or
// of the first field if there is no subject.
func (t *Teller) changed(r *sim.Record, subject string) string {
	words := ""
	for _, f := range r.Fields {
		old := t.ValueBefore(r, f.Name)
		was, now := causalslice.About(old, subject), causalslice.About(f.Value(), subject)
		if was == now || now == "" && !strings.Contains(old, f.Value()) { // not about it, or hidden by another
			continue
		}
		if strings.HasPrefix(cmp.Or(now, was), subject) { // not only in brackets or as the owner of something
			return transition(r.Node, f.Name, was, now, subject)
		}
		words = cmp.Or(words, transition(r.Node, f.Name, was, now, subject))
	}
	if subject != "" || len(r.Fields) == 0 {
		return words
	}
	f := r.Fields[0]
	if was, now := t.ValueBefore(r, f.Name), f.Value(); was != "" && now != "" {
		return fmt.Sprintf("%v: %s changes from %s to %s", r.Node, f.Name, plain(was), plain(now))
	}
	return fmt.Sprintf("%v: %s is now %s", r.Node, f.Name, cmp.Or(plain(f.Value()), "empty"))
}

// transition tells how one item of a field changed, such as "c1#1 prepared" to "c1#1 committed".
func transition(id sim.NodeID, field, was, now, subject string) string {
	if now == "" {
		return fmt.Sprintf("%v drops %s from its %s", id, plain(was), field)
	}
	name := subject
	before, known := stateOf(was, subject)
	after, same := stateOf(now, subject)
	if !same || !known && was != "" {
		name, before, after = field, was, now
	}
	if before == "" {
		return fmt.Sprintf("%v: %s is now %s", id, name, plain(after))
	}
	return fmt.Sprintf("%v: %s changes from %s to %s", id, name, plain(before), plain(after))
}

// stateOf is what an item of a field says of the subject that it begins with: c1 of "l1 c1",
// "l1=c1" and "l1:c1".
func stateOf(item, subject string) (state string, ok bool) {
	state, ok = strings.CutPrefix(item, subject)
	if !ok || state == "" || !strings.ContainsAny(state[:1], " =:") {
		return "", false
	}
	return strings.TrimSpace(state[1:]), true
}

// ValueBefore is what a field of a machine's view showed before a record; "" if nothing.
func (t *Teller) ValueBefore(r *sim.Record, field string) string {
	for seq := r.Seq - 1; seq > 0; seq-- {
		x := t.trace.At(seq)
		if x == nil || x.Node != r.Node {
			continue
		}
		for _, f := range x.Fields {
			if f.Name == field {
				return f.Value()
			}
		}
	}
	return ""
}

// forgotten is what a crash made a machine forget about the subject: the item of a field that
// its next incarnation begins without.
func (t *Teller) forgotten(id sim.NodeID, crash uint64, subject string) string {
	for seq := crash; subject != "" && seq <= t.trace.Len; seq++ {
		r := t.trace.At(seq)
		if r == nil || r.Node != id || r.Kind != sim.KindBoot {
			continue
		}
		for _, f := range r.Fields {
			if was := causalslice.About(t.ValueBefore(r, f.Name), subject); was != "" && causalslice.About(f.Value(), subject) == "" {
				return lostItem(f.Name, was, subject)
			}
		}
		return ""
	}
	return ""
}

// lostItem completes "forgets" for an item of a field.
func lostItem(field, item, subject string) string {
	if state, ok := stateOf(item, subject); ok {
		return fmt.Sprintf("its state of %s, %q", subject, plain(state))
	}
	return fmt.Sprintf("%q in its %s", plain(item), plain(field))
}
