package outline

import (
	"testing"

	"distsim/internal/describe/story"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
)

func TestRowsAboutOtherItems(t *testing.T) {
	for _, c := range []struct {
		item, other, row string
		leftOut          bool
	}{
		{"c3.2", "c4.2", `n2 receives from n1: Prepare c4.2`, true},
		{"c3.2", "c4.2", `n2 logs: c4.2 waits for c3.2`, false},
		{"c3.2", "c4.2", `n2 logs: n2 has version c1.0 of "n2"`, false},
		{"7", "200", `n1 replies 200 OK in term 3`, false},
		{"7", "200", `n1 receives Prepare{ID:"200"}`, true},
		{"alice", "bob", `n1 receives Prepare{ID:"bob"}`, true},
		{"b", "a", `n1 sends a request`, false},
		{"k1\xff", "k2\xff", "n1 receives k2\xff", true},
	} {
		calls := []history.Op{{Asked: `atomic("` + c.item + `")`}, {Asked: `atomic("` + c.other + `",n1)`}, {Asked: "decisions(n2)"}}
		b := &builder{packets: true, trace: &sim.Trace{}, finding: &run.Finding{}, result: &run.Result{Operations: calls}}
		b.finding.Subject = c.item
		if got := b.isAboutOtherItem(story.Step{Record: 1, Text: c.row}); got != c.leftOut {
			t.Errorf("with the items %q and %q, %q is left out: %t", c.item, c.other, c.row, got)
		}
	}
}

func TestHintsAboutOtherItems(t *testing.T) {
	calls := []history.Op{{Asked: `atomic("c1.3")`}, {Asked: `atomic("c1.20")`}}
	waits := []story.Wait{
		{Text: "n1 waits for the lock of c1.20"},
		{Text: "n1 logged its last line: c1.20 is committed", Hint: true},
		{Text: "n1 logged its last error: c1.3 has failed", Hint: true},
	}
	for anomaly, want := range map[string]int{"": 3, "missing compensation": 2} {
		b := &builder{packets: true, finding: &run.Finding{}, result: &run.Result{Operations: calls}}
		b.finding.Subject, b.finding.Evidence.Anomaly = "c1.3", anomaly
		if got := b.withoutOtherItems(waits); len(got) != want || got[len(got)-1].Text != waits[2].Text {
			t.Errorf("with the anomaly %q: got %v, want %d waits", anomaly, got, want)
		}
	}
}

func TestARequestIsToldOnce(t *testing.T) {
	const charge, late = "on charge from c1; the reply arrives: ok", "on charge from c1; the reply arrives at 0.900s: ok"
	deliver, log := sim.Core{Kind: sim.KindDeliver}, sim.Core{Kind: sim.KindLog}
	for _, c := range []struct {
		name           string
		first          sim.Core
		text, note     string // of the first step
		cause          uint64 // of the log line
		lineNote, want string
	}{
		{"the request has a row", deliver, "n1 receives from c1: charge", "", 2, charge, ""},
		{"that row tells something else", deliver, "n1 takes over as leader", "", 2, charge, charge},
		{"the line has a further remark", deliver, "n1 receives from c1: charge", "", 2, charge + "; not synced", charge + "; not synced"},
		{"a line of the same step", log, "n1 logs: begun", charge, 1, charge, ""},
		{"a line of a retry", log, "n1 logs: charged", charge, 2, charge, charge},
		{"a line of a request with the same times", log, "n1 logs: begun", late, 2, late, ""},
	} {
		records := []sim.Record{{Core: deliver}, {Core: c.first}, {Core: log}}
		for i := range records {
			records[i].Seq = uint64(i + 1)
		}
		records[1].Cause, records[2].Cause = 1, c.cause
		b := &builder{trace: sim.TraceOf(&sim.Trace{Len: 3}, records)}
		steps := b.withoutRepeats([]story.Step{{Record: 2, Text: c.text, Note: c.note}, {Record: 3, Text: "n1 logs: charged", Note: c.lineNote}})
		if len(steps) != 2 || steps[1].Note != c.want {
			t.Errorf("%s: got %+v, want the note %q", c.name, steps, c.want)
		}
	}
}

func TestAnAnswerToTheAuditIsToldOnce(t *testing.T) {
	read := func(returned uint64, listed string) history.Op {
		return history.Op{Asked: "decisions(stock)", Returned: returned, Outcome: history.OK, Output: listed}
	}
	reads := []history.Op{read(1, "c1.3:prepared"), read(2, "c1.3:committed"), read(3, "c1.3:committed")}
	steps := []story.Step{
		{Record: 1, Text: "audit decisions(stock) = c1.3:prepared"},
		{Record: 2, Text: "audit decisions(stock) = c1.3:committed"},
		{Record: 3, Text: `audit decisions(stock) lists "c1.3" as committed`},
	}
	records := make([]sim.Record, 3)
	for i := range records {
		records[i].Seq = uint64(i + 1)
	}
	b := &builder{
		trace:   sim.TraceOf(&sim.Trace{Len: 3}, records),
		result:  &run.Result{Operations: reads},
		finding: &run.Finding{Ops: reads[2:]},
		summary: &story.Story{Steps: steps[2:]},
	}
	if got := b.withoutRepeats(steps); len(got) != 2 || got[0].Record != 1 || got[1].Record != 3 {
		t.Errorf("got %+v, want the first and the last step", got)
	}
}
