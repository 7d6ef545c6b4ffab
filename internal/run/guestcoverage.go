package run

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/internal/advice"
	"distsim/internal/doubt"
	"distsim/internal/guests"
	"distsim/internal/lazyregexp"
	"distsim/internal/plan/settings"
	"distsim/internal/text/english"
	"distsim/sim"
	"distsim/sim/history"
)

// A Counted is a text, and how often it or one that differs only in its numbers has come up.
type Counted struct {
	Text  string `json:"text"`
	Times int    `json:"times"`
}

// Unserved is a guest's client that had no successful operation in some runs.
type Unserved struct {
	Client string    `json:"client"`
	Runs   int       `json:"runs"`
	Errors []Counted `json:"errors,omitempty"` // of its operations in those
}

// mostCounted is how many different texts a list keeps when it has grown to twice as many.
const mostCounted = 64

// numbers matches what differs between occurrences of one error: numbers, addresses, durations and ids.
var numbers = lazyregexp.New(`\b(0x)?[0-9a-f-]*\d[0-9a-f.:-]*|\d[\d.]*`)

// count adds to a list, which is ordered by masked text. Of equal texts it keeps the least, so the order of runs does
// not matter.
func count(list *[]Counted, all ...Counted) {
	for _, x := range all {
		i, known := slices.BinarySearchFunc(*list, numbers.ReplaceAllString(x.Text, "0"), func(c Counted, masked string) int {
			return cmp.Compare(numbers.ReplaceAllString(c.Text, "0"), masked)
		})
		if known {
			(*list)[i] = Counted{min(x.Text, (*list)[i].Text), x.Times + (*list)[i].Times}
		} else {
			*list = slices.Insert(*list, i, x)
		}
	}
	if len(*list) <= 2*mostCounted {
		return
	}
	ranked, others := commonest(*list, len(*list)), Counted{Text: "other errors"}
	others.Times, *list = total(ranked[mostCounted:]), nil
	count(list, append(ranked[:mostCounted], others)...)
}

// commonest is the most frequent few of a list.
func commonest(list []Counted, n int) []Counted {
	list = slices.SortedStableFunc(slices.Values(list), func(a, b Counted) int { return b.Times - a.Times })
	return list[:min(len(list), n)]
}

func (t *attempt) isGuest(id sim.NodeID) bool { return t.world.Internals().Guest(uint32(id)) != nil }

// ofGuests enters the caveats of guests, and the errors of those that are clients.
func (c *Coverage) ofGuests(w *sim.World, h []history.Op, auditor, setup sim.NodeID) {
	for _, text := range slices.Concat(settings.Of(w).Unchecked, neverShown(w.Internals().Guests())) {
		countTexts(&c.Unchecked, Counted{text, 1})
	}
	for _, m := range w.Internals().Guests() {
		for _, text := range m.Caveats {
			countTexts(&c.Caveats, Counted{text, 1})
		}
		id := sim.NodeID(m.ID)
		if !id.IsClient() || id == auditor || id == setup || m.ID == w.Internals().State().Probe {
			continue
		}
		errs, served := errorsOf(h, id)
		if count(&c.Errors, errs...); !served {
			c.unserved(Unserved{id.String(), 1, errs})
		}
	}
}

// neverShown has a line for each state that could not be read, and each field that an invariant has waited for in vain.
func neverShown(all []*guests.Machine) (lines []string) {
	for _, m := range all {
		if m.UnreadState != "" && !m.ShowedState {
			lines = append(lines, fmt.Sprintf("the state of %v, since %s", sim.NodeID(m.ID), m.UnreadState))
		}
	}
	for _, name := range missingFields(all) {
		lines = append(lines, fmt.Sprintf("invariants that read the field %q, since no guest has shown it; check Views or State", name))
	}
	return lines
}

// missingFields are those that an invariant has looked for, and that no guest has shown.
func missingFields(all []*guests.Machine) []string {
	var awaited, shown []string
	for _, m := range all {
		awaited = append(awaited, m.Awaited...)
		shown = append(shown, m.Shown...)
	}
	slices.Sort(awaited)
	return slices.DeleteFunc(slices.Compact(awaited), func(name string) bool {
		return slices.ContainsFunc(shown, func(full string) bool { return strings.HasSuffix("."+full, "."+name) })
	})
}

