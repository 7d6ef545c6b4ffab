package recorded

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// noModel says what kind of history cannot be checked, and what can.
func noModel(what string) error {
	return fmt.Errorf("there is no model for %s; the models are register, kv, mutex, bank, ids, "+
		"list-append, rw-register, multi-register, set, set-full, counter, kafka, queue, dirty-rows, dirty-read and monotonic", what)
}

// choose finds the model from all the operations of a file. hint names another reading of them.
func choose(calls *pile, opt *Options) (m *Model, hint string, err error) {
	models := Models()
	if c := calls.findName(func(f string) bool { return !slices.ContainsFunc(models, func(m *Model) bool { return m.has(f) }) }); c != nil {
		if len(guaranteesOf(c.f)) > 0 {
			return nil, "", c.errorf("%v", needsGuarantee(c.f))
		}
		return nil, "", c.errorf("%v", noModel("the operation "+brief(c.f)))
	}
	switch {
	case calls.has(isKafka):
		return Kafka, "", nil
	case calls.hasName(queue.fs...):
		return queue, "", nil
	case calls.hasName("strong-read", "refresh"):
		return dirtyRead, "", nil
	case calls.hasName("inc") && calls.has(func(c *call) bool { return c.outcome == history.OK && c.response.kind() == kindMap }):
		return monotonic, "", nil
	case calls.has(isTxn):
		return chooseTxns(calls, opt), "", nil
	case calls.has(func(c *call) bool { return !c.reads() && (Set.has(c.f) || Counter.has(c.f)) }):
		return chooseAdds(calls), "", nil
	}
	if c := calls.find(func(c *call) bool { return Kafka.has(c.f) }); c != nil {
		return nil, "", c.errorf("%v", noModel("the operation "+c.f+" without Jepsen's [[:send key message]] or [[:poll]]"))
	}
	return chooseObject(calls, opt)
}

// chooseObject decides among the models whose operations are single steps.
func chooseObject(calls *pile, opt *Options) (m *Model, hint string, err error) {
	for _, m := range []*Model{mutex, Bank, IDs} {
		if calls.has(func(c *call) bool { return m.has(c.f) && !KV.has(c.f) }) {
			return m, "", nil
		}
	}
	if c := calls.find(func(c *call) bool { return c.f == "append" && c.key == absent && lacksKey(c) }); c != nil {
		return nil, "", c.errorf("%v", noModel("appends without a key (a log or a list)"))
	}
	m = Register
	if calls.has(namesKey) || !calls.has(lacksKey) {
		m = KV
	}
	if !calls.has(func(c *call) bool { return !c.reads() }) {
		m = chooseByReads(m, calls, opt)
	} else if m == Register && !opt.hasInitial() && hasRows(calls) {
		m = dirtyRows
	} else if m == Register && !calls.has(func(c *call) bool { return !c.reads() && lacksKey(c) }) {
		hint = "the values were taken as pairs in one register; if they are [key value], use --model kv"
	}
	return m, hint, err
}

// namesKey reports an operation that only a map has.
func namesKey(c *call) bool {
	_, value, isPair := c.request.pair()
	return c.key != absent || !Register.has(c.f) || c.reads() && isPair && value == null
}

// lacksKey reports that the value cannot be Jepsen's [key value].
func lacksKey(c *call) bool {
	_, value, isPair := c.request.pair()
	if isPair && c.f == "cas" {
		_, _, isPair = value.pair()
	}
	return !isPair
}

// chooseByReads decides about a history without writes by what its reads return.
func chooseByReads(m *Model, calls *pile, opt *Options) *Model {
	if m == Register && calls.has(returns(kindMap)) && !strings.HasPrefix(opt.Initial, "{") {
		return Bank
	}
	if calls.has(returns(kindList, kindSet)) && !opt.hasInitial() {
		return chooseSet(calls)
	}
	return m
}

// chooseTxns tells Elle's workloads apart, and from that of Knossos, which spells out :read and :write.
func chooseTxns(calls *pile, opt *Options) *Model {
	readsList := func(c *call) bool {
		for v := range c.response.each {
			if s, _ := parseStep(v); s.value.kind() == kindList {
				return true
			}
		}
		return false
	}
	spelledOut := func(c *call) bool { word := c.request.first().first().text(); return word == "read" || word == "write" }
	switch {
	case calls.has(takes(ops.StepAppend)) || !calls.has(takes(ops.StepWrite)) && calls.has(readsList):
		return ListAppend
	case calls.has(spelledOut) || opt.hasInitial():
		return MultiRegister
	}
	return RWRegister
}

// chooseAdds tells a counter from a set by what the reads return, or else by whether an integer is added twice.
func chooseAdds(calls *pile) *Model {
	switch {
	case calls.has(func(c *call) bool { return !Counter.has(c.f) }) || calls.has(returns(kindList, kindSet)):
		return chooseSet(calls)
	case calls.has(func(c *call) bool { return !Set.has(c.f) }) || calls.has(returns(kindInteger, kindNumber)):
		return Counter
	}
	added := map[[2]Value]bool{}
	for c := range calls.all {
		amount := c.request
		if _, value, ok := amount.pair(); ok {
			amount = value
		}
		add := [2]Value{c.key, c.request}
		if added[add] && amount.kind() == kindInteger {
			return Counter
		}
		added[add] = true
	}
	return chooseSet(calls)
}

// chooseSet checks all reads if a set has more than a final one.
func chooseSet(calls *pile) *Model {
	read := map[[2]Value]bool{} // by :key or [key nil]
	for c := range calls.all {
		if key := [2]Value{c.key, c.request.first()}; c.reads() && c.outcome == history.OK {
			if read[key] {
				return SetFull
			}
			read[key] = true
		}
	}
	return Set
}

// returns matches the successful reads of some kinds of value, with or without a key.
func returns(kinds ...string) func(*call) bool {
	return func(c *call) bool {
		if !c.reads() || c.outcome != history.OK {
			return false
		}
		result := c.response
		if _, _, ok := c.request.pair(); ok && c.key == absent {
			if _, value, ok := result.pair(); ok {
				result = value
			}
		}
		return slices.Contains(kinds, result.kind())
	}
}

// hasRows reports a history in which integers are written, and each read returns equally many rows.
func hasRows(calls *pile) bool {
	rows := 0
	for c := range calls.all {
		switch {
		case c.f == "write" && c.request.kind() == kindInteger:
		case c.f != "read":
			return false
		case c.outcome != history.OK || c.response.isNil() || c.response == "[]":
		default:
			n := len(c.response.items())
			if c.response.kind() != kindList || n != cmp.Or(rows, n) {
				return false
			}
			rows = n
		}
	}
	return rows > 0
}
