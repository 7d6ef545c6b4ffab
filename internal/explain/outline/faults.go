package outline

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/faults"
	"distsim/internal/describe/faultindex"
	"distsim/internal/describe/story"
	"distsim/internal/describe/values"
	"distsim/internal/explain/account"
	"distsim/internal/lazyregexp"
	"distsim/internal/plan/faultkind"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// addFaults has a row for each needed fault, and rows for its effects.
func (b *builder) addFaults() {
	shown, others := b.sample()
	for _, record := range shown {
		f := b.faults.At(record)
		if f == nil {
			b.addMishap(b.trace.At(record), others[record])
			continue
		}
		text, note := b.teller.Event(record, b.finding.Subject)
		note = joined(b.skew(f), note, b.prolonged(f))
		if !b.packets { // their restarts say what was erased
			note = joined(note, b.dropped(f), b.erased(f))
		}
		b.addFault(record, f.Effect(), text, joined(note, others[record]))
		b.addRenames(f)
		b.addRestarts(f)
		b.addDelayed(f)
		b.addJumps(f)
	}
}

// sample chooses the faults that get rows. Of too many, those are the last of each kind, or the last three if they restart
// nodes. The earliest of them has a note about the others.
func (b *builder) sample() (shown []uint64, others map[uint64]string) {
	if len(b.needs.records) <= mostFaults {
		return b.needs.records, nil
	}
	others = map[uint64]string{}
	for rest := slices.Sorted(slices.Values(b.needs.records)); len(rest) > 0; {
		kind := b.kindOf(rest[0])
		alike := slices.DeleteFunc(slices.Clone(rest), func(record uint64) bool { return b.kindOf(record) != kind })
		rest = slices.DeleteFunc(rest, func(record uint64) bool { return slices.Contains(alike, record) })
		hidden := len(alike) - 1
		if faultkind.Is(kind, faultkind.EndsWithRestart) {
			hidden = max(len(alike)-3, 0)
		}
		if i := slices.IndexFunc(alike, b.needs.isLastMarked); i >= 0 {
			hidden = min(hidden, i)
		}
		shown = append(shown, alike[hidden:]...)
		if hidden > 0 {
			others[alike[hidden]] = fmt.Sprintf("after %d more of this kind since %s", hidden, phrase.Seconds(b.trace.At(alike[0]).At))
		}
	}
	return shown, others
}

// hiddenFaults counts the needed faults that have no step. If none was tested, any before the violation may be needed.
func (b *builder) hiddenFaults(steps []story.Step) (n int) {
	if b.needs.tested {
		shown := slices.DeleteFunc(slices.Clone(b.rows), func(r row) bool { return r.rank != ofFault })
		return max(b.needs.count-len(shown), 0)
	}
	for _, f := range b.faults {
		shown := slices.ContainsFunc(steps, func(s story.Step) bool { return f.IsAt(s.Record) })
		if !shown && b.needs.planned[f.Fault] && f.Fault <= b.last {
			n++
		}
	}
	return n
}

// kindOf is that of the fault at a record. Of a single message or sync, it says what has happened to that.
func (b *builder) kindOf(record uint64) string {
	if f := b.faults.At(record); f != nil {
		return f.Kind
	}
	decides := b.decides(record)
	overridden := func(p sim.Purpose) bool {
		return slices.ContainsFunc(b.result.Plan.Overrides, func(o faults.Override) bool { return o.ID.Purpose == p && o.Value > 0 && decides(o) })
	}
	switch r := b.trace.At(record); {
	case r.Kind == sim.KindSync:
		return "slow or faulty"
	case r.Fate.Gone():
		return "lost"
	case overridden(sim.ForDuplicate):
		return "duplicated"
	case overridden(sim.ForCorrupt):
		return "corrupted"
	}
	return "late"
}

// prolonged says until when further pauses, which have no rows, keep the node of a pause from running.
func (b *builder) prolonged(f *faultindex.Fault) string {
	if f.Kind != "pause" || !b.needs.pinned || !f.EndedBy(b.last) {
		return ""
	}
	for _, r := range b.trace.Records()[f.Fault:b.last] {
		if r.Kind == sim.KindResume && f.Hits(r.Node) {
			if r.At > f.EndedAt {
				return "further pauses last until " + phrase.Seconds(r.At)
			}
			break
		}
	}
	return ""
}

