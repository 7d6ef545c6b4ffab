package story

import (
	"slices"
	"strings"

	"distsim/internal/text/phrase"
	"distsim/internal/text/words"
	"distsim/sim"
)

// RestartNote is the note of [Teller.Event] for a boot, followed by what the crash before it has erased.
func (t *Teller) RestartNote(boot uint64, subject string) string {
	_, note := t.Event(boot, subject)
	return words.Join("; ", note, t.names.In(t.erased(t.trace.At(boot))))
}

// trigger is the sentence for what began a step.
func (t *Teller) trigger(r *sim.Record) string {
	switch {
	case r.Kind == sim.KindDeliver:
		return t.said(r)
	case r.Kind == sim.KindBoot && r.Inc > 1 && r.Node.IsClient() && slices.Contains([]string{"audit", "setup"}, t.trace.NodeNames[r.Node]):
		return "the " + r.Node.String() + " tries again"
	case r.Kind == sim.KindBoot && r.Inc > 1:
		return r.Node.String() + " restarts"
	}
	return phrase.Of(r, t.typeOf(r)).Sentence()
}

func (t *Teller) typeOf(r *sim.Record) string { return plain(phrase.Bare(t.trace.NameOf(&r.Core))) }

// lateFactor is how many times the median delay a late message has taken, at least.
const lateFactor = 4

// Belated reports whether a record delivers a duplicate, or a message that took far longer than most.
func (t *Teller) Belated(record uint64) bool {
	r := t.trace.At(record)
	if r == nil || r.Kind != sim.KindDeliver || r.Peer == r.Node {
		return false
	}
	send := t.trace.At(r.Cause)
	return send != nil && (t.traffic().repeated[r.Seq] || r.At-send.At > lateFactor*t.traffic().medianDelay)
}

// traffic is what all messages of a run say about each one.
type traffic struct {
	medianDelay sim.Time
	repeated    map[uint64]bool // deliveries of a message that has arrived before
}

func (t *Teller) traffic() *traffic {
	if t.messages != nil {
		return t.messages
	}
	t.messages = &traffic{repeated: map[uint64]bool{}}
	var delays []sim.Time
	arrived := map[uint64]bool{}
	records := t.trace.Records()
	for i := range records {
		r := &records[i]
		if r.Peer == r.Node {
			continue
		}
		if r.Kind == sim.KindSend && !r.Fate.Gone() && r.Due >= r.At { // as planned: a clog or a pause adds to it
			delays = append(delays, r.Due-r.At)
		}
		if r.Kind == sim.KindDeliver {
			t.messages.repeated[r.Seq], arrived[original(r)] = arrived[original(r)], true
		}
	}
	if slices.Sort(delays); len(delays) > 0 {
		t.messages.medianDelay = delays[len(delays)/2]
	}
	return t.messages
}

// erased says what the crash before a restart took from the disk; "" for any other record.
func (t *Teller) erased(boot *sim.Record) string {
	if boot.Kind != sim.KindBoot {
		return ""
	}
	var lost []string
	inBrief := ""
	for _, e := range t.trace.Erased {
		crash := t.trace.At(e.Crash)
		if crash == nil || crash.Node != boot.Node || crash.Inc+1 != boot.Inc {
			continue
		}
		waits, causes := t.halfOpenAfter(crash)
		if !waits || namesLoss(t.complaints(crash), e.Words) {
			lost = append(lost, printable(e.Words))
		} else if !causes {
			inBrief = "unsynced writes are lost too, but no error names their files"
		}
	}
	if len(lost) == 0 {
		return inBrief
	}
	if t.packets && len(lost) > phrase.MostErased {
		t.sortByImportance(lost, boot)
	}
	if i := slices.IndexFunc(lost, needsOldSemantics); i >= phrase.MostErased {
		lost[phrase.MostErased-1] = lost[i]
	}
	text := phrase.Erased(lost)
	if t.packets {
		return systemCalls.Replace(text)
	}
	return text
}

// needsOldSemantics reports whether a loss has the note that newer semantics rule it out. A summary must show one such loss.
func needsOldSemantics(loss string) bool { return strings.Contains(loss, "`semantics: ") }

func appendNew[T comparable](list []T, x T) []T {
	if slices.Contains(list, x) {
		return list
	}
	return append(list, x)
}
