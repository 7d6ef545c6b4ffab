package reduce

import (
	"slices"
	"strings"
	"unicode"

	"distsim/faults"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/sim"
)

// occasions runs a plan for at most so many records, and lists the writes, syncs and messages of its fault phase.
func (j *judge) occasions(plan faults.Plan, records uint64) (all []shrink.Occasion, took uint64) {
	j.result(plan, run.Options{Records: true, MaxRecords: records, Property: j.property, Bound: j.bound()}, func(r *run.Result) {
		took = r.Work()
		if len(r.Phases) == 0 {
			return
		}
		phase := r.Phases[0]
		for _, record := range r.Trace.Records() {
			if record.At < phase.From || record.At > phase.To {
				continue
			}
			if record.Kind == sim.KindCrash {
				markLost(all, r.Trace, &record)
			}
			if what := occasionOf(r.Trace, &record, !r.Evidence().Messages); what != "" {
				all = append(all, shrink.Occasion{At: record.At, Node: record.Node, Peer: record.Peer, What: what})
			}
		}
	})
	return all, took
}

// markLost notes a crash at the last write to each file that it has damaged.
func markLost(all []shrink.Occasion, t *sim.Trace, crash *sim.Record) {
	for _, erased := range t.Erased {
		if erased.Crash != crash.Seq {
			continue
		}
		_, rest, _ := strings.Cut(erased.Words, `"`)
		file, _, _ := strings.Cut(rest, `"`)
		for i, o := range slices.Backward(all) {
			if o.Node == crash.Node && o.What == writeTo(file) {
				all[i].Lost = crash.At
				break
			}
		}
	}
}

func writeTo(file string) string { return "write " + firstWords(file) }

// occasionOf says what a record has in common with those like it; "" if it is no occasion. transport says that
// the names of messages are not the protocol's own.
func occasionOf(t *sim.Trace, r *sim.Record, transport bool) string {
	switch {
	case r.Kind == sim.KindWrite:
		return writeTo(t.NameOf(&r.Core))
	case r.Kind == sim.KindSync:
		return "sync " + firstWords(t.NameOf(&r.Core))
	case r.Kind != sim.KindSend || r.Node == r.Peer || r.Fate.Gone() || transport && guesttrace.Noise(t, r):
		return ""
	case transport:
		return t.NameOf(&r.Core) + " " + firstWords(r.Text)
	}
	return t.NameOf(&r.Core)
}

// firstWords are a few of a text's words, without those that have digits and so may be ids.
func firstWords(text string) string {
	const most = 3
	var words []string
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }) {
		if !strings.ContainsFunc(word, unicode.IsDigit) {
			words = append(words, word)
		}
		if len(words) == most {
			break
		}
	}
	return strings.Join(words, " ")
}