// addJumps has a row for the end of a fault, if that sets clocks.
func (b *builder) addJumps(f *faultindex.Fault) {
	if !f.EndedBy(b.last) {
		return
	}
	if text := b.clocks.Jumps(f.Ended); text != "" {
		b.add(f.Ended, strings.ToUpper(text[:1])+text[1:], "the fault of "+phrase.Seconds(f.BeganAt)+" ends", ofEffect)
	}
}

func joined(notes ...string) string {
	return strings.Join(slices.DeleteFunc(notes, func(note string) bool { return note == "" }), "; ")
}

// during returns the records up to the violation at which a fault is in force.
func (b *builder) during(f *faultindex.Fault) []sim.Record {
	end := min(cmp.Or(f.Ended, b.last), b.last)
	return b.trace.Records()[min(f.Fault, end):end]
}

// dropped names the messages that a fault has kept from arriving, if they are few.
func (b *builder) dropped(f *faultindex.Fault) string {
	const most = 2
	var lost []string
	for _, r := range b.during(f) {
		walled := func(w sim.Wall) bool { return w.Began == f.Fault && w.Covers(r.From(), r.To()) }
		switch {
		case r.Kind != sim.KindSend && r.Kind != sim.KindMiss:
		case r.Fate == sim.Cut && slices.ContainsFunc(b.trace.Walls, walled), r.Fate == sim.Lost && f.Kind == "loss" && f.Covers(&r):
			lost = append(lost, fmt.Sprintf("%s from %v to %v", b.typeOf(&r), r.From(), r.To()))
		}
	}
	if len(lost) == 0 || len(lost) > most {
		return ""
	}
	return "drops " + strings.Join(lost, " and ")
}

// crashes are those that a fault begins with. Another fault may begin at the same instant.
func (b *builder) crashes(f *faultindex.Fault) (all []*sim.Record) {
	for r := b.trace.At(f.Fault + 1); r != nil && r.At == f.BeganAt && r.Kind != sim.KindFault; r = b.trace.At(r.Seq + 1) {
		if r.Kind == sim.KindCrash && f.Hits(r.Node) {
			all = append(all, r)
		}
	}
	return all
}

// erased says what the crashes of a fault have taken from the disks.
func (b *builder) erased(f *faultindex.Fault) string {
	var lost []string
	for _, crash := range b.crashes(f) {
		for _, e := range b.trace.Erased {
			if e.Crash == crash.Seq && !slices.Contains(lost, e.Words) {
				lost = append(lost, e.Words)
			}
		}
	}
	return phrase.Erased(lost)
}

// addRenames has a row for a rename that was ahead of the file's sync, if a crash of a fault has then erased data of that file.
func (b *builder) addRenames(f *faultindex.Fault) {
	for _, crash := range b.crashes(f) {
		for seq := crash.Seq; seq > 0; seq-- {
			r := b.trace.At(seq)
			if r.Kind != sim.KindWrite || r.Node != crash.Node || r.Inc != crash.Inc {
				continue
			}
			erases := func(e sim.Erased) bool {
				return e.Crash == crash.Seq && strings.Contains(e.Words, fmt.Sprintf("to %q", b.trace.NameOf(&r.Core)))
			}
			if sync := account.Overtaken(b.trace, r); sync != nil && sync.Due >= crash.At && slices.ContainsFunc(b.trace.Erased, erases) {
				b.add(seq, fmt.Sprintf("%v %s before its sync has finished", r.Node, r.Text), "", ofEffect)
				break
			}
		}
	}
}

// addRestarts says what the nodes that a fault has stopped lack afterwards, in their own words if they log any.
func (b *builder) addRestarts(f *faultindex.Fault) {
	for _, crash := range b.crashes(f) {
		for _, r := range b.trace.Records()[min(crash.Seq, b.last):b.last] {
			if r.Kind != sim.KindBoot || r.Node != crash.Node {
				continue
			}
			if text, _ := b.teller.Event(r.Seq, b.finding.Subject); b.restartNote(&r) != "" {
				b.add(r.Seq, text, b.restartNote(&r), ofEffect)
			}
			break
		}
	}
}

