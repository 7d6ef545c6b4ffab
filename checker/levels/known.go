package levels

import (
	"iter"
	"slices"
	"sort"
)

// knowledge is what each client knows of, at one level. It grows with what the client does and sees,
// and says what a get must not go behind. Only a write after a version can replace it, so its lists
// are ordered by recency, and a get looks no further back than the version that it returned.
type knowledge struct {
	*graph
	level   Level
	written [][]int32 // by key: the series with a write so far, the most recently written last
	newest  []int32   // by series: its last write so far

	// The rest is for the session guarantees.
	store    *clocks
	versions map[pair]clock  // by client and key: writes that it saw or made, and those that they replaced
	past     []clock         // by write: the versions of its key that it replaced
	heard    []clock         // by client: what came before the values that it saw, of any key
	trails   map[pair]*trail // by client and series
	readers  [][]*trail      // by series: the most recently extended last
}

// trail is what a client has seen of a series.
type trail []glance

// glance is a get, and the index of the latest write of a series that its client had seen by then.
type glance struct{ get, saw int32 }

func (t trail) last() glance { return t[len(t)-1] }

func newKnowledge(g *graph, level Level) *knowledge {
	k := &knowledge{graph: g, level: level, written: make([][]int32, len(g.keys)),
		newest: slices.Repeat([]int32{never}, len(g.series)), store: newClocks(g.sessions, mostNodes-g.clocks.nodes)}
	if level != Causal {
		k.versions, k.past, k.heard = map[pair]clock{}, make([]clock, len(g.events)), make([]clock, g.clients)
		k.trails, k.readers = map[pair]*trail{}, make([][]*trail, len(g.series))
	}
	return k
}

// known is the last write of a series that a get has to respect; never if there is none. If that
// is not after the event since, the answer may be an earlier write, or never.
func (k *knowledge) known(e *event, series, since int32) int32 {
	session, upTo := k.series[series].session, int32(0)
	switch k.level {
	case ReadYourWrites:
		if session == e.session {
			upTo = e.index
		}
	case MonotonicReads:
		if t := k.trails[pair{e.session, series}]; t != nil {
			upTo = t.last().saw
		}
	case MonotonicWrites:
		upTo = k.store.at(k.heard[e.session], session)
	case WritesFollowReads:
		upTo = k.followed(e, series, since)
	default:
		upTo = k.includes(e, session)
	}
	return k.latest(series, upTo)
}

// followed is how much of a series other clients had seen before writes that a get's client saw.
// It leaves out clients that have not read the series after an event.
func (k *knowledge) followed(e *event, series, since int32) (upTo int32) {
	for _, t := range slices.Backward(k.readers[series]) {
		if t.last().get <= since {
			break
		}
		heard := k.store.at(k.heard[e.session], k.events[t.last().get].session)
		if n := sort.Search(len(*t), func(i int) bool { return k.events[(*t)[i].get].index > heard }); n > 0 {
			upTo = max(upTo, (*t)[n-1].saw)
		}
	}
	return upTo
}

// replaces reports whether a write replaced a version of its key. From causal on, all that came
// before the write counts; for a session guarantee only what its client knew of that key.
func (k *knowledge) replaces(w, v int32) bool {
	if k.level == Causal {
		return k.before(v, w)
	}
	old := &k.events[v]
	return v != w && k.store.at(k.past[w], old.session) >= old.index
}

// replacers are the series in which a write so far has replaced a version. If one has, so have
// the later writes of its series.
func (k *knowledge) replacers(v int32) iter.Seq[int32] {
	return func(yield func(int32) bool) {
		for _, series := range slices.Backward(k.written[k.events[v].key]) {
			if w := k.newest[series]; w <= v || k.replaces(w, v) && !yield(series) {
				return
			}
		}
	}
}

// learn enters an event into what its client knows.
func (k *knowledge) learn(i int32) {
	e := &k.events[i]
	if e.write {
		k.written[e.key] = moveToEnd(k.written[e.key], e.series, k.newest[e.series] != never)
		k.newest[e.series] = i
	}
	if k.level == Causal {
		return
	}
	if e.write {
		k.learnWrite(i)
	}
	for _, v := range e.saw {
		if v != never {
			k.learnRead(i, v)
		}
	}
}

func (k *knowledge) learnWrite(i int32) {
	switch e := &k.events[i]; {
	case e.op.Outcome == okOutcome:
		own := pair{e.session, e.key}
		k.past[i] = k.versions[own]
		k.versions[own] = k.store.raise(k.past[i], e.session, e.index)
	case e.parent != never: // its client goes on as if it had not asked
		k.past[i] = k.versions[pair{k.events[e.parent].session, e.key}]
	}
}

// learnRead enters that a get saw a version.
func (k *knowledge) learnRead(get, v int32) {
	e, w := &k.events[get], &k.events[v]
	own := pair{e.session, e.key}
	k.versions[own] = k.store.merge(k.versions[own], k.past[v], w.session, w.index)
	if (k.level == MonotonicWrites || k.level == WritesFollowReads) && w.parent != never {
		p := &k.events[w.parent] // what its client had done before
		k.heard[e.session] = k.store.raise(k.heard[e.session], p.session, p.index)
	}
	if k.level != MonotonicReads && k.level != WritesFollowReads {
		return
	}
	t, listed := k.trails[pair{e.session, w.series}]
	if !listed {
		t = new(trail)
		k.trails[pair{e.session, w.series}] = t
	}
	if !listed || t.last().saw < w.index {
		*t = append(*t, glance{get, w.index})
		k.readers[w.series] = moveToEnd(k.readers[w.series], t, listed)
	}
}

// moveToEnd makes x the last of a list, in which it is already if listed.
func moveToEnd[T comparable](list []T, x T, listed bool) []T {
	if listed {
		i := len(list) - 1
		for list[i] != x {
			i--
		}
		list = slices.Delete(list, i, i+1)
	}
	return append(list, x)
}
