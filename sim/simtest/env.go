package simtest

import (
	"fmt"
	"os"
	"strconv"
	"time"

	"distsim/internal/guests/bootcache"
	"distsim/internal/hunt"
	"distsim/internal/hunt/remote"
)

// order is what one Run is to try: the environment, over what Config says.
type order struct {
	plan     string        // SIM_PLAN: replay this file and nothing else
	breakAt  uint64        // SIM_BREAK: the record of that plan at which to stop in a debugger; 0: none
	from, to uint64        // the seeds, both inclusive
	gaps     hunt.Gaps     // of a list in SIM_SEEDS
	chosen   bool          // SIM_SEED or SIM_SEEDS: those seeds and no others
	only     bool          // SIM_SEED or SIM_NO_FAULTS: no saved plans either
	keepOn   time.Duration // SIM_TIME: how long to try seeds; 0: until all are tried
	cpuTime  time.Duration // SIM_CPU_TIME: the same in CPU time
	shrink   time.Duration // SIM_SHRINK: how long to look for a smaller failure; 0: not at all

	shard     hunt.Shard // SIM_SHARD; from is its first seed
	unsharded uint64     // with a shard, the first seed of all shards

	noFaults bool // SIM_NO_FAULTS: seed 1 or the chosen ones, without faults

	keepGoing *bool // SIM_KEEP_GOING; nil: as Config says
	known     *bool // SIM_KNOWN: false ignores the file of known causes
}

// fromEnvironment reads the variables of an order.
// An empty variable counts as unset; a bad one is an error that says what would be good.
func fromEnvironment(getenv func(string) string, seeds int) (order, error) {
	o := order{plan: getenv("SIM_PLAN"), from: 1, to: uint64(max(seeds, 1))}
	seed, span, keepOn := getenv("SIM_SEED"), getenv("SIM_SEEDS"), getenv("SIM_TIME")
	if err := atMostOne("SIM_PLAN", o.plan, "SIM_SEED", seed, "SIM_SEEDS", span); err != nil {
		return o, err
	}
	if err := atMostOne("SIM_PLAN", o.plan, "SIM_SEED", seed, "SIM_TIME", keepOn); err != nil {
		return o, err
	}
	cpuTime := getenv("SIM_CPU_TIME")
	if err := atMostOne("SIM_PLAN", o.plan, "SIM_SEED", seed, "SIM_CPU_TIME", cpuTime); err != nil {
		return o, err
	}
	_, err := bootcache.ParseLimit(getenv(bootcache.Env))
	if err != nil {
		return o, err
	}
	if o.shrink, err = parseShrink(getenv("SIM_SHRINK")); err != nil {
		return o, err
	}
	if o.breakAt, err = parseBreak(getenv("SIM_BREAK"), o.plan); err != nil {
		return o, err
	}
	if o.keepGoing, err = parseSwitch("SIM_KEEP_GOING", getenv); err != nil {
		return o, err
	}
	if o.known, err = parseSwitch("SIM_KNOWN", getenv); err != nil {
		return o, err
	}
	if _, err = parseSwitch(remote.WorkersVariable, getenv); err != nil {
		return o, err
	}
	noFaults, err := parseSwitch("SIM_NO_FAULTS", getenv)
	o.noFaults = noFaults != nil && *noFaults
	if o.noFaults {
		o.to = 1
		err = atMostOne("SIM_PLAN", o.plan, "SIM_NO_FAULTS", "1")
	}
	if err != nil {
		return o, err
	}
	o.only = seed != "" || o.noFaults
	o.chosen = o.only || span != ""
	switch {
	case seed != "":
		o.from, err = number(seed)
		o.to = o.from
		err = named("SIM_SEED", seed, "a number such as 7", err)
	case span != "":
		o.from, o.to, o.gaps, err = hunt.ParseSeeds(span)
		err = named("SIM_SEEDS", span, hunt.SeedForms, err)
	}
	if err == nil && keepOn != "" {
		o.keepOn, err = parseTime(keepOn)
		err = named("SIM_TIME", keepOn, "a duration such as 30s or 10m", err)
	}
	if err == nil && cpuTime != "" {
		o.cpuTime, err = parseTime(cpuTime)
		err = named("SIM_CPU_TIME", cpuTime, "a duration such as 30s or 10m", err)
	}
	if span == "" && keepOn+cpuTime != "" {
		o.to = 1<<64 - 1 // new seeds for as long as there is time
	}
	if shard := getenv("SIM_SHARD"); err == nil && shard != "" && o.plan == "" {
		err = o.keepToShard(shard)
	}
	return o, err
}

