package faults

import (
	"slices"
	"time"

	"distsim/sim"
)

// The mixed planner lets all patterns overlap, such as restarts, stopped clients and outages, while some messages are lost
// and others are late. It is for bugs that need faults of unrelated kinds at once.

// useMixed reports whether the model allows any pattern or scene.
func (st *style) useMixed(m Model, w *sim.World, r *stream) (ok bool) {
	for _, p := range patterns() {
		if !p.isDense() && p.possible(m, w) {
			copies := oneOf(r, 0, 1, 1, 3) * min(p.weight/4+1, 2)
			st.patterns = append(st.patterns, slices.Repeat([]*pattern{p}, copies)...)
		}
	}
	if st.patterns == nil {
		return st.useScenes(m, w)
	}
	st.drawRepetition(r)
	st.steps = oneOf(r, 2, 4, 8, 16)
	st.overlap = oneOf(r, 50, 100)
	st.mixed = true
	return true
}

// mostPeriods keeps a plan short, although the fault phase may be far longer than the clients need.
const mostPeriods = 64

// unreliableNetwork is the timed faults of the mixed planner. They follow each other, since the model limits their length.
func (st *style) unreliableNetwork(m Model, w *sim.World, chaos time.Duration) []Entry {
	plan := []Entry{}
	if w.Net().FIFO {
		return plan
	}
	r := &st.rand
	var each []Fault
	if ppm := min(m.LossPPM, oneOf[int64](r, 0, 0, 50_000, 150_000)); ppm > 0 && m.Allows("loss") {
		each = append(each, Loss{PPM: ppm})
	}
	if ppm := oneOf[int64](r, 0, 100_000, 300_000, 600_000); ppm > 0 && m.Allows("reorder") {
		each = append(each, Reorder{ppm, m.Window / oneOf[time.Duration](r, 1, 2, 4, 16), Scope{}})
	}
	each = slices.DeleteFunc(each, func(f Fault) bool { return f.validate() != nil }) // the window may be too short to divide
	_, most := m.lengths()
	period := most + time.Duration(tick)
	for n := time.Duration(0); n < mostPeriods && n*period < chaos; n++ {
		for _, f := range each {
			plan = append(plan, Entry{Fault: f, At: sim.Time(n * period), For: most})
		}
	}
	return plan
}
