package earned

import (
	"slices"
	"strconv"

	"distsim/checker/replicated"
	"distsim/checker/spec"
	"distsim/sim/history/ops"
)

// These objects have the Go types that their checkers read.

// either chooses by the kind of a request.
func either[T any](r request, write, read T) T {
	if r.Write {
		return write
	}
	return read
}

// text is a value as a string; "" for none.
func text(value int) string {
	if value == 0 {
		return ""
	}
	return strconv.Itoa(value)
}

func texts(values []int) []string {
	all := []string{}
	for _, v := range values {
		all = append(all, text(v))
	}
	return all
}

var register = object{
	input: func(r request) any {
		return either(r, spec.RegisterOp[int]{Access: spec.Write, Value: r.value()}, spec.RegisterOp[int]{Access: spec.Read})
	},
	output: func(c *cell, r request) any {
		return either(r, spec.RegisterResult[int]{OK: true}, spec.RegisterResult[int]{Value: c.last()})
	},
}

var keyValue = object{
	keyed: true,
	input: func(r request) any {
		return either(r, ops.Op{Kind: ops.Put, Key: r.Key, Value: text(r.value())}, ops.Op{Kind: ops.Get, Key: r.Key})
	},
	output: func(c *cell, r request) any {
		return either(r, ops.Result{OK: true}, ops.Result{Value: text(c.last()), Found: c.last() != 0})
	},
}

// versions keeps the last write of each client, which may be a delete. Only the audit reads the keys that are written,
// so no client knows of a version of another.
var versions = object{
	keyed: true, audited: true, comparesReads: true,
	input: func(r request) any {
		op := keyValue.input(r).(ops.Op)
		if r.Write && r.value()%3 == 0 {
			op.Kind, op.Value = ops.Delete, ""
		} else if !r.Write && !r.Audit {
			op.Key += "-unused"
		}
		return op
	},
	output: func(c *cell, r request) any {
		var read ops.Versions
		for i, v := range c.values {
			replaced := slices.ContainsFunc(c.values[i+1:], func(later int) bool { return later/100 == v/100 })
			if r.Audit && !replaced && v%3 != 0 {
				read.Values = append(read.Values, text(v))
			}
		}
		return either[any](r, ops.Result{OK: true}, read)
	},
}

func (o object) withAudit() object {
	o.audited = true
	return o
}

// transactions have one step each.
func transactions(write ops.StepKind) object {
	return object{
		keyed: true,
		input: func(r request) any {
			return ops.Txn{Steps: []ops.Step{either(r, ops.Step{Kind: write, Key: r.Key, Value: text(r.value())}, ops.Step{Kind: ops.StepRead, Key: r.Key})}}
		},
		output: func(c *cell, r request) any {
			read := ops.TxnRead{Key: r.Key, Value: text(c.last())}
			if write == ops.StepAppend {
				read = ops.TxnRead{Key: r.Key, List: texts(c.values)}
			}
			return either(r, ops.TxnResult{}, ops.TxnResult{Reads: []ops.TxnRead{read}})
		},
	}
}

const opening = 100 // the balance of each account

var bank = object{
	revealed: true,
	input: func(r request) any {
		amount := either[int64](r, 1, 0)
		return ops.Transaction{Legs: []ops.Leg{{Account: "a", Amount: -amount}, {Account: "b", Amount: amount}}}
	},
	output: func(c *cell, _ request) any {
		moved := int64(len(c.values))
		return ops.Settlement{Balances: []int64{opening - moved, opening + moved}}
	},
}

var events = object{
	revealed: true,
	input: func(r request) any {
		write := ops.EventOp{Kind: ops.AppendEvents, Stream: r.Key, Expect: ops.AnyVersion, Data: []string{text(r.value())}}
		return either(r, write, ops.EventOp{Kind: ops.ReadStream, Stream: r.Key})
	},
	output: func(c *cell, r request) any {
		n := int64(len(c.values))
		read := ops.EventAnswer{Version: n}
		for i, v := range c.values {
			read.Events = append(read.Events, ops.Event{Position: int64(i + 1), Stream: r.Key, Version: int64(i + 1), Data: text(v)})
		}
		return either(r, ops.EventAnswer{Version: n, Position: n}, read)
	},
}

