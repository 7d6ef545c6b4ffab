package reenact

import (
	"math/bits"
	"time"

	"distsim/sim"
)

// A search keeps what makes a run shorter, so it collects luck even from fair draws: a coin that saves a step lands on the
// same side forty times. Code that is correct with high probability fails such a run. So the player measures the streaks
// of each run, and the search refuses one that is rarer than those of the failing run.

const million = 1_000_000

// odds say how much better than its declared probability a streak explains the latest outcomes of a series: each like outcome
// is taken to be forced half of the time. This is Page's CUSUM test, in fixed point. Chance reaches odds of n at most once in n outcomes.
type odds uint64

const (
	even     odds = 1 << 10
	everyday      = 100 * even // any run may have so much luck: 11 heads in a row, or 2 losses at 10%
	mostOdds odds = 1 << 40
)

// add accounts for an outcome. A hit belongs to the streak, and has a probability in parts per million.
func (o *odds) add(hit bool, ppm int64) {
	if !hit {
		*o /= 2
		return
	}
	p := odds(min(max(ppm, 1), million))
	*o = min(max(*o, even)*(million+p)/(2*p), mostOdds)
}

// A topic is what a random decision is about: a draw of some name, or a fate of some type of message.
type topic struct {
	name    string
	purpose sim.Purpose
}

// A seriesKey names the outcomes of a topic on one node or link or, without nodes, on all.
type seriesKey struct {
	topic
	node, peer sim.NodeID
}

func ofSyncs(node sim.NodeID) seriesKey {
	return seriesKey{topic: topic{purpose: sim.ForLatency}, node: node}
}

// A series has the streaks of a seriesKey. Fates of messages have only the first.
type series struct {
	key      seriesKey
	streaks  [7]odds
	most     odds
	previous int64    // the latest outcome of a draw, plus one
	lostFrom sim.Time // when the first of its latest consecutive losses was sent, plus one
}

// luck measures the streaks of a run. It keeps its memory from one run to the next.
type luck struct {
	index  map[seriesKey]int
	series []series
	outage sim.Time // the longest time for which a link has lost all messages of a type

	values     map[namedValue]bool // from large ranges
	collisions int                 // among those
	durations  int64               // that were drawn
}

// An allowance is the luck that a run may have.
type allowance struct {
	streaks    map[topic]odds
	outage     sim.Time
	collisions int
}

func (l *luck) reset() {
	for i := range l.series {
		l.series[i] = series{key: l.series[i].key}
	}
	l.outage, l.collisions, l.durations = 0, 0, 0
	clear(l.values)
}

// of returns a series, which is valid until the next call.
func (l *luck) of(key seriesKey) *series {
	i, known := l.index[key]
	if !known {
		if l.index == nil {
			l.index = map[seriesKey]int{}
		}
		i = len(l.series)
		l.index[key] = i
		l.series = append(l.series, series{key: key})
	}
	return &l.series[i]
}

// allowance is the luck of the latest run.
func (l *luck) allowance() allowance {
	a := allowance{map[topic]odds{}, l.outage, l.collisions}
	for i := range l.series {
		s := &l.series[i]
		a.streaks[s.key.topic] = max(a.streaks[s.key.topic], s.most)
	}
	return a
}

// exceeds reports whether the latest run has more luck than is allowed. An outage may always last as long as a fault.
func (l *luck) exceeds(a *allowance, longestFault sim.Time) bool {
	for i := range l.series {
		if s := &l.series[i]; s.most > everyday && s.most > a.streaks[s.key.topic] {
			return true
		}
	}
	return l.outage > max(longestFault, a.outage) || l.collisions > a.collisions
}

func (s *series) add(streak int, hit bool, ppm int64) {
	s.streaks[streak].add(hit, ppm)
	s.most = max(s.most, s.streaks[streak])
}

// split adds an outcome to two streaks: that of an event, and that of its opposite.
func (s *series) split(streak int, hit bool, ppm int64) {
	s.add(streak, hit, ppm)
	s.add(streak+1, !hit, million-ppm)
}

// pick adds one of n equally likely outcomes to the streaks of low and of high values.
func (s *series) pick(v, n int64) {
	for i, eighths := range [...]int64{1, 4, 7} {
		cut := min(max(n*eighths/8, 1), n-1)
		s.split(2*i, v < cut, cut*million/n)
	}
}

// repeat adds a value of some probability to the streak of repetitions.
func (s *series) repeat(v, ppm int64) {
	s.add(6, v+1 == s.previous, ppm)
	s.previous = v + 1
}

