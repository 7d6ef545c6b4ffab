package engine

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"distsim/internal/hunt"
)

// HuntState is how far a hunt is: what Hunt.Save is told, and Hunt.Resume goes on from.
// Runs that are found are listed without what their seeds give again.
type HuntState struct {
	Ran  uint64          `json:"ran"`  // seeds, from the first on without gaps
	Over bool            `json:"over"` // nothing is left to try
	Data json.RawMessage `json:"data"`
}

// huntData is the Data of a HuntState: the report so far, and what it does not show.
type huntData struct {
	Report  HuntReport `json:"report"`
	Build   string     `json:"build,omitempty"`      // that ran the seeds, if it is in another process
	Seed    uint64     `json:"build_seed,omitempty"` // one of those
	SpentNS int64      `json:"spent_ns,omitempty"`   // of a limit on CPU time
	Promise Promise    `json:"promise"`
	Pools   []keptPool `json:"pools,omitempty"` // of Report.Measures
	Replay  [][]string `json:"replay"`          // of Report.Failures, then of Report.Seen
}

// keptPool is a pool.
type keptPool struct {
	Count   []int64 `json:"count"` // value, its number, next value, …
	Sum     int64   `json:"sum"`
	Most    int64   `json:"most"`
	Rounded bool    `json:"rounded"`
}

func keep(p *pool) keptPool {
	out := keptPool{make([]int64, 0, 2*len(p.count)), p.sum, p.most, p.rounded}
	for v, n := range p.count {
		out.Count = append(out.Count, v, n)
	}
	return out
}

func (k *keptPool) pool() pool {
	out := pool{count: map[int64]int64{}, sum: k.Sum, most: k.Most, rounded: k.Rounded}
	for i := 0; i+1 < len(k.Count); i += 2 {
		out.count[k.Count[i]] = k.Count[i+1]
	}
	return out
}

// saveEvery is how often a hunt tells how far it is by default, or so seldom that it takes one
// part in saveShare of the time.
const saveEvery, saveShare = time.Second, 100

// saving tells now and then how far the hunt is, until it is done.
func (c *chase) saving(done <-chan struct{}) {
	told := uint64(0)
	for wait := cmp.Or(c.hunt.Every, saveEvery); ; {
		select {
		case <-done:
			return
		case <-time.After(wait):
		}
		start := time.Now()
		if state := c.state(false); state.Ran > told {
			told = state.Ran
			c.hunt.Save(state)
		}
		if c.hunt.Every == 0 {
			wait = max(saveEvery, saveShare*time.Since(start))
		}
	}
}

// state is how far the hunt is.
func (c *chase) state(over bool) HuntState {
	c.loop.Lock()
	defer c.loop.Unlock()
	if c.wholeSeeds != nil {
		return *c.wholeSeeds
	}
	return c.encodeState(over)
}

// encodeState needs the lock of the loop.
func (c *chase) encodeState(over bool) HuntState {
	c.update()
	k := huntData{Report: *c.rep, Build: c.build, Seed: c.buildSeed, SpentNS: int64(c.session.SpentCPU()), Promise: c.rep.promise}
	k.Report.WallNS = int64(c.wall())
	for i := range c.rep.Measures {
		k.Pools = append(k.Pools, keep(&c.rep.Measures[i].pool))
	}
	for _, list := range [][]Failure{c.rep.Failures, c.rep.Seen} {
		for i := range list {
			k.Replay = append(k.Replay, list[i].Replay)
		}
	}
	data, err := json.Marshal(&k)
	if err != nil {
		panic(fmt.Sprintf("scenarios: cannot encode the state of a hunt: %v", err)) // it is made of numbers and texts
	}
	return HuntState{Ran: c.rep.Ran, Over: over, Data: data}
}

