package service

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/checker"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// ExactlyOnce checks that each acknowledged ops.Submit has one effect of each kind that ops.Effects reads, and that
// one of unknown outcome has either that or no effect at all. It needs an audit that reads every kind.
//
// A second effect is Violated, and so is an effect of a submission that failed or was never made. An effect that
// the latest audit misses is Stalled, if the submission was acknowledged or any read lists an effect of it.
// There is a result for each anomaly of each kind of effect.
//
// A submission of an audit is missing only once it has had as long as the slowest earlier one that took effect.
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
	toAudit      *history.Op   // the first acknowledgement to an audit that can be repeated
	listedBy     *history.Op   // the last read that was searched and has it
	listings     []*history.Op // for each kind of effect, the first read that has it
	began        uint64        // the invocation of its last attempt
	ofAudit      bool          // an audit made one of them
}

// listing is the first read of the same kind as another that has the submission; nil if none has.
func (s *submission) listing(like *history.Op) *history.Op {
	if i := slices.IndexFunc(s.listings, func(o *history.Op) bool { return o.Input == like.Input }); i >= 0 {
		return s.listings[i]
	}
	return nil
}

// due reports whether a client had its acknowledgement before a read.
func (s *submission) due(read *history.Op) bool {
	return s.acknowledged != nil && s.acknowledged.Returned < read.Invoked
}

func (d delivery) check(h []history.Op) ([]checker.Result, error) {
	s, reads := submissionsOf(h), byReturn[ops.Effects](h)
	var found findings
	for _, read := range reads {
		if _, ok := read.Output.([]string); !ok {
			return nil, wrongOutput(read, "a []string with the ID of a submission for each effect")
		}
		d.excess(s, read, &found)
	}
	found.or(unused[ops.Submit](h))
	if len(s.order) > 0 {
		d.audit(h, s, &found)
	}
	found.or(vacuousUnless(slices.ContainsFunc(s.order, func(x *submission) bool { return x.listings != nil })))
	return found.results(d.property, len(s.order)+len(reads)), nil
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
		if s.toAudit == nil && o.Outcome == history.OK && repeatableAudit(o) {
			s.toAudit = o
		}
	}
	return all
}

// excess finds the effects that a read must not show.
func (d delivery) excess(all submissions, read *history.Op, found *findings) {
	const unexpected, duplicate = "unexpected effect", "duplicate effect"
	listed, kind := read.Output.([]string), effect(read)
	for _, id := range listed {
		s := all.byID[id]
		if s == nil {
			s = &submission{}
		}
		if why, attempt := s.unfounded(read); why != "" {
			text := fmt.Sprintf("%q has an unexpected %s; %s lists it, but %s", id, kind, named(read), why)
			found.add(violated(unexpected, text, read, attempt).about("unexpected " + kind))
			continue
		}
		if d.atMost && s.listedBy == read && !found.has(duplicate, "duplicate "+kind) {
			text := fmt.Sprintf("%q has a duplicate %s; %s lists it %d times", id, kind, named(read), occurrences(listed, id))
			found.add(violated(duplicate, text, read, cmp.Or(s.acknowledged, s.possible)).about("duplicate " + kind))
		}
		s.listedBy = read
		if s.listing(read) == nil {
			s.listings = append(s.listings, read)
		}
	}
}

// audit finds what the latest read of each kind lacks.
func (d delivery) audit(h []history.Op, all submissions, found *findings) {
	a := auditsOf(h, func(e ops.Effects) string { return e.Of })
	var own findings
	for _, kind := range a.subjects {
		read := a.latest[kind]
		if read == nil || !d.atLeast {
			continue
		}
		for _, id := range read.Output.([]string) {
			if s := all.byID[id]; s != nil {
				s.listedBy = read
			}
		}
		found.add(all.missing(read))
		all.partial(read, found)
		own.add(all.missingOfAudit(read))
	}
	found.or(a.incomplete(h, readEffects))
	found.add(own...)
}

// missing finds the submissions of clients that were acknowledged before a read, and that it does not list.
func (all submissions) missing(read *history.Op) *finding {
	var lost []*history.Op
	for _, s := range all.order {
		if s.listedBy != read && s.due(read) {
			lost = append(lost, s.acknowledged)
		}
	}
	return missingEffect(read, lost)
}

// missingOfAudit is missing for the submissions of audits. Each new attempt adds some, so without the allowance
// for the time that earlier ones took, the audit of a slow service would never pass.
func (all submissions) missingOfAudit(read *history.Op) *finding {
	var slowest time.Duration
	for _, s := range all.order {
		if first := s.listing(read); s.toAudit != nil && first != nil {
			slowest = max(slowest, first.ReturnedAt-s.toAudit.ReturnedAt)
		}
	}
	var lost []*history.Op
	for _, s := range all.order {
		if o := s.toAudit; o != nil && s.listedBy != read && o.Returned < read.Invoked && read.InvokedAt-o.ReturnedAt >= slowest {
			lost = append(lost, o)
		}
	}
	f := missingEffect(read, lost)
	if f != nil {
		f.ofAudit = true
	}
	return f
}

// mostMissing is how many submissions a finding names.
const mostMissing = 3

// missingEffect is the finding that a read lacks some acknowledged submissions; nil if there are none.
func missingEffect(read *history.Op, lost []*history.Op) *finding {
	if len(lost) == 0 {
		return nil
	}
	shown := lost[:min(len(lost), mostMissing)]
	text := fmt.Sprintf("%q was acknowledged but has no %s; in the last audit, %s lists no effect of %s",
		lost[0].Input.(ops.Submit).ID, effect(read), named(read), enumerate(shown, len(lost)))
	return stalled("missing effect", text, append([]*history.Op{read}, shown...)...).about("missing " + effect(read))
}

// partial finds the other submissions that a read does not list, although they have taken effect.
//
// A read of another kind counts even if it came later, as an audit reads the kinds one after the other. If the
// work was only under way, the audit's next attempt finds it complete.
func (all submissions) partial(read *history.Op, found *findings) {
	for _, s := range all.order {
		if s.listedBy != read && !s.due(read) && !s.ofAudit && s.began < read.Invoked {
			found.add(s.partial(read))
		}
	}
}

func (s *submission) partial(read *history.Op) *finding {
	kind := effect(read)
	for _, other := range s.listings {
		proof := fmt.Sprintf("%s lists it, but in the last audit, %s does not", named(other), named(read))
		switch {
		case other.Input != read.Input:
			text := fmt.Sprintf("%q has its %s but no %s; %s", s.id, effect(other), kind, proof)
			return stalled("partial effect", text, read, other, s.possible).about("partial effect without " + kind)
		case other.Returned < read.Invoked:
			text := fmt.Sprintf("%q had its %s, which is gone; %s", s.id, kind, proof)
			return stalled("lost effect", text, read, other, s.possible).about("lost " + kind)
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
