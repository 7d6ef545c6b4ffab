package compose

import (
	"math/rand/v2"
	"slices"
	"time"
)

const (
	leastStarts = 3                      // a template with fewer drivers repeats them
	longestGap  = time.Second            // between two steps
	longestLag  = 200 * time.Millisecond // of a command behind the others of its step
)

// A start is a command that begins some time after the previous step has ended.
type start struct {
	*command
	delay time.Duration
}

// A step is the commands that run together. The next begins when all have ended.
type step []start

// A timeline is what one run does with a template. It follows from the seed alone.
type timeline struct {
	first, drivers []step

	last       []step // an eventually_ or a finally_
	afterCrash []step // its replacement if a crash has killed a command: an eventually_
}

// choices take turns, so that a few consecutive seeds try each alternative.
type choices struct {
	turn   uint64
	random *rand.Rand
}

// The purposes of choices.
const (
	forFirst = iota + 1
	forDrivers
	forLast
	forTemplate
)

// among chooses one of n. Each block of n turns has them all, from a random one on, so that no choice keeps step with
// another, or with the faults of a seed.
func (c *choices) among(n int, purpose uint64) int {
	size := uint64(n)
	offset := rand.NewPCG(c.turn/size, purpose).Uint64() % size
	return int((c.turn%size + offset) % size)
}

// one is a single step with one of some commands, if there are any.
func (c *choices) one(commands []*command, purpose uint64) []step {
	if len(commands) == 0 {
		return nil
	}
	return []step{{{command: commands[c.among(len(commands), purpose)]}}}
}

func (c *choices) upTo(d time.Duration) time.Duration {
	return time.Duration(c.random.Int64N(int64(d/time.Millisecond))) * time.Millisecond
}

func timelineOf(templates []template, seed uint64) timeline {
	c := choices{turn: seed - 1, random: rand.New(rand.NewPCG(seed, 0))}
	t := templates[c.among(len(templates), forTemplate)]
	c.turn /= uint64(len(templates))
	line := timeline{first: c.one(t.of(first), forFirst), drivers: c.drivers(t), last: c.one(t.of(eventually, finally), forLast)}
	line.afterCrash = line.last
	if line.last != nil && line.last[0][0].kind == finally {
		line.afterCrash = c.one(t.of(eventually), forLast)
	}
	return line
}

// drivers chooses between each singleton driver and all the other drivers.
func (c *choices) drivers(t template) (steps []step) {
	singletons, others := t.of(singleton), len(t.of(parallel, serial))
	alternatives := len(singletons) + min(others, 1)
	if i := c.among(max(alternatives, 1), forDrivers); i < len(singletons) {
		only := step{{command: singletons[i]}}
		for _, check := range t.of(anytime) {
			only = append(only, start{check, c.upTo(longestLag)})
		}
		return []step{only}
	}
	rounds := max((leastStarts-1)/max(others, 1)+1, 1+c.random.IntN(2))
	for i := range rounds {
		steps = append(steps, c.round(t, i == 0)...)
	}
	for _, s := range steps[1:] {
		gap := c.upTo(longestGap)
		for i := range s {
			s[i].delay += gap
		}
	}
	return steps
}

// round has a step for each serial driver, and one for all parallel drivers. In the first round those begin at the same
// instant as the anytime commands, which later join any step.
func (c *choices) round(t template, isFirst bool) []step {
	lag := func() time.Duration {
		if isFirst || c.random.IntN(2) == 0 {
			return 0
		}
		return c.upTo(longestLag)
	}
	var steps []step
	if drivers := t.of(parallel); len(drivers) > 0 {
		var together step
		for _, driver := range drivers {
			for range 1 + c.random.IntN(max(2, leastStarts/len(drivers))) {
				together = append(together, start{driver, lag()})
			}
		}
		steps = append(steps, together)
	}
	for _, driver := range t.of(serial) {
		steps = append(steps, step{{command: driver}})
	}
	if steps == nil {
		steps = []step{nil}
	}
	for _, check := range t.of(anytime) {
		i := 0
		if !isFirst {
			i = c.random.IntN(len(steps))
		}
		steps[i] = append(slices.Clip(steps[i]), start{check, lag()})
	}
	c.random.Shuffle(len(steps), func(i, j int) { steps[i], steps[j] = steps[j], steps[i] })
	return steps
}
