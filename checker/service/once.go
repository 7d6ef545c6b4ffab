package service

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/checker"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// ExactlyOnce checks that each acknowledged ops.Submit has one effect of each kind that ops.Effects reads, and that
// one of unknown outcome has either that or no effect at all. It needs an audit that reads every kind.
//
// A second effect is Violated, and so is an effect of a submission that failed or was never made. An effect that
// the latest audit misses is Stalled, if the submission was acknowledged or any read lists an effect of it.
func ExactlyOnce(h []history.Op) ([]checker.Result, error) {
	return delivery{property: "exactly-once", atLeast: true, atMost: true}.check(h)
}

// AtLeastOnce is [ExactlyOnce], but allows a submission to have several effects.
func AtLeastOnce(h []history.Op) ([]checker.Result, error) {
	return delivery{property: "at-least-once", atLeast: true}.check(h)
}

// AtMostOnce is [ExactlyOnce], but allows a submission to have no effect.
func AtMostOnce(h []history.Op) ([]checker.Result, error) {
	return delivery{property: "at-most-once", atMost: true}.check(h)
}

// delivery is a guarantee about the number of effects.
type delivery struct {
	property        string
	atLeast, atMost bool
}

// submissions are those of a history.
type submissions struct {
	byID  map[string]*submission
	order []*submission
}

type submission struct {
	request
	acknowledged *history.Op   // first, and not to an audit
	listedBy     *history.Op   // the last read that was searched and has it
	listings     []*history.Op // for each kind of effect, the first read that has it
	began        uint64        // the invocation of its last attempt
	ofAudit      bool          // an audit made one of them
}

func (d delivery) check(h []history.Op) ([]checker.Result, error) {
	s, reads := submissionsOf(h), byReturn[ops.Effects](h)
	var found *finding
	for _, read := range reads {
		if _, ok := read.Output.([]string); !ok {
			return nil, wrongOutput(read, "a []string with the ID of a submission for each effect")
		}
		if found == nil {
			found = d.excess(s, read)
		}
	}
	found = cmp.Or(found, unused[ops.Submit](h))
	if found == nil && len(s.order) > 0 {
		found = d.audit(h, s)
	}
	found = cmp.Or(found, vacuousUnless(slices.ContainsFunc(s.order, func(x *submission) bool { return x.listings != nil })))
	return []checker.Result{result(d.property, len(s.order)+len(reads), found)}, nil
}

func submissionsOf(h []history.Op) submissions {
	all := submissions{byID: map[string]*submission{}}
	for i := range h {
		o := &h[i]
		in, ok := o.Input.(ops.Submit)
		if !ok {
			continue
		}
		s := all.byID[in.ID]
		if s == nil {
			s = &submission{request: request{id: in.ID}}
			all.byID[in.ID], all.order = s, append(all.order, s)
		}
		s.add(o)
		s.began, s.ofAudit = max(s.began, o.Invoked), s.ofAudit || o.Audit
		if o.Outcome == history.OK && !o.Audit && (s.acknowledged == nil || o.Returned < s.acknowledged.Returned) {
			s.acknowledged = o
		}
	}
	return all
}

// excess finds an effect that a read must not show.
func (d delivery) excess(all submissions, read *history.Op) *finding {
	listed := read.Output.([]string)
	for _, id := range listed {
		s := all.byID[id]
		if s == nil {
			s = &submission{}
		}
		if why, attempt := s.unfounded(read); why != "" {
			return violated("unexpected effect", fmt.Sprintf("%q has an unexpected %s; %s lists it, but %s", id, effect(read), named(read), why), read, attempt)
		}
		if d.atMost && s.listedBy == read {
			n := occurrences(listed, id)
			return violated("duplicate effect", fmt.Sprintf("%q has a duplicate %s; %s lists it %d times", id, effect(read), named(read), n),
				read, cmp.Or(s.acknowledged, s.possible))
		}
		s.listedBy = read
		if !slices.ContainsFunc(s.listings, func(o *history.Op) bool { return o.Input == read.Input }) {
			s.listings = append(s.listings, read)
		}
	}
	return nil
}

func (d delivery) audit(h []history.Op, s submissions) *finding {
	a := auditsOf(h, func(e ops.Effects) string { return e.Of })
	for _, kind := range a.subjects {
		if read := a.latest[kind]; read != nil && d.atLeast {
			if f := cmp.Or(s.missing(read), s.partial(read)); f != nil {
				return f
			}
		}
	}
	return a.incomplete(h, readEffects)
}

// mostMissing is how many submissions a finding names.
const mostMissing = 3

// missing finds the submissions that were acknowledged before a read, and that it does not list.
func (all submissions) missing(read *history.Op) *finding {
	for _, id := range read.Output.([]string) {
		all.byID[id].listedBy = read
	}
	var lost []*history.Op
	for _, s := range all.order {
		if s.listedBy != read && s.acknowledged != nil && s.acknowledged.Returned < read.Invoked {
			lost = append(lost, s.acknowledged)
		}
	}
	if len(lost) == 0 {
		return nil
	}
	shown := lost[:min(len(lost), mostMissing)]
	text := fmt.Sprintf("%q was acknowledged but has no %s; in the last audit, %s lists no effect of %s",
		lost[0].Input.(ops.Submit).ID, effect(read), named(read), enumerate(shown, len(lost)))
	return stalled("missing effect", text, append([]*history.Op{read}, shown...)...)
}

// partial finds a submission that a read does not list, although it has taken effect. It must follow missing.
//
// A read of another kind counts even if it came later, as an audit reads the kinds one after the other. If the
// work was only under way, the audit's next attempt finds it complete.
func (all submissions) partial(read *history.Op) *finding {
	for _, s := range all.order {
		if s.listedBy == read || s.ofAudit || s.began >= read.Invoked {
			continue
		}
		for _, other := range s.listings {
			evidence := fmt.Sprintf("%s lists it, but in the last audit, %s does not", named(other), named(read))
			if other.Input != read.Input {
				return stalled("partial effect", fmt.Sprintf("%q has its %s but no %s; %s", s.id, effect(other), effect(read), evidence), read, other, s.possible)
			}
			if other.Returned < read.Invoked {
				return stalled("lost effect", fmt.Sprintf("%q had its %s, which is gone; %s", s.id, effect(read), evidence), read, other, s.possible)
			}
		}
	}
	return nil
}

// enumerate names the first operations of so many.
func enumerate(first []*history.Op, total int) string {
	names := make([]string, len(first))
	for i, o := range first {
		names[i] = named(o)
	}
	if total > len(first) {
		return fmt.Sprintf("%s or %d more", strings.Join(names, ", "), total-len(first))
	}
	return strings.Join(names, " or ")
}

// effect is what a read lists: "charge".
func effect(read *history.Op) string { return cmp.Or(read.Input.(ops.Effects).Of, "effect") }

func occurrences(list []string, id string) (n int) {
	for _, x := range list {
		if x == id {
			n++
		}
	}
	return n
}
