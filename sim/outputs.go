package sim

import (
	"cmp"
	"fmt"
	"hash/crc32"

	"distsim/internal/guests"
)

// output is something that a guest did between two records, which the records do not show in full.
type output struct {
	after uint64 // the number of records so far
	node  NodeID
	verb  string // "": the guest added sum to the trace hash
	data  string // "" beyond maxOutputs: sum is of the bytes
	sum   uint64
}

func (k hostedKernel) Account() *guests.Account { return cmp.Or(k.e.w.account(), &guests.Account{}) }

// account is that of the run, or nil.
func (w *World) account() *guests.Account {
	for _, inv := range w.cfg.Invariants {
		if a, ok := inv.(guests.Accountant); ok {
			return a.Account()
		}
	}
	return nil
}

// maxOutputs is how many bytes of output a trace keeps. Of the rest it keeps checksums.
const maxOutputs = 32 << 20

func (k hostedKernel) Output(verb string, data []byte) {
	t := &k.e.w.trace
	if !t.keep || len(data) == 0 {
		return
	}
	if t.kept.outputBytes < maxOutputs {
		t.kept.outputBytes += len(data) + logCost
		k.keep(output{verb: verb, data: string(data)})
		return
	}
	sum := uint64(crc32.ChecksumIEEE(data))
	if last := &t.kept.outputs[len(t.kept.outputs)-1]; last.after == t.Len && last.verb == verb && last.data == "" {
		last.sum = fold(last.sum, sum)
		return
	}
	k.keep(output{verb: verb, sum: sum})
}

func (k hostedKernel) keep(o output) {
	if t := &k.e.w.trace; t.keep && !k.e.dead {
		o.after, o.node = t.Len, k.e.m.id
		t.kept.outputs = append(t.kept.outputs, o)
	}
}

// firstOutput finds the first output of a guest that differs. It reports false if none does, or if a record
// differs before it.
func firstOutput(a, b *Trace) (Divergence, bool) {
	as, bs := a.kept.outputs, b.kept.outputs
	for i := range min(len(as), len(bs)) {
		x, y := as[i], bs[i]
		if x == y {
			continue
		}
		seq := min(x.after, y.after)
		if d, found := firstCore(a, b); found && d.Seq <= seq || x.node != y.node {
			break
		}
		return Divergence{Seq: seq, A: a.At(seq), B: b.At(seq),
			Message: fmt.Sprintf("at %v, after record %d, %v %s", a.At(seq).At, seq, x.node, x.against(y))}, true
	}
	return Divergence{}, false
}

// against describes how two outputs of one node differ.
func (o output) against(other output) string {
	switch {
	case o.verb == "" && other.verb == "":
		return "runs its goroutines differently"
	case o.verb == "":
		return other.against(o)
	case o.data == "" || other.verb != "" && other.data == "":
		return o.verb + " different bytes"
	case o.verb != other.verb:
		return fmt.Sprintf("%s %s in only one of the runs", o.verb, excerpt(o.data, 0))
	case o.data == other.data:
		return fmt.Sprintf("%s %s at different points of its step", o.verb, excerpt(o.data, 0))
	}
	at := 0
	for at < min(len(o.data), len(other.data)) && o.data[at] == other.data[at] {
		at++
	}
	return fmt.Sprintf("%s different bytes: %s | %s", o.verb, excerpt(o.data, at), excerpt(other.data, at))
}

// excerpt quotes the bytes around an offset.
func excerpt(data string, at int) string {
	const around = 32
	from, to := max(at-around, 0), min(at+around, len(data))
	text := fmt.Sprintf("%q", data[from:to])
	if from > 0 {
		text = "…" + text
	}
	if to < len(data) {
		text += "…"
	}
	return text
}
