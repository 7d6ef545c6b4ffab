package matrix

import (
	"slices"

	"distsim/internal/plan/sites"
	"distsim/sim"
)

// A Matrix has all cells of a test. Nothing changes it once it is built.
type Matrix struct {
	Batches [][]Cell // of the seeds from 1 on
	test    Test
}

const (
	mostInBatch = 48         // cells of requests
	firstResets = 25_000_000 // the work after which servers get their first faults, even if resets are left
)

// Build lists the cells of a test. Batches of requests and of servers take turns so that each kind gets half of the
// work: neither hundreds of requests nor one slow boot may keep the other kind waiting.
func Build(t Test) *Matrix {
	m := &Matrix{test: t}
	resets := t.requestCells(Reset)
	early := fitting(resets, firstResets)
	ofRequests := slices.Concat(evenly(resets[:early]), evenly(resets[early:]))
	for _, column := range RequestColumns[1:] {
		ofRequests = append(ofRequests, evenly(t.requestCells(column))...)
	}
	ofServers := t.serverBatches()
	var requestWork, serverWork uint64
	for len(ofRequests)+len(ofServers) > 0 {
		queue, work := &ofServers, &serverWork
		if len(ofServers) == 0 || len(ofRequests) > 0 && requestWork <= serverWork {
			queue, work = &ofRequests, &requestWork
		}
		batch := (*queue)[0]
		*queue = (*queue)[1:]
		*work += m.workOf(batch)
		m.Batches = append(m.Batches, batch)
	}
	return m
}

// fitting is how many of the first cells fit into some work. It is at least a few, so that their checks are worth it.
func fitting(cells []Cell, limit uint64) int {
	const least = 4
	var work uint64
	for i, c := range cells {
		work += c.Work
		if work > limit && i >= least {
			return i
		}
	}
	return len(cells)
}

// evenly splits the cells of a column into batches of about one size.
func evenly(cells []Cell) [][]Cell {
	if len(cells) == 0 {
		return nil
	}
	batches := (len(cells) + mostInBatch - 1) / mostInBatch
	return slices.Collect(slices.Chunk(cells, (len(cells)+batches-1)/batches))
}

// serverBatches makes each batch large enough to outweigh its start and its last checks. The cells of NewAddress share
// a run of their own, so they join the batch before them and take none of its room.
func (t *Test) serverBatches() (batches [][]Cell) {
	const leastWork, leastCells = 3_000_000, 2
	cells := t.serverCells()
	limit := max(2*t.overhead(), leastWork)
	var work uint64
	var moves []Cell
	host := 0
	for _, c := range cells {
		if c.Moves() {
			moves, host = append(moves, c), max(len(batches)-1, 0)
			continue
		}
		if n := len(batches); n == 0 || work >= limit && len(batches[n-1]) >= leastCells {
			batches, work = append(batches, nil), 0
		}
		work += c.Work
		batches[len(batches)-1] = append(batches[len(batches)-1], c)
	}
	if len(moves) > 0 && len(batches) > 0 {
		moves[0].Work += t.overhead()
		batches[host] = append(batches[host], moves...)
	}
	return batches
}

// Moves reports whether the cell is one of NewAddress.
func (c Cell) Moves() bool { return c.Column == NewAddress }

// overhead is the work that a batch has beside its cells.
func (t *Test) overhead() uint64 { return t.Start + t.Baseline.RoundWork + t.lastChecks() }

func (t *Test) lastChecks() uint64 { return t.quickChecks() + t.allChecks() }

// LastChecks is the work that a batch still needs after its last cell.
func (m *Matrix) LastChecks() uint64 { return m.test.lastChecks() }

// workOf is the work of the main run of a batch.
func (m *Matrix) workOf(batch []Cell) uint64 {
	work := m.test.overhead()
	for _, c := range batch {
		if !c.Moves() {
			work += c.Work
		}
	}
	return work
}

// Seeds is the number of seeds that the matrix takes. A nil Matrix has none.
func (m *Matrix) Seeds() uint64 {
	if m == nil {
		return 0
	}
	return uint64(len(m.Batches))
}

// After returns the matrix with some seeds before it, which have no cells. m may be nil.
func (m *Matrix) After(seeds uint64) *Matrix {
	if m == nil || seeds == 0 {
		return m
	}
	later := *m
	later.Batches = slices.Concat(make([][]Cell, seeds), m.Batches)
	return &later
}

// Batch has the cells of a seed; nil if its faults are random.
func (m *Matrix) Batch(seed uint64) []Cell {
	if seed == 0 || seed > m.Seeds() {
		return nil
	}
	return m.Batches[seed-1]
}

// IsNew reports whether only a fault can have caused a request: the baseline has none that differs from it only in its values.
// A commit is never new, as its name depends on the statement before it.
func (m *Matrix) IsNew(u sites.Use) bool {
	if u.IsCommit() || slices.Contains(m.test.Baseline.Rare, u.Target()) {
		return false
	}
	return !slices.ContainsFunc(m.test.Baseline.Sites, func(s sites.Site) bool {
		pattern := s.Request
		s.Request, s.Except, s.During = u.Name, nil, ""
		return s.Selects(u) && sites.Resembles(pattern, u.Name)
	})
}

// Join returns the cells of a request that has first appeared after the fault of another cell.
func (m *Matrix) Join(u sites.Use, after Cell) (cells []Cell) {
	site := &sites.Site{Selector: sites.Selector{From: []sim.NodeID{u.From}, To: []sim.NodeID{u.To}, Type: u.Type, Request: u.Name}}
	for _, column := range []Column{Reset, LostReply} {
		if m.test.Allows(column, 0) {
			c := m.test.requestCell(site, column)
			c.After, c.Work = &after, c.Work+after.Work
			cells = append(cells, c)
		}
	}
	return cells
}

// Control is how a hunt steers the batch of a seed. The zero value runs it up to its first failure.
type Control struct {
	GoesOn bool // the cells that a failure has left still run

	// Stop is asked between cells, with the counted work of the batch so far. It ends the batch with the checks of the
	// cells that have run. It may be nil. It is a pointer because the released options that contain a Control are comparable.
	Stop *func(work uint64) bool
}

// Stops reports whether a limit has been reached.
func (c Control) Stops(work uint64) bool { return c.Stop != nil && (*c.Stop)(work) }

// After is the Control of a further run of a batch that has done some work.
func (c Control) After(done uint64) Control {
	if c.Stop == nil {
		return c
	}
	stop := func(work uint64) bool { return c.Stops(done + work) }
	return Control{c.GoesOn, &stop}
}

// Failures are those of a batch beyond its first, each with another cause and a plan of its own. R is a run's result.
type Failures[R any] []R

// A Cause is the name of one.
type Cause string
