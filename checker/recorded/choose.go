package recorded

import (
	"fmt"
	"slices"
	"strings"

	"distsim/sim/history"
)

// noModel says what kind of history cannot be checked, and what can.
func noModel(what string) error {
	return fmt.Errorf("there is no model for %s; the models are register, kv, mutex, bank and ids", what)
}

// choose finds the model from all the operations of a file. hint names another reading of them.
func choose(calls *pile, opt *Options) (m *Model, hint string, err error) {
	if c := calls.find(func(c *call) bool { return !KV.has(c.f) && !Bank.has(c.f) && !Mutex.has(c.f) && !IDs.has(c.f) }); c != nil {
		return nil, "", c.errorf("%v", noModel(workload(c, calls)))
	}
	for _, m := range []*Model{Mutex, Bank, IDs} {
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
		m, err = chooseByReads(m, calls, opt)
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
func chooseByReads(m *Model, calls *pile, opt *Options) (*Model, error) {
	if m == Register && calls.has(returns(kindMap)) && !strings.HasPrefix(opt.Initial, "{") {
		return Bank, nil
	}
	if c := calls.find(returns(kindList, kindSet)); c != nil && !opt.hasInitial() {
		return nil, c.errorf("this looks like a set, as there are only reads and they return collections: %v", noModel("sets"))
	}
	return m, nil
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

// workload names the kind of history that has an operation which no model knows.
func workload(c *call, calls *pile) string {
	switch c.f {
	case "add":
		if calls.has(returns(kindList, kindSet)) {
			return "sets"
		}
		if calls.has(returns(kindInteger)) {
			return "counters"
		}
		return "sets or counters (add)"
	case "inc", "incr", "increment":
		return "counters"
	case "enqueue", "dequeue", "drain":
		return "queues"
	}
	return "the operation " + brief(c.f)
}
