package rank

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"distsim/internal/describe/steps"
	"distsim/sim"
)

// reason puts a pattern into words, with the values of this step: "set role to leader although Vote.Term < term (1 < 3)".
func (c *candidate) reason() string {
	p := c.pattern
	effect, condition := clearest(p.effect, (*fact).isEffect), clearest(p.condition, (*fact).isCondition)
	if effect == nil {
		effect = c.implied(p.condition)
	}
	if effect == condition {
		condition = nil
	}
	switch {
	case condition == nil:
		return c.effect(effect)
	case effect == nil:
		return "ran " + condition.conjunction() + " " + c.condition(condition)
	}
	return c.effect(effect) + " " + condition.conjunction() + " " + c.condition(condition)
}

// implied is the clearest rare effect that every step with a condition has; naming it does not change the counts.
func (c *candidate) implied(condition *group) *fact {
	var best *group
	for _, g := range c.pattern.table.groups {
		f := clearest(g, (*fact).isEffect)
		if f != nil && !f.isOmission() && condition.rows.within(g.rows) && (best == nil || g.tally.elsewhere() < best.tally.elsewhere()) {
			best = g
		}
	}
	return clearest(best, (*fact).isEffect)
}

// byClarity orders the topics from the easiest to understand.
var byClarity = []topic{erased, unsynced, restored, messageToState, arrival, newValue, sentValue, sends, change, newOrder, sentToState, sentToGot,
	newToMessage, disk, acts, sinceAsked, messageValue, stateValue, stateToState, sinceSent}

// clearest is the fact of a group that a reader will understand best; nil if none fits.
func clearest(g *group, fits func(*fact) bool) (best *fact) {
	if g == nil {
		return nil
	}
	for _, f := range g.facts {
		if fits(f) && (best == nil || f.obscurity() < best.obscurity()) {
			best = f
		}
	}
	return best
}

func (f *fact) obscurity() int {
	n := 2 * slices.Index(byClarity, f.topic)
	for _, field := range []*steps.Field{f.fa, f.fb} {
		if field != nil && !field.View {
			n += 1 + 3*max(0, field.Nesting()-1)
		}
	}
	if f.isOmission() || f.fb != nil && !f.related {
		n += 30
	}
	if f.fb != nil && f.answer == equal || (f.topic == sentValue || f.topic == messageValue || f.topic == stateValue) && f.fa.Kind == steps.Number {
		n += 12
	}
	return n
}

// isOmission reports whether a fact says what the step did not do.
func (f *fact) isOmission() bool {
	return f.answer == no && (f.topic == change || f.topic == sends || f.topic == disk || f.topic == acts)
}

// conjunction is "although" for a condition under which one would expect a node to hold back.
func (f *fact) conjunction() string {
	switch {
	case f.topic == arrival && f.a != afterRestart, f.topic == sinceAsked, f.topic == disk, f.topic == messageToState && f.answer != equal:
		return "although"
	}
	return "when"
}

func (c *candidate) condition(f *fact) string {
	switch f.topic {
	case messageValue:
		return c.name(f.fa) + " was " + f.value(c.Got.Values.At(f.a))
	case stateValue:
		return c.name(f.fa) + " was " + f.value(c.Before.At(f.a))
	case arrival:
		return arrivals[f.a]
	case sinceAsked:
		since := "it sent the message that led to this one"
		if c.Peer == c.Node {
			since = "the message was sent"
		}
		return fmt.Sprintf("%s had %s%s since %s", c.name(f.fa), f.moved(), f.fromTo(c.asked.After, c.Before), since)
	case sinceSent:
		return fmt.Sprintf("the sender's %s had %s%s since it sent the message", c.name(f.fa), f.moved(), f.fromTo(c.Origin.After, c.senderNow.After))
	case disk:
		return "it " + c.effect(f)
	}
	return c.comparison(f)
}

