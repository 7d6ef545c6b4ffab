package minimize

import (
	"cmp"
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/evidence"
	"distsim/internal/plan/faultkind"
	"distsim/sim"
)

// A span is how long something takes: at least, usually, at most without a fault, and at most.
type span struct {
	least, usual, healthy, most sim.Time
	dist                        sim.Dist // without a fault
	hasTail                     bool     // its long times are rarer than its short ones
}

// added is how much a fault may add.
func (s *span) added() sim.Time { return s.most - s.healthy }

// possible is a time, or else the longest if that is skipped.
func (s *span) possible(took sim.Time) sim.Time {
	if s.isSkipped(took) {
		return s.healthy
	}
	return took
}

// isSkipped reports whether a time lies between the two modes of a distribution, where no fault can put it either.
func (s *span) isSkipped(took sim.Time) bool {
	return took > s.least && took < s.most && !s.dist.Gives(time.Duration(took-s.added()), time.Duration(took))
}

// limits are what the fault model lets a schedule do.
type limits struct {
	model faults.Model
	least map[string]time.Duration // by kind of fault
	most  sim.Time                 // that a fault lasts

	message, sync         span
	leastPause, downtime  sim.Time
	fifo                  bool
	net                   sim.NetConfig
	allOrNone             bool                // as in evidence.Minimize
	loses, duplicates     bool                // single messages
	lossPPM, duplicatePPM int64               // how often that happens, if only chance can do it to some messages; otherwise 0
	cutsServers           bool                // some fault loses all messages between two servers
	collided              map[namedValue]bool // from a large range, in the failing run
	nodes                 []nodeLimits
}

type nodeLimits struct {
	id                      sim.NodeID
	pause                   faults.Fault // of this node
	pauses, crashes, quotas bool
}

func limitsOf(s Stage, ask *evidence.Minimize) *limits {
	m := *s.Model
	if m.CrashModels == nil {
		m.CrashModels = []sim.CrashModel{sim.LoseAll}
	}
	delays := m.Delays(s.Net, s.Disk)
	l := &limits{
		model: m, least: ask.Least,
		most:        sim.Time(cmp.Or(max(m.Most, m.Long, m.Least), 3*time.Second)),
		message:     spanOf(s.Net.Latency, delays.Message),
		sync:        spanOf(s.Disk.Sync, delays.Sync),
		leastPause:  sim.Time(ask.Least["pause"]),
		downtime:    sim.Time(max(ask.Least["crash"], m.MinDowntime)),
		net:         s.Net,
		allOrNone:   ask.AllOrNone,
		fifo:        s.Net.FIFO,
		cutsServers: slices.ContainsFunc(faultkind.In[faults.Kind](faultkind.Cuts), m.Allows), // only with isolate does every planner cut off clients too
		collided:    map[namedValue]bool{},
	}
	l.allowBackgroundLoss(false)
	state := s.World.Internals().State()
	for _, id := range append(s.World.Servers(), s.World.Clients()...) {
		pause := faults.Pause{Target: faults.On(id)}
		l.nodes = append(l.nodes, nodeLimits{
			id:      id,
			pause:   pause,
			pauses:  allows(&m, pause, 0),
			crashes: allows(&m, faults.Crash{Target: faults.On(id), Model: m.CrashModels[0]}, 0),
			quotas:  id.IsClient() && uint32(id) != state.Client && uint32(id) != state.Probe && s.Plan.Workload == nil && !ask.NoQuotas,
		})
	}
	return l
}

// allowBackgroundLoss sets whether the search may use the losses and duplicates of the network itself, besides those of
// faults. It reports whether that changes anything. They are the last resort, since dozens of random losses would take
// the place of one partition.
func (l *limits) allowBackgroundLoss(use bool) bool {
	loses, duplicates := l.loses, l.duplicates
	l.loses = !l.fifo && (l.model.Allows("loss") || use && l.net.Loss > 0)
	l.duplicates = !l.fifo && (l.model.Allows("duplicate") || use && l.net.Duplicate > 0)
	l.lossPPM, l.duplicatePPM = 0, 0
	if l.loses && !l.model.Allows("isolate") && !l.model.Rounds.Omission {
		l.lossPPM = max(1, int64(l.net.Loss)+l.rateOf("loss", l.model.LossPPM)+l.rateOf("corrupt", l.model.CorruptPPM))
	}
	if l.duplicates && !(l.model.Allows("straggler") && l.model.Allows("duplicate")) {
		l.duplicatePPM = max(1, int64(l.net.Duplicate)+l.rateOf("duplicate", l.model.DuplicatePPM))
	}
	return l.loses != loses || l.duplicates != duplicates
}

// rateOf is the bound of a kind of fault, or 0 if the model does not allow it.
func (l *limits) rateOf(kind faults.Kind, ppm int64) int64 {
	if !l.model.Allows(kind) {
		return 0
	}
	return ppm
}

// hasDeadlines reports whether some messages must arrive in time, unless they are lost by chance.
func (l *limits) hasDeadlines() bool { return !l.loses || l.losesByChance() }

// hasDeadline is that for one message.
func (l *limits) hasDeadline(m *message) bool { return !l.loses || l.needsLuck(m) }

// losesByChance reports whether some losses are a matter of luck.
func (l *limits) losesByChance() bool { return l.lossPPM > 0 }

// needsLuck reports whether the loss of a message is, since no fault cuts its link.
func (l *limits) needsLuck(m *message) bool {
	return l.losesByChance() && !(l.cutsServers && sim.NodeID(m.From).IsServer() && sim.NodeID(m.To).IsServer())
}

func spanOf(d sim.Dist, most time.Duration) span {
	hasTail := d.Below(d.Min()+(d.Max()-d.Min())/2) > million/10*6
	return span{sim.Time(d.Min()), sim.Time(d.Usual()), sim.Time(d.Max()), sim.Time(most), d, hasTail}
}

func allows(m *faults.Model, f faults.Fault, length time.Duration) bool {
	return m.Check([]faults.Entry{{Fault: f, For: length}}) == nil
}

// expresses reports whether the order and the times of steps say all that a fault does.
func (l *limits) expresses(f faults.Fault) bool {
	if faultkind.Is(f.Kind(), faultkind.OnlyTiming) {
		return true
	}
	switch f.Kind() {
	case "filter":
		return l.loses && !l.losesByChance()
	case "corrupt":
		return l.loses && !l.model.Undetected
	}
	return l.loses && faults.Cuts(f.Kind())
}

// faultOf is an entry as a step has it.
func (l *limits) faultOf(e faults.Entry) *fault {
	allUp := l.model
	allUp.MaxDown = 0
	return &fault{
		Fault:   e.Fault,
		forever: e.For == 0,
		lasting: e.For == 0 || (l.model.Most > 0 || sim.Time(e.For) > l.most) && allows(&l.model, e.Fault, faults.MaxDuration),
		stops:   !allows(&allUp, e.Fault, 0),
	}
}
