package faults

import (
	"strconv"
	"time"

	"distsim/sim"
)

// ClockSlew corrects the clocks of nodes gradually, as adjtime and time servers do instead of a jump:
// wall and monotonic clocks run PPM parts per million fast until they have gained By, or slow until
// they have lost it. Then the slew ends by itself.
//
// Healing before that, by `for` or at the end of the fault phase, restores the rate. What the clocks
// have gained remains in both cases.
//
// A slew takes By·10⁶/PPM of true time. It waits while the clocks are frozen. Slews of a
// node add up, also with its drift. A clock whose rate would be negative stands still,
// and the slew loses that time. Timers keep their deadlines on the local clock. Clocks
// survive crashes, and so does the slew; messages in flight are not affected.
type ClockSlew struct {
	Target Target
	By     time.Duration
	PPM    int64 // 0: 500
}

// defaultSlewPPM is how fast a slew is that does not say: 500 ppm, as adjtime(3) and ntpd
// have it. At that rate a second takes 2000.
const defaultSlewPPM = 500

// maxSlew lets a slew at most halve the rate: one by itself never stops a clock.
const maxSlew = million / 2

func (ClockSlew) Kind() Kind       { return "clock_slew" }
func (f ClockSlew) String() string { return spell(f) }
func (f ClockSlew) tells() string {
	return clocks("the", f.Target, "is", "are") + " slewed by " + f.By.String()
}

func (f ClockSlew) visit(v fieldVisitor) Fault {
	v.Target(&f.Target)
	v.Duration("by", &f.By)
	v.Int("ppm", &f.PPM)
	return f
}

func (f ClockSlew) validate() error {
	if f.PPM < 0 || f.PPM > maxSlew {
		return outside("ppm", f.PPM, "1 … %d (parts per million; the sign of by gives the direction)", maxSlew)
	}
	return firstError(checkShift(f.By, "how much the clocks gain or lose"), f.Target.required())
}

// otherwise is what ppm is where it is left out.
func (ClockSlew) otherwise(field string) string {
	return map[string]string{"ppm": strconv.Itoa(defaultSlewPPM)}[field]
}

func (f ClockSlew) ppm() int64 {
	if f.PPM == 0 {
		return defaultSlewPPM
	}
	return f.PPM
}

func (ClockSlew) blocked(*arena) error { return nil }

func (f ClockSlew) apply(s *arena) func() {
	over, working := s.over, len(f.Target.Known())
	done := func() {
		if working--; working == 0 {
			over()
		}
	}
	return s.onEachClock(f.Target.Known(), func(id sim.NodeID) func() {
		return s.slew(id, int64(f.By), f.ppm(), done)
	})
}

func (f ClockSlew) within(m Model) error {
	return firstError(atMost("by", f.By, m.Step), atMost("ppm", f.ppm(), m.SlewPPM))
}

func (f ClockSlew) load() int64       { return f.ppm() }
func (ClockSlew) bound(m Model) int64 { return m.SlewPPM }

// weaker proposes to gain less, at the same rate or at a lower one.
func (f ClockSlew) weaker() []Fault {
	var out []Fault
	for _, by := range halves(f.By) {
		out = append(out, ClockSlew{f.Target, by, f.PPM})
	}
	for _, ppm := range halves(f.PPM) {
		out = append(out, ClockSlew{f.Target, f.By, ppm})
	}
	return out
}

// needs asks last for a slew that gains the least that is drawn while it lasts.
func (ClockSlew) needs(m Model) []need {
	_, longest := m.lengths()
	gains := longest / million * time.Duration(min(m.SlewPPM, maxSlew))
	return []need{
		atLeast("Step", m.Step, time.Millisecond),
		atLeast("SlewPPM", m.SlewPPM, 1),
		{"Most", "1ms/SlewPPM or more", longest, gains >= time.Millisecond},
	}
}

// draw lets it gain at most what it can while the longest fault lasts: some are
// through before they heal, some are not.
func (ClockSlew) draw(d *dice) Fault {
	most := min(d.model.SlewPPM, maxSlew)
	ppm := most - d.countdown("ppm", (most+1)/2)
	_, longest := d.model.lengths()
	by := d.shift(min(d.model.Step, longest/million*time.Duration(ppm)))
	if by == 0 {
		return nil
	}
	return ClockSlew{d.aim(4, 0), by, ppm}
}
