package story

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/internal/describe/causalslice"
	"distsim/internal/text/phrase"
	"distsim/sim"
	"distsim/sim/history"
)

// Stall is the story of a run that makes no progress. lasso is the proof that it never will;
// nil: there is none.
func (t *Teller) Stall(v sim.Violation, lasso *sim.Lasso) *Story {
	end := moment{seq: v.Seq, text: v.Detail, impossible: true, weight: final}
	var moments []moment
	short := "no operation completes any more"
	switch {
	case lasso == nil:
		short = "no operation completes in time"
		moments, end.at = append(t.stuck(v.Seq), t.repetition(v, true)...), v.At
	case lasso.Still:
		moments = t.stuck(lasso.FromSeq)
		end.seq, end.text = lasso.FromSeq, "nothing will ever happen again: no message is in flight, and no timer is set"
	default:
		moments = t.livelock(lasso)
		end.seq, end.note = lasso.ToSeq, "no operation will ever complete"
		end.text = fmt.Sprintf("the state is the same as at %s, apart from growing counters, so it repeats every %s",
			phrase.Seconds(int64(lasso.From)), span(time.Duration(lasso.Period())))
	}
	moments = append(moments, t.connections(append([]moment{end}, moments...), t.suspectStretch(v))...)
	waits, faults, _ := t.waits(v)
	s := t.story(v.Property, short, v.Detail, slices.Concat(moments, faults, []moment{t.livenessFaults(), end}))
	s.Waits = waits
	return s
}

// stuck is how operations came to wait for ever: the first two, and the messages whose loss
// stopped them, or else what servers last did about what they ask for.
func (t *Teller) stuck(until uint64) []moment {
	var asked, lost, last []moment
	for _, r := range t.unanswered(until) {
		if len(asked) == 2 {
			break
		}
		id, call, _ := strings.Cut(r.Text, " ")
		asked = append(asked, moment{seq: r.Seq, text: invoked(r.Node, short(call)), note: t.answerTo(r), weight: named})
		lost = append(lost, t.lostFor(id, r.Seq, until))
		last = append(last, t.lastAbout(keyOf(call), until, t.servers))
	}
	if !slices.ContainsFunc(lost, func(m moment) bool { return m.text != "" }) {
		lost = t.lostForGood(until)
	}
	if len(lost) == 0 {
		lost = last
	}
	return append(asked, lost...)
}

// answerTo says how an operation ended that was still waiting when the run stalled.
func (t *Teller) answerTo(invoke *sim.Record) string {
	for _, r := range t.trace.Records()[invoke.Seq:] {
		if r.Kind == sim.KindReturn && r.Node == invoke.Node && r.K == invoke.K && !strings.HasPrefix(r.Text+" ", invoke.Text+" -> "+history.Unknown.String()+" ") {
			return "completes only at " + phrase.Seconds(int64(r.At))
		}
	}
	return "never completes"
}

// unanswered are the invocations before a record of which no client has heard the end, by time.
func (t *Teller) unanswered(until uint64) []*sim.Record {
	open := map[sim.NodeID]*sim.Record{}
	for seq := uint64(1); seq <= until; seq++ {
		switch r := t.trace.At(seq); {
		case r == nil:
		case r.Kind == sim.KindInvoke:
			open[r.Node] = r
		case r.Kind == sim.KindReturn:
			delete(open, r.Node)
		}
	}
	var out []*sim.Record
	for _, id := range t.clients {
		if r := open[id]; r != nil {
			out = append(out, r)
		}
	}
	slices.SortFunc(out, func(a, b *sim.Record) int { return cmp.Compare(a.Seq, b.Seq) })
	return out
}

// lastAbout is the last change in what servers show of a subject. of are those to look at, nil
// for all.
func (t *Teller) lastAbout(subject string, until uint64, of []sim.NodeID) moment {
	for seq := until; seq > 0 && subject != ""; seq-- {
		r := t.trace.At(seq)
		if r == nil || !r.Node.IsServer() || len(of) > 0 && !slices.Contains(of, r.Node) || !slices.ContainsFunc(r.Fields, func(f sim.Field) bool { return causalslice.Mentions(f.Text, subject) }) {
			continue
		}
		if text := t.changed(r, subject); causalslice.Mentions(text, subject) {
			return moment{seq: seq, text: text, weight: evidence}
		}
	}
	return moment{}
}
