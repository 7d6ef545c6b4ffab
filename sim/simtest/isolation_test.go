package simtest_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/checker"
	"distsim/checker/txn"
	"distsim/faults"
	"distsim/internal/report/analysis"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// unlockedStore is a store without concurrency control. A client reads a snapshot, and sends its appends later.
type unlockedStore map[string][]string

type readAll struct{ Keys []string }

func (l unlockedStore) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case readAll:
		var all ops.TxnResult
		for _, key := range m.Keys {
			all.Reads = append(all.Reads, ops.TxnRead{Key: key, List: slices.Clone(l[key])})
		}
		env.Reply(env.ReplyTo(), all)
	case ops.Txn:
		for _, s := range m.Steps {
			if s.Kind == ops.StepAppend {
				l[s.Key] = append(l[s.Key], s.Value)
			}
		}
		env.Reply(env.ReplyTo(), true)
	}
}

// readThenAppend runs a transaction on an unlockedStore.
func readThenAppend(p *sim.Proc, t ops.Txn, op *sim.Operation) {
	var ask readAll
	for _, s := range t.Steps {
		if s.Kind == ops.StepRead {
			ask.Keys = append(ask.Keys, s.Key)
		}
	}
	seen, _ := sim.Call[ops.TxnResult](p, n1, ask, time.Second)
	sim.Call[bool](p, n1, t, time.Second)
	op.OK(seen)
}

// readAndAppend is a transaction on the keys a, b, c and so on, by their numbers.
func readAndAppend(from, to int, value string) ops.Txn {
	return ops.Txn{Steps: []ops.Step{{Kind: ops.StepRead, Key: string(rune('a' + from))}, {Kind: ops.StepAppend, Key: string(rune('a' + to)), Value: value}}}
}

// doctors are n clients that each read the key of the next, and append to their own.
func doctors(n int) func(*sim.World) {
	return func(w *sim.World) {
		w.AddServer(func() sim.Node { return unlockedStore{} })
		for i := range n {
			t := readAndAppend((i+1)%n, i, "off")
			w.AddClient(sim.Go(func(p *sim.Proc) { readThenAppend(p, t, p.Invoke(p.NextOp(), t)) }))
		}
	}
}

var serializable = simtest.Config{Judge: txn.Judge(txn.Serializable), Net: sim.NetConfig{Latency: sim.Uniform(4*time.Millisecond, 6*time.Millisecond)}}

func TestReportHasEachEdgeOfACycle(t *testing.T) {
	o := simtest.Try(serializable, 1, doctors(2))
	for _, want := range []string{
		"Write skew (G2-item): ", "c1#1 commits: r b = nil, append a off", "c2#1 commits: r a = nil, append b off",
		"\n  c1#1 → c2#1  rw  c1#1 read b and missed the off that c2#1 appended\n", "\n  c2#1 → c1#1  rw  c2#1 read a and missed the off that c1#1 appended\n",
		"snapshot isolation allows it",
	} {
		if !strings.Contains(o.Report(), want) {
			t.Errorf("the report lacks %q:\n%s", want, o.Report())
		}
	}
}

func TestSummaryHasAllTransactionsOfAShortCycle(t *testing.T) {
	cfg := serializable
	cfg.Records = true
	o := simtest.Try(cfg, 1, doctors(6))
	s := o.Result.Stories()[0]
	if s.Headline != "G2-item: no order explains 6 transactions" || len(s.Cycle) != 6 || len(s.Steps) != 6 {
		t.Fatalf("got %q with %d edges and %d steps, want six transactions", s.Headline, len(s.Cycle), len(s.Steps))
	}
	for i, step := range s.Steps {
		if !strings.Contains(step.Text, " commits: ") || step.Impossible != (i == 5) || i > 0 && step.Record < s.Steps[i-1].Record {
			t.Errorf("step %d is %+v, want the transactions in the order of their completion", i+1, step)
		}
	}
	if f := o.Findings[0]; f.Seq != s.Steps[5].Record {
		t.Errorf("the violation is dated at record %d, want %d, which closes the cycle", f.Seq, s.Steps[5].Record)
	}
}

func randomTransactions(w *sim.World) {
	w.AddServer(func() sim.Node { return unlockedStore{} })
	for range 4 {
		w.AddClient(sim.Go(func(p *sim.Proc) {
			for range 20 {
				id := p.NextOp()
				own := p.Intn("key", 3)
				t := readAndAppend((own+1+p.Intn("key", 2))%3, own, id.String())
				readThenAppend(p, t, p.Invoke(id, t))
			}
		}))
	}
}

func TestShrunkCycleIsExplained(t *testing.T) {
	subject := reduce.Subject{Run: func(plan faults.Plan, opt run.Options) (*run.Result, error) {
		if plan.Workload != nil {
			return nil, errors.New("the clients generate their own operations")
		}
		system := run.System{Chaos: time.Second, Quiet: time.Second, World: sim.Config{Net: serializable.Net}, Build: func(s *run.Setup) {
			randomTransactions(s.World)
			s.Judge = func() ([]checker.Result, error) { return serializable.Judge(s.World.History()) }
		}}
		return system.Run(plan, opt)
	}}
	failed, err := subject.Run(faults.Plan{Version: faults.Version, Seed: 1}, run.Options{})
	if err != nil {
		t.Fatal(err)
	}
	f, err := analysis.Run(subject, failed, analysis.Options{Property: "serializable", Explain: true, Shrink: analysis.FewFaults})
	if err != nil {
		t.Fatal(err)
	}
	var text strings.Builder
	if err := f.Why.WriteText(&text, 0); err != nil {
		t.Fatal(err)
	}
	if f.Why.Property != "serializable" || len(f.Why.Cycle) < 2 || f.Why.Size.Operations > 8 || f.Why.Size.Operations < 2 {
		t.Fatalf("80 operations shrank to %d, want at most 8 with a cycle:\n%s", f.Why.Size.Operations, &text)
	}
	for _, e := range f.Why.Cycle {
		if !strings.Contains(text.String(), e.Text+"\n") || !strings.Contains(text.String(), e.From+" commits: ") {
			t.Errorf("the explanation lacks %s or its edge:\n%s", e.From, &text)
		}
	}
}
