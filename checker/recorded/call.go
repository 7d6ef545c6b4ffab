package recorded

import (
	"cmp"
	"iter"
	"maps"
	"slices"
	"strconv"
	"time"

	"distsim/sim/history"
)

// call is an invocation with its completion, before a model gives them a meaning.
type call struct {
	id                history.ID
	process           int
	f                 string
	key               Value
	request, response Value
	saw               Value
	outcome           history.Outcome // as the file has it
	differed          bool            // a compare-and-set has returned false
	marks
	invoked, returned uint64
	at                place // of the invocation
	endLine           int   // of the completion; 0: there is none
}

func (c *call) reads() bool { return c.f == "read" || c.f == "get" }

// unnumbered is the first client number of processes that have a name, while a file is read.
const unnumbered = 1_000_000_000

// process does one operation after the other.
type process struct {
	client, number int   // its number, and the one that it has since its last unknown outcome
	open           int   // its operation that has not ended; -1: none
	since          stamp // the latest time before that was invoked
}

// builder pairs the events of a file.
type builder struct {
	*source
	processes map[string]*process
	invoked   map[int]int // operations so far, by client
	calls     pile
	clock     clock
	events    uint64
	numbers   int
	maxOps    int        // see Options
	kept      int64      // bytes of text
	alone     place      // of the first transaction, if the file has only their completions
	timed     bool       // times are kept
	times     []interval // of the calls
}

// An interval is the times of the two lines of an operation.
type interval struct{ from, to stamp }

// take enters an event.
func (b *builder) take(e *event) error {
	b.events++
	if b.kept += int64(len(e.process) + len(e.f) + len(e.key) + len(e.value) + len(e.saw)); b.kept > mostValueBytes {
		return b.at(e.at, "the values have more than %d MiB; %s", mostValueBytes>>20, split)
	}
	switch p := b.processes[e.process]; {
	case e.siblings:
		return b.at(e.at, "%v", noModel("reads that return concurrent versions (siblings)"))
	case e.kind == "invoke" && b.alone.line > 0:
		return b.at(b.alone, "this response has no invocation, although the file has invocations (line %d)", e.at.line)
	case e.kind == "invoke":
		return b.invoke(p, e)
	case p != nil && p.open >= 0:
		return b.complete(p, e)
	case e.f == "txn" && e.value.kind() == kindList && (b.calls.n == 0 || b.alone.line > 0):
		return b.completeAlone(p, e)
	case e.kind == "info":
		return nil // a remark
	}
	return b.at(e.at, "process %s has a response (%s) without an invocation", brief(e.process), e.kind)
}

func (b *builder) invoke(p *process, e *event) error {
	if b.calls.n == mostOps {
		return b.at(e.at, "more than %d operations; %s", mostOps, split)
	}
	if b.maxOps > 0 && b.calls.n == b.maxOps {
		return b.at(e.at, "more than %d operations, too many for the memory that this process may use; raise that limit or %s", b.maxOps, split)
	}
	if p == nil {
		b.numbers++
		client, err := strconv.Atoi(cmp.Or(string(e.continues), e.process))
		if err != nil {
			client = unnumbered + len(b.processes)
		}
		p = &process{client: client, number: b.numbers}
		b.processes[e.process] = p
	} else if p.open >= 0 {
		return b.at(e.at, "process %s invokes an operation while that of line %d is still pending", brief(e.process), b.calls.at(p.open).at.line)
	}
	p.open, p.since = b.calls.n, b.clock.latest
	b.clock.tick(stampOf(e))
	if b.timed {
		b.times = append(b.times, interval{from: stampOf(e)})
	}
	b.invoked[p.client]++
	b.calls.add(call{id: history.ID{Client: p.client, N: b.invoked[p.client]}, process: p.number, f: e.f, key: e.key, request: e.value, marks: e.marks, invoked: b.events, at: e.at})
	return nil
}