// keepToShard reads SIM_SHARD.
func (o *order) keepToShard(text string) error {
	if err := o.shard.Set(text); err != nil {
		return fmt.Errorf("SIM_SHARD=%s: %w", text, err)
	}
	if o.gaps != nil {
		return fmt.Errorf("SIM_SHARD=%s splits a range of seeds, but SIM_SEEDS is a list: unset one", text)
	}
	first := o.shard.First(o.from)
	if first < o.from || first > o.to && o.chosen {
		return fmt.Errorf("SIM_SHARD=%s has none of seeds %d-%d; name more seeds, or use fewer shards", text, o.from, o.to)
	}
	o.unsharded, o.from = o.from, first
	return nil
}

// index is the place of a seed among those of the order, from 0.
func (o order) index(seed uint64) uint64 { return o.gaps.Index(o.from, seed) / o.shard.Step() }

// isTimed reports whether the environment sets a limit of time.
func (o order) isTimed() bool { return o.keepOn > 0 || o.cpuTime > 0 }

// isNumbered reports whether it asks for seeds by their numbers, which neither rapid nor the fuzzer can give.
func (o order) isNumbered() bool { return o.chosen || o.shard.IsValid() }

// atMostOne refuses two variables that ask for different things.
func atMostOne(pairs ...string) error {
	first := ""
	for i := 0; i < len(pairs); i += 2 {
		switch name, value := pairs[i], pairs[i+1]; {
		case value == "":
		case first != "":
			return fmt.Errorf("%s and %s are both set, but they select different runs: unset one", first, name)
		default:
			first = name
		}
	}
	return nil
}

func named(variable, value, want string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s=%s: want %s: %w", variable, value, want, err)
}

// parseSwitch reads a variable that is 1 or 0; nil if it is unset.
func parseSwitch(variable string, getenv func(string) string) (*bool, error) {
	value := getenv(variable)
	if value == "" {
		return nil, nil
	}
	on, err := strconv.ParseBool(value)
	if err != nil {
		return nil, fmt.Errorf("%s=%s: want 1 or 0", variable, value)
	}
	return &on, nil
}

// number reads a seed.
func number(s string) (uint64, error) {
	n, err := strconv.ParseUint(s, 10, 64)
	if err != nil {
		return 0, fmt.Errorf("%q is not a whole number from 0 to 18446744073709551615", s)
	}
	return n, nil
}

// parseShrink reads how long a search may take; 0 for none.
func parseShrink(s string) (time.Duration, error) {
	switch s {
	case "":
		return defaultShrink, nil
	case "0":
		return 0, nil
	}
	d, err := parseTime(s)
	return d, named("SIM_SHRINK", s, "0, or a duration such as 30s", err)
}

func parseTime(s string) (time.Duration, error) {
	d, err := time.ParseDuration(s)
	if err != nil {
		return 0, fmt.Errorf("%q is not a duration", s)
	}
	if d <= 0 {
		return 0, fmt.Errorf("the duration must be positive")
	}
	return d, nil
}

// environment reads through os.Getenv, so that go test caches a pass only for
// the same variables.
func environment(seeds int) (order, error) { return fromEnvironment(os.Getenv, seeds) }
