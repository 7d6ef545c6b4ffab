package schedule

import (
	"cmp"
	"slices"
)

// A Kind of test has a table of its own.
type Kind int

// The kinds of tests.
const (
	Clients   Kind = iota // it has clients, and perhaps a probe too
	Replicas              // it has clients, and three servers or more run one program and talk to each other
	ProbeOnly             // it has a probe and no clients
	Consensus             // it has clients, and three servers or more that elect a leader
)

// A Test is what the schedule needs to know of one. The zero Test has clients and no episodes.
type Test struct {
	Kind     Kind
	Led      bool   // one of several servers shows that it leads or coordinates
	Skewed   bool   // its clocks may drift or be offset
	Unsteady bool   // they may drift, be offset or be stepped, whatever other faults it allows
	Live     bool   // it has a liveness phase
	Episodes bool   // its load can run again after a fault
	Costly   bool   // its episodes are so expensive that few seeds get extra runs
	Batches  uint64 // of the fault matrix; they take the first seeds, and the table follows

	ShortRuns uint64 // for each seed after LastPlainSeed that takes a row

	// Elections says that a test with only a probe has an elected leader. Its table then begins with the rows for that.
	// Batches counts their seeds too, and the matrix takes the place of the next rows.
	Elections bool
}

// BeforeMatrix is the number of seeds that precede the fault matrix.
func (t Test) BeforeMatrix() uint64 {
	if t.Elections {
		return uint64(len(elections))
	}
	return 0
}

func (t Test) inMatrix(seed uint64) bool { return t.BeforeMatrix() < seed && seed <= t.Batches }

// Period is a distance at which a seed's recipe keeps coming back; 0 for a seed of the fault matrix.
func (t Test) Period(seed uint64) uint64 {
	period := uint64(t.Rows()) * t.spacing(seed)
	switch {
	case seed == 0 || t.inMatrix(seed):
		return 0
	case t.isShort(seed):
		return t.spacing(seed)
	case t.Recipe(seed).Episodes != "":
		return episodeCycle * period
	case seed <= t.Batches:
		return (t.Batches/period + 1) * period
	}
	return period
}

// Recipe returns that of a seed. Seed 0 stands for all seeds, and leaves everything to the general planners.
//
// The first round of seeds takes the rows as they are. Later rounds repeat the themes and episodes in order, but take
// each other column from a random row, so that every theme meets every age.
func (t Test) Recipe(seed uint64) Recipe {
	switch {
	case seed == 0:
		return Recipe{Name: string(Scenes), Theme: Scenes, AddsKind: true}
	case t.inMatrix(seed):
		return batch(seed)
	case t.isShort(seed):
		return Recipe{Name: string(ShortRun), Theme: ShortRun, SparesFirst: true, BootSeed: bootSeed(seed)}
	}
	table := t.table()
	position := seed/t.spacing(seed) - 1
	if !t.Elections {
		position -= t.Batches
	}
	round := position / uint64(len(table))
	index := int(position % uint64(len(table)))
	x := table[index]
	if round > 0 {
		x = mixed(x, table, position)
	}
	r := Recipe{
		Theme: x.theme, Age: x.age, FirstBoot: x.firstBoot, FastNetwork: x.fast, SparesFirst: !x.fast, LateMessages: x.late,
		AddsKind: true, AddedKind: Rotation(round) + Rotation(index),
	}
	if !x.ownBoot {
		r.BootSeed = bootSeed(seed)
		r.WarmUp = !x.cold
	}
	if t.Episodes && x.episodes != nil {
		r.Episodes = x.episodes[Rotation(round).Of(len(x.episodes))]
		t.planEpisodes(&r, round*withEpisodes(table)+withEpisodes(table[:index]))
	}
	r.Name = cmp.Or(string(r.Episodes), string(r.Theme))
	return r
}