func (b *builder) complete(p *process, e *event) error {
	c, now := b.calls.at(p.open), stampOf(e)
	switch {
	case e.f != c.f && e.unnamed:
		return b.at(e.at, "the operation has no f")
	case e.f != c.f:
		return b.at(e.at, "this response is to %s, but process %s invoked %s in line %d", brief(e.f), brief(e.process), brief(c.f), c.at.line)
	case !e.key.isNil() && !c.key.isNil() && e.key != c.key:
		return b.at(e.at, "this response is for key %s, but the invocation in line %d is for key %s", brief(e.key), c.at.line, brief(c.key))
	case now.line > 0 && p.since.line > 0 && now.time < p.since.time-now.slack(2*time.Millisecond):
		return b.at(e.at, outOfOrder, p.since.line)
	}
	b.clock.tick(now)
	if b.timed {
		b.times[p.open].to = now
	}
	p.open, c.final = -1, c.final || e.final
	if c.key.isNil() {
		c.key = cmp.Or(e.key, c.key)
	}
	if c.response, c.saw, c.endLine = e.value, e.saw, e.at.line; c.response == c.request {
		c.response = c.request // one copy
	}
	switch e.kind {
	case "ok":
		c.outcome, c.returned = history.OK, b.events
	case "fail":
		c.outcome, c.returned = history.Failed, b.events
	default:
		b.numbers++
		p.number = b.numbers // the operation stays pending, so the client goes on as a new process
	}
	return nil
}

// completeAlone enters a transaction of a file without invocations, which Elle accepts. All of them
// overlap in time, so nothing is known about their order.
func (b *builder) completeAlone(p *process, e *event) error {
	b.alone, e.time = cmp.Or(b.alone, e.at), absent
	if err := b.invoke(p, e); err != nil {
		return err
	}
	err := b.complete(b.processes[e.process], e)
	if c := b.calls.at(b.calls.n - 1); c.returned > 0 {
		c.returned += 1 << 62
	}
	return err
}

// numberNamed gives the processes that have a name the numbers after those of the others, and returns their names.
func (b *builder) numberNamed() map[int]string {
	byClient, last := map[int]string{}, 0
	for name, p := range b.processes {
		if _, err := strconv.Atoi(name); err != nil && p.client >= unnumbered {
			byClient[p.client] = name
		} else {
			last = max(last, p.client)
		}
	}
	if len(byClient) == 0 {
		return nil
	}
	numbers, names := map[int]int{}, map[int]string{}
	for i, client := range slices.Sorted(maps.Keys(byClient)) {
		numbers[client], names[last+1+i] = last+1+i, byClient[client]
	}
	for c := range b.calls.all {
		c.id.Client = cmp.Or(numbers[c.id.Client], c.id.Client)
	}
	return names
}

// pile is a list that may grow large: its parts are not copied as it does.
type pile struct {
	parts [][]call
	n     int
	named []int // the first call of each name, in order
}

const partSize = 1 << 12

func (p *pile) add(c call) {
	if p.n%partSize == 0 {
		p.parts = append(p.parts, make([]call, 0, min(p.n, partSize)))
	}
	last := &p.parts[len(p.parts)-1]
	*last = append(*last, c)
	if len(p.named) < mostNames && p.findName(func(f string) bool { return f == c.f }) == nil {
		p.named = append(p.named, p.n)
	}
	p.n++
}

// mostNames are more than all models have together, so one of them is refused if a file has more.
const mostNames = 64

// findName is the first call whose name fits, or nil. It takes no pass over the calls.
func (p *pile) findName(fits func(f string) bool) *call {
	for _, i := range p.named {
		if fits(p.at(i).f) {
			return p.at(i)
		}
	}
	return nil
}

func (p *pile) hasName(names ...string) bool {
	return p.findName(func(f string) bool { return slices.Contains(names, f) }) != nil
}

func (p *pile) at(i int) *call { return &p.parts[i/partSize][i%partSize] }

// all goes through the calls in order.
func (p *pile) all(yield func(*call) bool) {
	for i := 0; i < p.n && yield(p.at(i)); i++ {
	}
}

// drain is all, and frees each part as soon as it is done.
func (p *pile) drain() iter.Seq[*call] {
	return func(yield func(*call) bool) {
		for i := 0; i < p.n && yield(p.at(i)); i++ {
			if (i+1)%partSize == 0 {
				p.parts[i/partSize] = nil
			}
		}
	}
}

// find is the first call that fits, or nil.
func (p *pile) find(fits func(*call) bool) *call {
	for c := range p.all {
		if fits(c) {
			return c
		}
	}
	return nil
}

func (p *pile) has(fits func(*call) bool) bool { return p.find(fits) != nil }
