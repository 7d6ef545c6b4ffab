package export

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"distsim/checker/spec"
	workloads "distsim/internal/jepsen"
	"distsim/internal/report/historypage"
	"distsim/nodes/snowflake"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// dialect is how a history of Jepsen spells an operation, or its answer.
type dialect func(o *history.Op, answered bool) (f keyword, value edn)

// dialectOf finds the words that 'simctl check' has a model for, if all operations have them. Others
// are spelled :call/acquire, with what they say as a text, so that nothing takes them for a register.
func dialectOf(h []history.Op) dialect {
	all := func(fits func(o *history.Op) bool) bool {
		return !slices.ContainsFunc(h, func(o history.Op) bool { return !fits(&o) })
	}
	switch {
	case all(historypage.IsOf[ops.Op, ops.Result]):
		return ofMap
	case all(historypage.IsOf[ops.Transaction, ops.Settlement]):
		return ofBank(accounts(h))
	case all(func(o *history.Op) bool { a, ok := o.Input.(snowflake.Ask); return ok && a.N == 1 }):
		return ofIDs
	case all(func(o *history.Op) bool { _, ok := registerOf(o); return ok }):
		return ofRegister
	case all(historypage.IsOf[spec.MutexOp, spec.Done]):
		return ofMutex
	case workloads.Spells(h):
		return ofWorkload
	}
	return inWords
}

// ofMap has Jepsen's independent keys: [key value].
func ofMap(o *history.Op, answered bool) (keyword, edn) {
	op := o.Input.(ops.Op)
	switch op.Kind {
	case ops.Get:
		var value edn
		if out, ok := o.Output.(ops.Result); ok && answered && out.Found {
			value = out.Value
		}
		return "read", vector{op.Key, value}
	case ops.Put:
		return "write", vector{op.Key, op.Value}
	case ops.CAS:
		return "cas", vector{op.Key, vector{op.Expect, op.Value}}
	case ops.Delete:
		return "delete", vector{op.Key, nil}
	}
	return keyword(op.Kind.String()), vector{op.Key, op.Value}
}

// refusedBy is what a compare-and-set found that was refused, or a bank that was short of money.
func refusedBy(o *history.Op) (saw edn, refused bool) {
	if o == nil || o.Outcome != history.OK {
		return nil, false
	}
	switch out := o.Output.(type) {
	case ops.Settlement:
		return out.Short, out.Short != ""
	case ops.Result:
		in, ok := o.Input.(ops.Op)
		if ok && out.Found {
			saw = out.Value
		}
		return saw, ok && in.Kind == ops.CAS && !out.OK
	}
	r, ok := registerOf(o)
	return r.heard, ok && r.access == spec.Swap && !r.did
}

// ofBank reads all accounts, and transfers between some.
func ofBank(all int) dialect {
	return func(o *history.Op, answered bool) (keyword, edn) {
		t, f := o.Input.(ops.Transaction), keyword("transfer")
		whole := t.ReadOnly() && len(t.Legs) == all
		if whole {
			f = "read"
		}
		out, _ := o.Output.(ops.Settlement)
		var legs table
		for i, leg := range t.Legs {
			value := edn(leg.Amount)
			if whole {
				value = nil
			}
			if whole && answered && i < len(out.Balances) {
				value = out.Balances[i]
			}
			legs = append(legs, entry{leg.Account, value})
		}
		return f, legs
	}
}

// accounts counts those that a history names.
func accounts(h []history.Op) int {
	named := map[string]bool{}
	for i := range h {
		for _, leg := range h[i].Input.(ops.Transaction).Legs {
			named[leg.Account] = true
		}
	}
	return len(named)
}

func ofIDs(o *history.Op, answered bool) (keyword, edn) {
	if !answered {
		return "generate", nil
	}
	return "generate", fmt.Sprint(o.Output)
}

// ofWorkload has transactions, sets, counters and logs.
func ofWorkload(o *history.Op, answered bool) (keyword, edn) {
	line := workloads.Spell(o, answered)
	return word(line.F), fromWorkload(line.Value)
}

func fromWorkload(v any) edn {
	switch v := v.(type) {
	case workloads.Keyword:
		return keyword(v)
	case []any:
		items := make(vector, len(v))
		for i := range v {
			items[i] = fromWorkload(v[i])
		}
		return items
	case map[string]any:
		var entries table
		for _, key := range slices.Sorted(maps.Keys(v)) {
			entries = append(entries, entry{key, fromWorkload(v[key])})
		}
		return entries
	}
	return v
}

func inWords(o *history.Op, answered bool) (keyword, edn) {
	verb, rest, _ := strings.Cut(o.Call(), "(")
	f := "call/" + cmp.Or(word(verb), "operation")
	if answered {
		return f, fmt.Sprint(o.Output)
	}
	return f, strings.TrimSuffix(rest, ")")
}