// noteValue counts the values that an earlier draw of their name has had, if they are as rare as one of 65,536.
func (l *luck) noteValue(v namedValue, ppm int64) {
	if ppm > million>>16 {
		return
	}
	if l.values[v] {
		l.collisions++
	}
	if l.values == nil {
		l.values = map[namedValue]bool{}
	}
	l.values[v] = true
}

// rank gives a value its place among n equally likely ones, and says how likely the value itself is. A duration that
// fills many places, such as the cap of a distribution, gets each of them in turn.
func (l *luck) rank(o *sim.Outcomes, v int64) (place, n, ppm int64) {
	switch {
	case o.Kind == sim.Value:
		const stride = 618_033 // a million over the golden ratio
		l.durations++
		place = int64(o.Dist.Below(time.Duration(v)))
		ppm = int64(o.Dist.Below(time.Duration(v+1))) - place
		return place + l.durations*stride%million*ppm/million, million, ppm
	case o.N > million:
		hi, lo := bits.Mul64(uint64(v), million)
		scaled, _ := bits.Div64(hi, lo, uint64(o.N))
		return int64(scaled), million, 0
	}
	return v, o.N, million / o.N
}

// noteDraw accounts for the value of a draw.
func (l *luck) noteDraw(id *sim.Identity, o *sim.Outcomes, v int64) {
	keys := [...]seriesKey{{topic: topic{id.Name, id.Purpose}}, {topic: topic{id.Name, id.Purpose}, node: id.Node}}
	if o.Kind == sim.Chance {
		for _, key := range keys {
			l.of(key).split(0, v == 1, int64(o.PPM))
		}
		return
	}
	place, n, ppm := l.rank(o, v)
	if ppm == million { // it has no choice
		return
	}
	l.noteValue(namedValue{id.Name, v}, ppm)
	for _, key := range keys {
		s := l.of(key)
		s.pick(place, n)
		s.repeat(v, ppm)
	}
}

// noteFate accounts for something that has happened to a message or a sync, or has not.
func (l *luck) noteFate(key seriesKey, happened bool, ppm int64) {
	l.of(key).add(0, happened, ppm)
	l.of(seriesKey{topic: key.topic}).add(0, happened, ppm)
}

// noteDuration accounts for how long a message or a sync has taken. What a fault may add to that is no luck.
func (l *luck) noteDuration(key seriesKey, took sim.Time, s *span) {
	if !s.hasTail || took > s.most { // that is a debt
		return
	}
	ppm := int64(million) // that it takes at least as long
	if own := took - s.added(); own > s.usual {
		ppm -= int64(s.dist.Below(time.Duration(own)))
	}
	l.noteFate(key, ppm <= million/8, ppm)
}

// noteOutage accounts for a message that a fault has lost, or has not.
func (l *luck) noteOutage(key seriesKey, lost bool, sent sim.Time) {
	s := l.of(key)
	switch {
	case !lost:
		s.lostFrom = 0
	case s.lostFrom == 0:
		s.lostFrom = sent + 1
	default:
		l.outage = max(l.outage, sent+1-s.lostFrom)
	}
}

// noteFates accounts for the messages of a schedule that has ended.
func (p *player) noteFates() {
	outages := p.loses && !p.Model.Rounds.Lasting
	if !outages && !p.LosesByChance() && p.duplicatePPM == 0 && !p.message.hasTail {
		return
	}
	for i := 1; i < len(p.messages); i++ {
		m := &p.messages[i]
		if m.From == m.To {
			continue
		}
		key := func(purpose sim.Purpose) seriesKey {
			return seriesKey{topic{p.World.Trace().Names[m.Name].Name, purpose}, sim.NodeID(m.From), sim.NodeID(m.To)}
		}
		lost := m.inFlight() && m.missable == 0 && p.isLost(m)
		if p.needsLuck(m) {
			p.luck.noteFate(key(sim.ForLoss), lost, p.lossPPM)
		} else if outages {
			p.luck.noteOutage(key(sim.ForLoss), lost, m.sent)
		}
		if p.duplicatePPM > 0 {
			p.luck.noteFate(key(sim.ForDuplicate), m.taken > 1, p.duplicatePPM)
		}
		for _, at := range m.arrivals[:m.taken] {
			p.luck.noteDuration(key(sim.ForLatency), at-m.sent, &p.message)
		}
		if m.inFlight() && m.missable == 0 && !lost {
			p.luck.noteDuration(key(sim.ForLatency), p.arrival(m)-m.sent, &p.message)
		}
	}
}