func (c *candidate) effect(f *fact) string {
	switch f.topic {
	case change:
		if f.answer == equal {
			return "left " + c.name(f.fa) + " unchanged"
		}
		return f.moved() + " " + c.name(f.fa) + f.fromTo(c.Before, c.After)
	case newValue:
		return "set " + c.name(f.fa) + " to " + f.value(c.After.At(f.a))
	case newToMessage:
		how := map[int64]string{less: "below", equal: "to", greater: "above", differs: "to another value than"}[f.answer]
		return fmt.Sprintf("set %s %s %s%s", c.name(f.fa), how, c.name(f.fb), c.operands(f))
	case newOrder:
		return "made " + c.comparison(f)
	case disk:
		return [...]string{noWrite: "wrote nothing to disk", writeOnly: "wrote without a sync", writeAndSync: "wrote and synced"}[f.answer]
	case sends:
		return fmt.Sprintf([...]string{notSent: "sent no %s", sentAtOnce: "sent %s immediately", sentAfterSync: "sent %s after a sync"}[f.answer], f.sent.Name)
	case sentValue:
		return "sent " + c.name(f.fa) + " = " + f.value(c.sent(f.sent).At(f.a))
	case sentToState, sentToGot:
		return "sent " + c.comparison(f)
	case restored:
		return fmt.Sprintf("restarted with %s %s%s", c.name(f.fa), f.moved(), f.fromTo(c.crashed.After, c.After))
	case erased:
		return fmt.Sprintf("made a change of %s%s that a crash undid", c.name(f.fa), f.fromTo(c.Before, c.After))
	case unsynced:
		return "made a write that was not synced before a crash"
	default: // acts
		return [...]string{no: "changed and sent nothing", yes: "changed or sent something"}[f.answer]
	}
}

func (f *fact) operator() string {
	return map[int64]string{less: "<", equal: "==", greater: ">", differs: "!="}[f.answer]
}

func (c *candidate) comparison(f *fact) string {
	return fmt.Sprintf("%s %s %s%s", c.name(f.fa), f.operator(), c.name(f.fb), c.operands(f))
}

// operands shows the values of a comparison, unless they are texts.
func (c *candidate) operands(f *fact) string {
	a, b := f.operands(c.step)
	switch {
	case f.fa.Kind == steps.Text:
		return ""
	case a == b:
		return " (" + f.fa.Format(a) + ")"
	}
	return fmt.Sprintf(" (%s %s %s)", f.fa.Format(a), f.operator(), f.fb.Format(b))
}

func (f *fact) moved() string {
	return map[int64]string{less: "decreased", greater: "increased", differs: "changed"}[f.answer]
}

func (f *fact) fromTo(old, now steps.Values) string {
	if f.fa.Kind == steps.Text {
		return ""
	}
	return fmt.Sprintf(" (%s → %s)", f.fa.Format(old.At(f.a)), f.fa.Format(now.At(f.a)))
}

// value names what the fact keeps of a value; see abstract.
func (f *fact) value(x int64) string {
	if f.fa.Kind == steps.Node && f.answer != nobody {
		return [...]string{itself: "the node itself", theSender: "the sender", another: "another node"}[f.answer]
	}
	return f.fa.Format(x)
}

// changes lists the fields that the step changed, those of the View and the simplest names first.
func (c *candidate) changes() (out []string) {
	fields, all := c.State.Fields, changed(c.step)
	obscurity := func(i int) int { return fields[i].Nesting() + 10*int(flag(!fields[i].View, no)) }
	slices.SortStableFunc(all, func(a, b int) int { return cmp.Compare(obscurity(a), obscurity(b)) })
	for _, i := range all {
		f := fields[i]
		out = append(out, fmt.Sprintf("%s %s → %s", c.name(f), f.Format(c.Before.At(i)), f.Format(c.After.At(i))))
	}
	return out
}

// name is that of a field, with the key that selected its map entry in this step: data[Put.Key].
func (c *candidate) name(f *steps.Field) string {
	if f.Key == nil {
		return f.Name
	}
	key := "key"
	if i := slices.IndexFunc(c.Got.Schema.Fields, func(m *steps.Field) bool { return m.Declared == f.Key }); i >= 0 {
		key = c.Got.Schema.Fields[i].Name
	} else if f.Key == reflect.TypeFor[sim.NodeID]() {
		key = c.Peer.String()
	}
	return strings.Replace(f.Name, "[…]", "["+key+"]", 1)
}