// readHuntData decodes the Data of a state, and completes its report.
func readHuntData(data []byte) (*huntData, error) {
	var k huntData
	if err := json.Unmarshal(data, &k); err != nil {
		return nil, fmt.Errorf("the saved state of the hunt is damaged: %w", err)
	}
	r := &k.Report
	if len(k.Replay) != len(r.Failures)+len(r.Seen) || len(k.Pools) != len(r.Measures) {
		return nil, fmt.Errorf("the saved state of the hunt is damaged: parts of its report are missing")
	}
	for i := range k.Pools {
		r.Measures[i].pool = k.Pools[i].pool()
	}
	for i := range r.Failures {
		r.Failures[i].Replay = k.Replay[i]
	}
	for i := range r.Seen {
		r.Seen[i].Replay = k.Replay[len(r.Failures)+i]
	}
	r.promise = k.Promise
	return &k, nil
}

// resume goes on where another hunt for the same was.
func (c *chase) resume(from *HuntState) error {
	k, err := readHuntData(from.Data)
	if err != nil {
		return err
	}
	h, r := c.hunt, &k.Report
	if r.Scenario != h.Scenario.Name || r.BlackBox != h.BlackBox || r.From != h.From || r.Ran > 0 && r.Ran-1 > h.To-h.From {
		return fmt.Errorf("the saved state belongs to another hunt, of %q from seed %d", r.Scenario, r.From)
	}
	if !slices.EqualFunc(r.Known, h.Known, func(k KnownCause, name string) bool { return k.Name == name }) {
		return errors.New("the known causes have changed since the hunt began; restore their file, or omit --resume to start over")
	}
	r.To, r.listed = c.rep.To, c.rep.listed
	*c.rep = *r
	c.build, c.buildSeed = k.Build, k.Seed
	c.before, c.ran = time.Duration(r.WallNS), r.Ran

	s := c.session
	s.Limits.Before = hunt.Spent{CPU: time.Duration(k.SpentNS), Wall: c.before}
	s.Skip(r.Ran, cmp.Or(r.Test, &hunt.Totals{}).Counted)
	for _, x := range r.Failures {
		failed := x.result()
		failed.Hangs = false // in a process that has ended
		s.Enter(ofSeeds, failed)
	}
	for i, counted := range r.Known {
		s.Known[i].Count, s.Known[i].Seeds, s.Known[i].Narrower = counted.Count, counted.Seeds, counted.NarrowNames
	}
	return nil
}

// tell tells what is listed and was not told yet.
func (c *chase) tell() {
	if c.hunt.Found == nil {
		return
	}
	c.telling.Lock()
	defer c.telling.Unlock()
	c.loop.Lock()
	failures, seen := c.rep.Failures[c.told.failures:], c.rep.Seen[c.told.seen:]
	c.told.failures, c.told.seen = len(c.rep.Failures), len(c.rep.Seen)
	c.loop.Unlock()
	for _, x := range failures {
		c.hunt.tellFailure(x)
	}
	for _, x := range seen {
		c.hunt.Found(x, true)
	}
}

// tellFailure holds back a failure that the run without faults may replace.
func (h *Hunt) tellFailure(x Failure) {
	if h.Found != nil && !h.mayNeedNoFault(x) {
		h.Found(x, false)
	}
}

// wall is how long the hunt has taken, in all processes.
func (c *chase) wall() time.Duration { return c.before + time.Since(c.start) }

// Again runs the seed of a find again, for what a resumed hunt does not have: Plan and Report.
func (h *Hunt) Again(x *Failure) error {
	if h.OtherBuild && h.Scenario.Declare == nil {
		return fmt.Errorf("seed %d cannot run here: this program has no scenario %q", x.Seed, h.Scenario.Name)
	}
	o, _, err := h.newChase().try(nil, x.Seed)
	if err == nil && h.OtherBuild && !o.reproduces(x) {
		err = fmt.Errorf("seed %d runs differently in this build; use the program that began the hunt", x.Seed)
	}
	if err == nil && h.hasMatrix() && o.failure == nil {
		err = fmt.Errorf("seed %d failed when it was stopped early, but passes with all its cells; replay its plan instead", x.Seed)
	}
	if err == nil {
		x.Plan, x.Report = o.plan, o.report
	}
	if err == nil && o.failure != nil && len(o.failure.Further) > 0 {
		x.takePlanOf(*o.failure)
	}
	return err
}
