package earned

import (
	"cmp"
	"strings"
	"time"

	"github.com/anishathalye/porcupine"

	"distsim/checker"
	"distsim/checker/kafka"
	"distsim/checker/levels"
	"distsim/checker/recorded"
	"distsim/checker/replicated"
	"distsim/checker/service"
	"distsim/checker/spec"
	"distsim/checker/txn"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// A row is a checker with its object.
type row struct {
	object
	judge simtest.Judge
}

// checkers has a row for each checker, by its Go name. A colon and a variant may follow that.
func checkers() map[string]row {
	ids, work, commits := typed(idLines("next-id")), typed(workLines), typed(commitLines)
	locks, fenced := typed(lockLines(object{})), typed(lockLines(object{fenced: true}))
	all := map[string]row{
		"spec.Register":      {register, simtest.Linearizable(spec.Register(0))},
		"spec.KV":            {keyValue, simtest.Linearizable(spec.KV())},
		"spec.MultiRegister": {transactions(ops.StepWrite), simtest.Linearizable(spec.MultiRegister(""))},
		"spec.Bank":          {bank, simtest.Linearizable(spec.Bank([]string{"a", "b"}, opening))},
		"spec.Events":        {events, simtest.Linearizable(spec.Events())},
		"spec.Mutex":         {mutex, simtest.Linearizable(spec.Mutex())},
		"spec.Lock": {lock, func(h []history.Op) ([]checker.Result, error) {
			return checker.Linearizable(spec.LockOps(h, nil), spec.Lock(), checker.DefaultBudget)
		}},
		"checker.Porcupine": {register, simtest.Porcupine(porcupineRegister)},

		"service.ExactlyOnce":                {work, service.ExactlyOnce},
		"service.AtLeastOnce":                {work, service.AtLeastOnce},
		"service.AtMostOnce":                 {work, service.AtMostOnce},
		"service.AtomicCommit":               {commits, service.AtomicCommit},
		"service.Saga":                       {commits, service.Saga},
		"service.Fencing":                    {fenced, service.Fencing},
		"service.Leases":                     {fenced.withAudit(), service.Leases},
		"service.ExclusiveFor":               {locks, service.ExclusiveFor(time.Second)},
		"service.OneHolder":                  {locks, service.OneHolder(0)},
		"service.UniqueIDs":                  {ids, service.UniqueIDs},
		"service.IncreasingIDs":              {ids, service.IncreasingIDs},
		"service.IncreasingIDsFunc":          {numbers, service.IncreasingIDsFunc(cmp.Compare[int])},
		"service.IncreasingIDsPerClient":     {ids, service.IncreasingIDsPerClient},
		"service.IncreasingIDsPerClientFunc": {numbers, service.IncreasingIDsPerClientFunc(cmp.Compare[int])},
		"service.TimeBasedIDs":               {ids, service.TimeBasedIDs(service.Snowflake())},
		"service.TimeBasedIDsFunc":           {numbers, service.TimeBasedIDsFunc(func(id int) (int, int64) { return 0, int64(id) })},

		"replicated.Counter":    {counter, replicated.Counter},
		"replicated.Set":        {set, replicated.Set},
		"replicated.SetFull":    {set, replicated.SetFull},
		"replicated.AddWins":    {setWithRemovals, replicated.AddWins},
		"replicated.RemoveWins": {setWithRemovals, replicated.RemoveWins},

		"kafka.Check":     {log, kafka.Check},
		"kafka.AllPolled": {log, kafka.AllPolled},

		"txn.Judge:registers": {transactions(ops.StepWrite), txn.Judge(txn.StrictSerializable)},
		"levels.JudgeRegular": {keyValue, func(h []history.Op) ([]checker.Result, error) {
			r, err := levels.JudgeRegular(h)
			return []checker.Result{r}, err
		}},
		"levels.Final": {versions, func(h []history.Op) ([]checker.Result, error) {
			return levels.Final(h, func(o *history.Op) bool { return o.Audit })
		}},
	}
	for _, l := range txn.Levels() {
		all["txn.Judge:"+l.String()] = row{transactions(ops.StepAppend), txn.Judge(l)}
	}
	for _, l := range levels.All() {
		all["levels.Judge:"+l.String()] = row{keyValue, func(h []history.Op) ([]checker.Result, error) {
			return levels.Judge(h, levels.Options{Levels: []levels.Level{l}})
		}}
	}
	for _, m := range recorded.Models() { // the other names stand for the checkers of package service
		judge, err := recorded.Checker(m.Name)
		if o, ok := models()[m.Name]; ok && err == nil {
			all["recorded.Checker:"+m.Name] = row{typed(o), judge}
		}
	}
	return all
}

// notCheckers are the functions that return results, and need no row.
var notCheckers = map[string]string{
	"checker.Linearizable": "each specification goes through it",
	"checker.Merge":        "it combines the results of other checkers",
}

var numbers = object{
	noReads: true, revealed: true,
	input:  func(request) any { return ops.NextID{Count: 1} },
	output: func(c *cell, _ request) any { return len(c.values) },
}

var porcupineRegister = porcupine.Model{
	Init: func() any { return 0 },
	Step: func(state, input, output any) (bool, any) {
		if op := input.(spec.RegisterOp[int]); op.Access == spec.Write {
			return true, op.Value
		}
		return output == nil || output == spec.RegisterResult[int]{Value: state.(int)}, state
	},
}

// models has an object for each value of simctl check --model.
func models() map[string]object {
	keyed, audited := object{keyed: true}, object{audited: true}
	ids, locks, fenced := idLines("next-id"), lockLines(object{}), lockLines(object{fenced: true})
	all := map[string]object{
		"register":       simple(object{}, "write", "read", latest),
		"kv":             simple(keyed, "put", "get", latest),
		"mutex":          locks,
		"bank":           bankLines,
		"ids":            idLines("generate"),
		"list-append":    txnLines("append", "r", everything),
		"rw-register":    txnLines("w", "r", latest),
		"multi-register": txnLines("write", "read", latest),
		"set":            simple(keyed.withAudit(), "add", "read", everything),
		"set-full":       simple(keyed.withAudit(), "add", "read", everything),
		"counter":        counterLines,
		"kafka":          kafkaLines,
		"queue":          simple(audited, "enqueue", "drain", everything),
		"dirty-rows":     simple(object{}, "write", "read", func(c *cell) any { return []int{c.last(), c.last()} }),
		"dirty-read":     simple(audited, "write", "strong-read", everything),
		"monotonic":      monotonicLines,

		"exactly-once": workLines, "at-least-once": workLines, "at-most-once": workLines,
		"atomic-commit": commitLines, "saga": commitLines,
		"fencing": fenced, "leases": fenced.withAudit(), "exclusive-for:1s": locks, "one-holder:0s": locks,
		"unique-ids": ids, "increasing-ids": ids, "increasing-ids-per-client": ids, "time-based-ids:41-10-12": ids,
	}
	for _, l := range levels.All() {
		all["kv:"+l.String()] = all["kv"]
	}
	for _, l := range txn.Levels() {
		all["list-append:"+l.String()] = all["list-append"]
		all["rw-register:"+l.String()] = all["rw-register"]
	}
	return all
}

// base is a name without its variant.
func base(name string) string {
	name, _, _ = strings.Cut(name, ":")
	return name
}
