package export

import (
	"cmp"
	"fmt"
	"io"
	"slices"

	workloads "distsim/internal/jepsen"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
)

// moment is a line of a Jepsen history: a client asks or hears, or a fault begins or ends.
type moment struct {
	seq  uint64 // of the record
	at   sim.Time
	kind string // invoke, ok, fail or info; fault or heal
	op   *history.Op
	text string // of a fault
}

// jepsen writes the history as Jepsen does, a map a line. Faults are what its nemesis does.
func jepsen(w io.Writer, r *Run) error {
	return writeJepsen(w, r.Result, dialectOf(r.Result.Operations), nil)
}

// writeJepsen adds the entries of extra to each line of a client.
func writeJepsen(w io.Writer, x *run.Result, speak dialect, extra table) error {
	for i, m := range momentsOf(x) {
		line := table{{keyword("process"), keyword("nemesis")}, {keyword("type"), keyword("info")}, {keyword("f"), keyword(m.kind)}, {keyword("value"), m.text}}
		if m.op != nil {
			f, value := speak(m.op, m.kind == "ok")
			line = table{{keyword("process"), thread(m.op, len(x.Clients))}, {keyword("type"), keyword(m.kind)}, {keyword("f"), f}, {keyword("value"), value}}
			line = append(append(line, extra...), m.why()...)
			line = append(line, m.marks()...)
			if m.kind == "invoke" && m.op.Process>>20 > 0 {
				line = append(line, entry{keyword("continues"), int64(m.op.ID.Client)})
			}
		}
		line = append(line, entry{keyword("time"), int64(m.at)}, entry{keyword("index"), int64(i)})
		if _, err := fmt.Fprintln(w, spell(line)); err != nil {
			return err
		}
	}
	return nil
}

// marks are the fields that only some workloads have.
func (m *moment) marks() (fields table) {
	if !workloads.Spells([]history.Op{*m.op}) {
		return nil
	}
	line := workloads.Spell(m.op, m.kind == "ok")
	if line.Key != nil {
		fields = append(fields, entry{keyword("key"), fromWorkload(line.Key)})
	}
	if line.Final {
		fields = append(fields, entry{keyword("final?"), true})
	}
	if line.Rewind {
		fields = append(fields, entry{keyword("seek-to-beginning?"), true})
	}
	return fields
}

// why says why an operation did not do what was asked.
func (m *moment) why() table {
	saw, refused := refusedBy(m.op)
	switch {
	case m.kind == "fail" && refused:
		return table{{keyword("saw"), saw}}
	case (m.kind == "fail" || m.kind == "info") && m.op.Note != "":
		return table{{keyword("error"), m.op.Note}}
	}
	return nil
}

// momentsOf puts what clients and faults did in order. An operation that the run ended has no
// last line.
func momentsOf(x *run.Result) []moment {
	var all []moment
	gaveUp := map[history.ID]uint64{}
	records := x.Trace.Records()
	for i := range records {
		switch r := &records[i]; r.Kind {
		case sim.KindReturn:
			gaveUp[history.ID{Client: r.Node.Ordinal(), N: int(r.K)}] = r.Seq
		case sim.KindFault:
			all = append(all, moment{seq: r.Seq, at: r.At, kind: "fault", text: r.Text})
		case sim.KindHeal:
			all = append(all, moment{seq: r.Seq, at: r.At, kind: "heal", text: r.Text})
		}
	}
	for i := range x.Operations {
		o := &x.Operations[i]
		all = append(all, moment{seq: o.Invoked, at: sim.Time(o.InvokedAt), kind: "invoke", op: o})
		end := moment{seq: o.Returned, at: sim.Time(o.ReturnedAt), kind: "ok", op: o}
		switch _, refused := refusedBy(o); {
		case o.Outcome == history.Unknown:
			end.kind, end.seq = "info", gaveUp[o.ID]
		case o.Outcome == history.Failed || refused:
			end.kind = "fail"
		}
		if end.seq != 0 {
			all = append(all, end)
		}
	}
	slices.SortStableFunc(all, func(a, b moment) int { return cmp.Compare(a.seq, b.seq) })
	return all
}

// thread is the number of who acts, as Jepsen counts: after an unknown outcome the client goes on
// with a number that is larger by that of the clients.
func thread(o *history.Op, clients int) edn {
	return int64(o.ID.Client) + int64(o.Process>>20)*int64(clients)
}