// errorsOf counts the errors of a client, and reports whether it had a success.
func errorsOf(h []history.Op, client sim.NodeID) (errs []Counted, served bool) {
	var exact []Counted // few, as a rule, and masking is slow
	for i := range h {
		switch op := &h[i]; {
		case op.ID.Client != client.Ordinal():
		case op.Outcome == history.OK:
			served = true
		default:
			text := fmt.Sprintf("%.300s", cmp.Or(op.Note, "the operation did not return"))
			entry(&exact, 0, func(c *Counted) bool { return c.Text == text }, Counted{Text: text}).Times++
		}
	}
	count(&errs, exact...)
	return errs, served
}

func countTexts(list *[]Counted, all ...Counted) {
	for _, x := range all {
		w := entry(list, 0, func(w *Counted) bool { return guests.SameCaveat(w.Text, x.Text) }, Counted{Text: x.Text})
		w.Text = min(w.Text, x.Text) // so the order of runs does not matter
		w.Times += x.Times
	}
	slices.SortFunc(*list, func(a, b Counted) int { return cmp.Compare(a.Text, b.Text) })
}

func (c *Coverage) unserved(all ...Unserved) {
	for _, x := range all {
		u := entry(&c.Unserved, 0, func(u *Unserved) bool { return u.Client == x.Client }, Unserved{Client: x.Client})
		u.Runs += x.Runs
		count(&u.Errors, x.Errors...)
	}
	slices.SortFunc(c.Unserved, func(a, b Unserved) int {
		return cmp.Or(len(a.Client)-len(b.Client), cmp.Compare(a.Client, b.Client))
	})
}

// starved reports whether operations began during the fault phase, and none succeeded before its end. A run that a
// violation has ended in that phase does not count.
func starved(h []history.Op, phases []Phase) bool {
	if len(phases) < 2 || len(h) == 0 {
		return false
	}
	end := time.Duration(phases[0].To)
	return h[0].InvokedAt < end && !slices.ContainsFunc(h, func(op history.Op) bool { return op.Outcome == history.OK && op.ReturnedAt <= end })
}

func probeRuns(h []history.Op) (count int) {
	for _, op := range h {
		if op.Input == (guests.ProbeRun{}) {
			count++
		}
	}
	return count
}

// ofRestarts enters whether a guest has restarted since the clients began, and whether an operation could see the result.
func (c *Coverage) ofRestarts(w *sim.World, start sim.Time) {
	first := sim.Never
	for _, m := range w.Internals().Guests() {
		for i, at := range m.Boots {
			if i > 0 && sim.NodeID(m.ID).IsServer() && sim.Time(at) >= start {
				first = min(first, sim.Time(at))
			}
		}
	}
	if first == sim.Never {
		return
	}
	c.Restarted = 1
	if slices.ContainsFunc(w.PeekHistory(), func(op history.Op) bool { return op.Outcome == history.OK && sim.Time(op.ReturnedAt) > first }) {
		c.Recovered = 1
	}
}

// neverServed is the doubt about a client that has had operations, but no success in any run.
func (c *Coverage) neverServed() (_ doubt.Doubt, found bool) {
	for _, u := range c.Unserved {
		if n := total(u.Errors); u.Runs == c.Runs && n > 0 {
			d := doubt.New(doubt.NoSuccess, "make sure that "+u.Client+" can reach its service", "no operation of %s succeeded", u.Client)
			return d.With(" (%s in %s)%s", english.Amount(n, "operation"), english.Plural(c.Runs, "run"), c.mainError(u.Errors)), true
		}
	}
	return doubt.Doubt{}, false
}

func total(list []Counted) (n int) {
	for _, x := range list {
		n += x.Times
	}
	return n
}

// mainError continues a sentence with the most frequent error and, if that has a known one, its remedy.
func (c *Coverage) mainError(errs []Counted) string {
	if len(errs) == 0 {
		return ""
	}
	text := commonest(errs, 1)[0].Text
	if strings.Contains(text, "certificate has expired or is not yet valid") {
		text += "; the simulated clock starts at 2024-01-01" + advice.SetDate.After(" ", c.Audience)
	}
	return "; the most frequent error: " + text
}

// errorsListed is how many errors a summary has.
const errorsListed = 3

// errorLines lists the most frequent errors.
func (c *Coverage) errorLines() (lines []string) {
	for _, e := range commonest(c.Errors, errorsListed) {
		lines = append(lines, english.Thousands(e.Times)+" × "+strings.Join(strings.Fields(e.Text), " "))
	}
	return lines
}
