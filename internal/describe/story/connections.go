package story

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"distsim/internal/describe/activity"
	"distsim/internal/text/phrase"
	"distsim/internal/text/words"
	"distsim/sim"
)

// taken tells a fault on a connection at the packet that it took, which may come long after its beginning.
func (t *Teller) taken(f *fault) moment {
	m := moment{seq: f.Effect(), text: f.Words}
	if send := t.trace.At(f.Send); send != nil {
		m.from, m.to, m.lost = send.From(), send.To(), f.Kind != "hold_connection"
	}
	if f.Ended != 0 && f.Kind == "hold_connection" && f.TookConnection() {
		m.note = "until " + phrase.Seconds(f.EndedAt)
	}
	if send := t.trace.At(f.Send); send != nil {
		text, request := activity.Packet(t.wholeRun(), send, t.keep...)
		if i := strings.LastIndex(m.text, `" from `); i >= 0 && text != "" { // the fault has kept only its beginning
			if !strings.HasPrefix(text, `"`) {
				text = `"` + text + `"`
			}
			m.text = text + m.text[i+1:]
		}
		if request != "" {
			m.note = join2(m.note, "the reply to "+request)
		}
	}
	return m
}

// nearby is how close to a decisive message the packet of a fault must be.
const nearby = 5 * time.Millisecond

// connections are up to two faults that took a connection before the end of a story, which is its first moment. Those
// that never heal come first, then those with most names of the violation, and then those closest to another of its moments.
func (t *Teller) connections(moments []moment, suspect stretch) (told []moment) {
	took := t.faults.Where(func(f *fault) bool {
		return f.TookConnection() && f.Effect() <= moments[0].seq && !suspect.excludes(f)
	})
	packets := slices.DeleteFunc(slices.Clone(moments), func(m moment) bool { return m.sent == 0 })
	if len(packets) > 0 { // the bytes say which connections matter
		moments = packets
	} else {
		moments = chosen(slices.Clone(moments))
	}
	named := map[*fault]int{}
	for _, f := range took {
		if len(packets) == 0 {
			named[f] = t.cluesIn(t.taken(f))
		}
	}
	slices.SortStableFunc(took, func(a, b *fault) int {
		lasting := boolean(b.Kind == "drop_connection") - boolean(a.Kind == "drop_connection")
		return cmp.Or(lasting, named[b]-named[a], cmp.Compare(t.distance(a, moments), t.distance(b, moments)))
	})
	for i, f := range took[:min(len(took), 2)] {
		m := t.taken(f)
		m.weight = []int{interruption, nextFault + mostSteps}[i] // above what is followed from the violation
		if len(packets) > 0 && t.distance(f, packets) > sim.Time(nearby) {
			m.weight = nextFault
		}
		told = append(told, m)
	}
	return told
}

// cluesIn counts the names of the violation in a moment. One alone may be a key that most requests have, and counts for none.
func (t *Teller) cluesIn(m moment) (n int) {
	said := words.Of(m.text + " " + m.note)
	for _, name := range slices.Compact(slices.Sorted(slices.Values(t.keep))) {
		if w := (words.Word{Text: name}); w.IsName() && words.Contain(said, w) {
			n++
		}
	}
	return max(n-1, 0)
}

// distance is the time between the packet of a fault and the nearest of some moments on its nodes.
func (t *Teller) distance(f *fault, moments []moment) sim.Time {
	at, least := f.EffectAt, sim.Never
	for _, m := range moments {
		if r := t.trace.At(m.seq); r != nil && m.text != "" && f.Hits(r.Node) {
			least = min(least, max(r.At-at, at-r.At))
		}
		if r := t.trace.At(m.sent); r != nil && f.Hits(r.Node) {
			least = min(least, max(r.At-at, at-r.At))
		}
	}
	return least
}