// Recipes lists the first recipe of each name, in the order of their seeds.
func (t Test) Recipes() (all []Recipe) {
	add := func(seed uint64) {
		r := t.Recipe(seed)
		if !slices.ContainsFunc(all, func(x Recipe) bool { return x.Name == r.Name }) {
			all = append(all, r)
		}
	}
	for i := range t.BeforeMatrix() + 1 {
		add(1 + i)
	}
	for i := range uint64(episodeCycle * t.Rows()) {
		add(t.Batches + 1 + i)
	}
	return all
}

// Rows is the number of seeds in a round.
func (t Test) Rows() int { return len(t.table()) }

// table has the rows that apply to the test.
func (t Test) table() []row {
	hasLeader := t.Led || t.Kind == Consensus
	rows := slices.DeleteFunc(slices.Clone(tables[t.Kind]), func(x row) bool {
		switch x.theme {
		case IsolatedLeader:
			return !hasLeader
		case SlowHolder:
			return !t.Skewed
		case ClockHandovers:
			return !t.Skewed && !t.Unsteady
		case DivergingLogs:
			return !t.Live
		}
		return false
	})
	if t.Elections {
		rows = slices.Concat(elections, rows)
	}
	if len(rows)%settlePeriod == 0 { // the same few themes would always wait for late effects
		rows = append(rows, row{theme: Scenes})
	}
	return rows
}

// batch is the recipe of a seed of the fault matrix. Two batches have their own boots, to find races at the start.
func batch(seed uint64) Recipe {
	r := Recipe{Name: FaultMatrix, Batch: seed}
	if seed != 4 && seed != 8 {
		r.BootSeed = bootSeed(seed)
	}
	return r
}

// bootSeed is the first of the seeds that share a boot. Each boot seed costs a boot of every program.
func bootSeed(seed uint64) uint64 {
	const seeds = 48
	return (seed-1)/seeds*seeds + 1
}

// mixed returns a row for a later round. It shares its boot, since only the first round can afford boots of its own.
func mixed(x row, table []row, position uint64) row {
	random := func(column uint64) Rotation { return Rotation(splitMix(position<<3 | column)) }
	x.ownBoot = false
	x.firstBoot = table[random(0).Of(len(table))].firstBoot
	x.cold = table[random(1).Of(len(table))].cold
	x.fast = table[random(2).Of(len(table))].fast
	x.age = table[random(3).Of(len(table))].age
	if x.age > 0 {
		x.age = laterAges[random(4).Of(len(laterAges))]
	}
	return x
}

// splitMix is the hash function of SplitMix64.
func splitMix(x uint64) uint64 {
	x *= 0x9e3779b97f4a7c15
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

func withEpisodes(rows []row) (n uint64) {
	for _, x := range rows {
		if x.episodes != nil {
			n++
		}
	}
	return n
}

// episodeCycle is the number of series. Each table has them all in so many consecutive seeds with episodes.
const episodeCycle = 4

// costlyCycles is how many cycles of episodes share one seed with extra runs in a costly test.
const costlyCycles = 4

// planEpisodes completes the recipe of a seed that follows some others with episodes.
func (t Test) planEpisodes(r *Recipe, earlier uint64) {
	r.FirstBoot = false
	cycle := Rotation(earlier / episodeCycle)
	r.Aim = Rotation(earlier)
	r.Order = cycle
	r.OutlastsRestarts = r.Episodes == WithResets
	r.Limited = cycle
	r.Silence = r.Episodes == t.beforeSilence()
	r.SilentAim = cycle
	if t.Costly {
		r.Silence = r.Silence && cycle%costlyCycles == 0
		r.SilentAim = cycle / costlyCycles
	}
}

// beforeSilence is the series that runs with silent connections follow. What those find is a doubt, so failures come
// first. With only a probe, the fault matrix has already looked for them.
func (t Test) beforeSilence() Episodes {
	if t.Kind == ProbeOnly {
		return WithResets
	}
	return WithLongOutage
}
