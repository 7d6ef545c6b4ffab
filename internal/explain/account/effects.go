package account

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/describe/values"
	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// effectTexts says what a step did besides changing fields. Messages that waited for a sync come last, as they left.
func (x *index) effectTexts(step *sim.Record) (texts []string) {
	sends := x.sends(step)
	reopens := step.Kind == sim.KindBoot && step.Inc > 1 && !x.losesWritesOf(step)
	previous := "" // the beginning of the latest text, if that is about a message
	for _, r := range joinWrites(x.effects[step.Seq]) {
		i, last := slices.Index(sends, r), len(texts)-1
		if reopens && (r.Kind == sim.KindWrite || r.Kind == sim.KindSync) {
			continue
		}
		if i < 0 {
			if text := x.effectText(r); text != "" {
				texts, previous = appendEffect(texts, text), ""
			}
			continue
		}
		head := "sends " + x.message(r, x.unseenFields(step, sends, i)) + " to "
		if head == previous && sends[max(i-1, 0)].Peer == r.Peer {
			texts[last] += ", another to " + x.receiver(r)
		} else if head == previous {
			texts[last] += ", " + x.receiver(r)
		} else {
			texts, previous = append(texts, head+x.receiver(r)), head
		}
	}
	return texts
}

// losesWritesOf reports whether the next crash after a restart erases anything.
// Otherwise what the restart has done to its files is routine.
func (x *index) losesWritesOf(boot *sim.Record) bool {
	return slices.ContainsFunc(x.trace.Erased, func(e sim.Erased) bool {
		crash := x.trace.At(e.Crash)
		return crash.Node == boot.Node && crash.Inc == boot.Inc && e.Crash <= x.end
	})
}

// joinWrites makes one record of writes that continue each other.
func joinWrites(effects []*sim.Record) (out []*sim.Record) {
	isWrite := func(r *sim.Record) bool { return r.Kind == sim.KindWrite && r.Text == "" }
	for _, r := range effects {
		n := len(out) - 1
		if n < 0 || !isWrite(r) || !isWrite(out[n]) || out[n].Type != r.Type || out[n].Due+sim.Time(out[n].K) != r.Due {
			out = append(out, r)
			continue
		}
		out[n] = new(*out[n])
		out[n].K += r.K
	}
	return out
}

// appendEffect joins a sync with the write before it, and leaves out a repetition.
func appendEffect(texts []string, text string) []string {
	file, syncs := strings.CutPrefix(text, "syncs ")
	if n := len(texts) - 1; n >= 0 && syncs && strings.HasPrefix(texts[n], "writes "+file+" (") {
		texts, text = texts[:n], "writes and syncs"+texts[n][len("writes"):]
	}
	return slices.Compact(append(texts, text))
}

func (x *index) effectText(r *sim.Record) string {
	text := values.Shorten(r.Text, longestText)
	switch r.Kind {
	case sim.KindInvoke:
		return "invokes " + text
	case sim.KindReturn:
		return "completes " + strings.Replace(text, " -> ", " = ", 1)
	case sim.KindLog:
		return "logs: " + text
	case sim.KindDraw:
		return fmt.Sprintf("draws %d for %q", int64(r.Due), x.trace.NameOf(&r.Core))
	case sim.KindSend: // a duplicate
		return ""
	}
	name := fmt.Sprintf("%q", x.trace.NameOf(&r.Core))
	if name == `"directory"` {
		name = "the directory"
	}
	text = phrase.Of(r, name).Action()
	if r.Kind == sim.KindWrite && r.Text == "" {
		text += fmt.Sprintf(" (%s at offset %d)", english.Plural(int(r.K), "byte"), int64(r.Due))
	}
	if Overtaken(x.trace, r) != nil {
		text += " before its sync has finished"
	}
	if r.Kind == sim.KindSync && x.slowSync(r) {
		text += " (slow: takes " + span(r.Due-r.At) + ")"
	}
	return text
}

// Overtaken returns the sync of a file that is still under way when a record renames that file; nil if there is none.
func Overtaken(t *sim.Trace, rename *sim.Record) *sim.Record {
	if rename.Kind != sim.KindWrite || !strings.HasPrefix(rename.Text, "renames ") {
		return nil
	}
	for seq := rename.Seq - 1; seq > 0; seq-- {
		r := t.At(seq)
		if r.Kind != sim.KindSync || r.Node != rename.Node || !strings.HasPrefix(rename.Text, fmt.Sprintf("renames %q ", t.NameOf(&r.Core))) {
			continue
		}
		if r.Inc == rename.Inc && r.Fate == sim.Delivered && r.Due > rename.At {
			return r
		}
		break
	}
	return nil
}

// sends are those of a step, in the order in which its code made them.
func (x *index) sends(step *sim.Record) (sends []*sim.Record) {
	for _, r := range x.effects[step.Seq] {
		if r.Kind == sim.KindUnsent || r.Kind == sim.KindSend && r.Copy == 0 {
			sends = append(sends, r)
		}
	}
	slices.SortStableFunc(sends, func(a, b *sim.Record) int { return int(a.Effect) - int(b.Effect) })
	return sends
}

// unseenFields are those of one of a step's messages, unless a later step shows them or they do not matter.
func (x *index) unseenFields(step *sim.Record, sends []*sim.Record, i int) string {
	fields := func(i int) string {
		if read := x.values.Steps[step.Seq].Sent; len(read) == len(sends) {
			return read[i]
		}
		return values.Shorten(sends[i].Text, longestText)
	}
	matters := x.number[step.Seq] == len(x.number) // no step follows
	for j, r := range sends {
		if r.Type != sends[i].Type || fields(j) != fields(i) {
			continue
		}
		if x.delivery(r) != nil {
			return ""
		}
		matters = matters || x.missed(r)
	}
	if !matters {
		return ""
	}
	return fields(i)
}

// haste notes a message that leaves while a sync of its step is under way.
func (x *index) haste(send *sim.Record) string {
	for _, r := range x.effects[send.Cause] {
		if r.Kind == sim.KindSync && r.Fate == sim.Delivered && send.Kind == sim.KindSend && r.Seq < send.Seq && send.Cause2 == 0 && send.At < r.Due {
			return "without waiting for the sync"
		}
	}
	return ""
}

// receiver names that of a message, with notes.
func (x *index) receiver(send *sim.Record) string {
	notes := slices.DeleteFunc([]string{x.haste(send), x.loss(send)}, func(note string) bool { return note == "" })
	if len(notes) == 0 {
		return peer(send)
	}
	return peer(send) + " (" + strings.Join(notes, "; ") + ")"
}

// loss says why a message does not arrive, if that matters.
func (x *index) loss(send *sim.Record) string {
	why := phrase.Of(send, "").Loss()
	switch miss := x.outcome[send.Seq]; {
	case send.Kind == sim.KindUnsent && send.Due == 0:
		why = "never sent: the node stops before its sync ends"
	case send.Kind == sim.KindUnsent:
	case send.Fate == sim.Cut:
		why = "cut off"
	case !x.missed(send) && (send.Fate == sim.Lost || why == "" && miss == nil):
		why = ""
	case miss != nil:
		why = phrase.Of(miss, "").Loss()
	case why == "" && x.isPaused(send.Peer, x.end) && send.Due <= x.trace.At(x.end).At:
		why = "paused"
	case why == "" && x.delayed(send):
		why = "late: still on its way"
	case why == "" && x.trace.At(x.end).At-send.At > sim.Time(x.values.Latency):
		why = "still on its way"
	}
	return why
}
