package mistakes_test

import (
	"maps"
	"sync"
	"testing"

	"distsim/sim"
)

type options struct {
	mu    sync.Mutex
	limit int
	uses  int
}

var (
	journal, recording, stored []int
	index                      = map[int]int{}
	tuning                     = options{limit: 3}
	stock                      = newLedger()
)

func record(to *[]int) { *to = append(*to, 1) }

func recordAndCount(to *[]int) int {
	record(to)
	return len(*to)
}

func insert(m map[int]int) int {
	m[0]++
	return m[0]
}

func insertInClone(m map[int]int) int {
	m = maps.Clone(m)
	m[0]++
	return m[0]
}

func limitOf(o *options) int { return o.limit }

func countedLimitOf(o *options) int {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.uses++
	return o.limit
}

func first(all [1]int) int {
	all[0]++
	return all[0]
}

func (l *ledger) size() int { return len(l.total) }

func (l *ledger) grow(env *sim.Env) {
	l.add()
	env.Logf("%d", l.size())
}

func growLedger(env *sim.Env, l *ledger) { l.grow(env) }

func recordsAndReads(env *sim.Env) {
	record(&stored)
	env.Logf("%v", stored)
}

func passesAnAlias(*sim.Env) {
	alias := &journal
	recordAndCount(alias)
}

func changesACopy(*sim.Env) {
	own := journal
	recordAndCount(&own)
}

func counting() func(*sim.Env) {
	steps := 0
	return func(env *sim.Env) {
		steps++
		env.Logf("%d", steps)
	}
}

func reading(limit int) func(*sim.Env) {
	return func(env *sim.Env) { env.Logf("%d", limit) }
}

func tallying(calls *int) func(*sim.Env) {
	return func(*sim.Env) { *calls++ }
}

type taggedTicker struct {
	ticker `sim:"shared"`
}

func TestStateBehindArgumentsAndClosures(t *testing.T) {
	var captured []int
	var array [1]int
	onPurpose := counting()
	for _, x := range []example{
		{"address of a package variable", ticking(func(*sim.Env) { recordAndCount(&journal) }), "variable journal @"},
		{"address of a captured variable", ticking(func(*sim.Env) { recordAndCount(&captured) }), "variable captured @"},
		{"address in a local variable", ticking(passesAnAlias), "variable journal @"},
		{"map as an argument", ticking(func(*sim.Env) { insert(index) }), "variable index @"},
		{"method of an argument", ticking(func(env *sim.Env) { growLedger(env, stock) }), "variable stock @"},
		{"read by the caller", ticking(recordsAndReads), "variable stored @"},
		{"shared closure", ticking(counting()), "captured variable steps @"},
		{"shared method value", ticking(newLedger().grow), "captured variable l @"},

		{"recorder", ticking(func(*sim.Env) { record(&recording) }), ""},
		{"configuration", ticking(func(*sim.Env) { limitOf(&tuning) }), ""},
		{"configuration with a counter", ticking(func(*sim.Env) { countedLimitOf(&tuning) }), ""},
		{"clone", ticking(func(*sim.Env) { insertInClone(index) }), ""},
		{"array by value", ticking(func(*sim.Env) { first(array) }), ""},
		{"local copy", ticking(changesACopy), ""},
		{"closure of each boot", servers(2, func() sim.Node { return &ticker{counting()} }), ""},
		{"closure that only reads", ticking(reading(3)), ""},
		{"closure that only writes", ticking(tallying(new(int))), ""},
		{"closure shared on purpose", servers(2, func() sim.Node { return &taggedTicker{ticker{onPurpose}} }), ""},
	} {
		matches(t, x.name, doubtsOf(mustRun(t, x.build)), x.want)
	}
}