// restartNote says what a node logs and lacks at its restart. Of a guest it also says what the crash has erased.
func (b *builder) restartNote(boot *sim.Record) string {
	_, note := b.teller.Event(boot.Seq, b.finding.Subject)
	if b.packets {
		note = b.teller.RestartNote(boot.Seq, b.finding.Subject)
	}
	if b.packets && strings.Contains(note, "it has lost ") { // in the terms of Raft
		return note
	}
	return joined(note, b.losses(boot))
}

// losses says what a node lacks after its restart.
func (b *builder) losses(boot *sim.Record) string {
	lost := slices.DeleteFunc(b.changesOf(boot), func(c values.Change) bool { return !c.IsLoss() })
	if len(lost) == 0 {
		return ""
	}
	return "the restart lost " + listed(lost, values.Change.Loss)
}

// addDelayed has rows for the first messages that a fault has held back or repeated, if they change their receivers.
func (b *builder) addDelayed(f *faultindex.Fault) {
	const most = 2
	if !faultkind.Is(f.Kind, faultkind.HoldsBack) || b.packets {
		return
	}
	shown := 0
	for _, r := range b.trace.Records()[min(f.Fault, b.last):b.last] {
		if r.Kind != sim.KindDeliver {
			continue
		}
		affected := r.At > f.BeganAt && !f.EndedBy(r.Cause) && f.Covers(&r)
		if shown < most && affected && b.teller.Belated(r.Seq) && b.changes(&r) != "" {
			b.addDelivery(&r, ofEffect)
			shown++
		}
	}
}

func (b *builder) addDelivery(r *sim.Record, rank rank) {
	b.add(r.Seq, b.gets(r), joined(b.journey(r), b.changes(r)), rank)
}

func (b *builder) gets(r *sim.Record) string {
	return fmt.Sprintf("%v gets %s from %v", r.Node, b.message(r), r.Peer)
}

// journey says when a late or duplicated message was sent; "" for any other.
func (b *builder) journey(delivery *sim.Record) string {
	switch send := b.trace.At(delivery.Cause); {
	case send.Copy != 0:
		return "a duplicate, sent at " + phrase.Seconds(send.At)
	case slices.Contains(b.needs.records, send.Seq):
		return b.kindOf(send.Seq) + ", sent at " + phrase.Seconds(send.At)
	case b.teller.Belated(delivery.Seq):
		return "late, sent at " + phrase.Seconds(send.At)
	}
	return ""
}

// addMishap tells what an override has done to one message or sync. The note may be empty.
func (b *builder) addMishap(r *sim.Record, note string) {
	kind := b.kindOf(r.Seq)
	if r.Kind == sim.KindSync {
		b.addFault(r.Seq, r.Seq, fmt.Sprintf("%v's sync of %q is %s", r.Node, b.trace.NameOf(&r.Core), kind), note)
		return
	}
	for _, later := range b.trace.Records()[r.Seq:max(r.Seq, b.last)] {
		if later.Kind == sim.KindDeliver && later.Cause == r.Seq && later.Seq != b.end().Record {
			b.addFault(r.Seq, later.Seq, b.gets(&later), joined(b.journey(&later), b.changes(&later), note))
			return
		}
	}
	b.addFault(r.Seq, r.Seq, fmt.Sprintf("%v's %s to %v is %s", r.Node, b.message(r), r.Peer, kind), note)
}

func (b *builder) typeOf(r *sim.Record) string { return phrase.TypeName(b.trace.NameOf(&r.Core)) }

// encoding matches the bytes that follow a message's own summary.
var encoding = lazyregexp.New(`; \w+:\(\d+ bytes #\w+\)}$`)

// message is that of a record, with its fields.
func (b *builder) message(r *sim.Record) string {
	const longest = 80
	got := encoding.ReplaceAllString(b.values.Steps[r.Seq].Got, "}")
	return phrase.WithFields(b.typeOf(r), values.Shorten(cmp.Or(got, r.Text), longest))
}