var mutex = object{
	isLock: true,
	input:  func(r request) any { return either(r, spec.Acquire, spec.Release) },
	output: func(_ *cell, r request) any {
		if r.Write && r.Token == 0 {
			return nil
		}
		return spec.Done{}
	},
}

var lock = object{
	isLock: true, keyed: true, revealed: true,
	input: func(r request) any {
		return either(r, ops.Lock{Kind: ops.Try, Name: r.Key}, ops.Lock{Kind: ops.Release, Name: r.Key, Token: uint64(r.Token)})
	},
	output: func(_ *cell, r request) any {
		if r.Write && r.Token == 0 {
			return ops.LockResult{Answer: ops.Busy}
		}
		return either(r, ops.LockResult{Answer: ops.Granted, Token: uint64(r.Token)}, ops.LockResult{Answer: ops.Released})
	},
}

var counter = object{
	keyed: true,
	input: func(r request) any {
		return either(r, ops.CRDT{Kind: ops.Add, Key: r.Key, Amount: 1}, ops.CRDT{Kind: ops.Total, Key: r.Key})
	},
	output: func(c *cell, r request) any {
		return either[any](r, ops.Result{OK: true}, ops.CRDTValue{Kind: ops.Total, Total: int64(len(c.values))})
	},
}

var set = object{
	keyed: true, audited: true,
	input: func(r request) any {
		return either(r, ops.CRDT{Kind: ops.Insert, Key: r.Key, Item: text(r.value())}, ops.CRDT{Kind: ops.Members, Key: r.Key})
	},
	output: func(c *cell, r request) any {
		return either[any](r, ops.Result{OK: true}, ops.CRDTValue{Kind: ops.Members, Items: texts(c.values)})
	},
}

// setWithRemovals has two replicas in one server. Every second operation that writes removes the item of the operation before it.
var setWithRemovals = object{
	keyed: true, audited: true,
	input: func(r request) any {
		op := set.input(r).(ops.CRDT)
		if r.Write && r.value()%2 == 0 {
			op.Kind, op.Item = ops.Remove, text(r.value()-1)
		}
		replica := r.ID.Client
		if r.Audit {
			replica = r.ID.N
		}
		return replicated.At{Replica: "r" + strconv.Itoa(replica%2), Op: op}
	},
	output: func(c *cell, r request) any {
		gone := func(v int) bool { return v%2 == 0 || slices.Contains(c.values, v+1) }
		return set.output(&cell{values: slices.DeleteFunc(slices.Clone(c.values), gone)}, r)
	},
}

// listsOffsets picks some reads of a log.
func listsOffsets(r request) bool { return !r.Write && !r.Audit && r.ID.N%4 == 0 }

var log = object{
	keyed: true, audited: true, revealed: true,
	input: func(r request) any {
		if listsOffsets(r) {
			return ops.Kafka{Kind: ops.ListOffsets, Keys: []string{r.Key}}
		}
		return either(r, ops.Kafka{Kind: ops.Send, Key: r.Key, Message: text(r.value())}, ops.Kafka{Kind: ops.Poll, Offsets: []ops.KeyOffset{{Key: r.Key}}})
	},
	output: func(c *cell, r request) any {
		if listsOffsets(r) {
			return ops.KafkaResult{Kind: ops.ListOffsets}
		}
		poll := ops.KafkaResult{Kind: ops.Poll}
		for i, v := range c.values {
			poll.Messages = append(poll.Messages, ops.KafkaMessage{Key: r.Key, Offset: int64(i), Message: text(v)})
		}
		return either(r, ops.KafkaResult{Kind: ops.Send, Offset: int64(len(c.values) - 1)}, poll)
	},
}
