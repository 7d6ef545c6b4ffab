package reenact

import (
	"cmp"
	"slices"
	"time"

	"distsim/faults"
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

// Restrictions are what a schedule must respect besides the fault model.
type Restrictions struct {
	Least     map[string]time.Duration // as in faults.Bounds
	NoQuotas  bool                     // no client may get a quota
	AllOrNone bool                     // no client may get a quota other than 0
}

// limits are what the fault model lets a schedule do.
type limits struct {
	Model faults.Model
	least map[string]time.Duration // by kind of fault
	Most  sim.Time                 // that a fault lasts

	message, sync         span
	leastPause, downtime  sim.Time
	fifo                  bool
	net                   sim.NetConfig
	allOrNone             bool                // as in Restrictions
	loses, duplicates     bool                // single messages
	lossPPM, duplicatePPM int64               // how often that happens, if only chance can do it to some messages; otherwise 0
	cutsServers           bool                // some fault loses all messages between two servers
	collided              map[namedValue]bool // from a large range, in the failing run
	Nodes                 []nodeLimits
}

type nodeLimits struct {
	ID                      sim.NodeID
	pause                   faults.Fault // of this node
	Pauses, crashes, quotas bool
}

func limitsOf(s Stage, r Restrictions) *limits {
	m := *s.Model
	if m.CrashModels == nil {
		m.CrashModels = []sim.CrashModel{sim.LoseAll}
	}
	delays := m.Delays(s.Net, s.Disk)
	l := &limits{
		Model: m, least: r.Least,
		Most:        sim.Time(cmp.Or(max(m.Most, m.Long, m.Least), 3*time.Second)),
		message:     spanOf(s.Net.Latency, delays.Message),
		sync:        spanOf(s.Disk.Sync, delays.Sync),
		leastPause:  sim.Time(r.Least["pause"]),
		downtime:    sim.Time(max(r.Least["crash"], m.MinDowntime)),
		net:         s.Net,
		allOrNone:   r.AllOrNone,
		fifo:        s.Net.FIFO,
		cutsServers: slices.ContainsFunc(faultkind.In[faults.Kind](faultkind.Cuts), m.Allows), // only with isolate does every planner cut off clients too
		collided:    map[namedValue]bool{},
	}
	l.AllowBackgroundLoss(false)
	state := s.World.Internals().State()
	for _, id := range append(s.World.Servers(), s.World.Clients()...) {
		pause := faults.Pause{Target: faults.On(id)}
		l.Nodes = append(l.Nodes, nodeLimits{
			ID:      id,
			pause:   pause,
			Pauses:  allows(&m, pause, 0),
			crashes: allows(&m, faults.Crash{Target: faults.On(id), Model: m.CrashModels[0]}, 0),
			quotas:  id.IsClient() && uint32(id) != state.Client && uint32(id) != state.Probe && s.Plan.Workload == nil && !r.NoQuotas,
		})
	}
	return l
}

// AllowBackgroundLoss sets whether the search may use the losses and duplicates of the network itself, besides those of
// faults. It reports whether that changes anything. They are the last resort, since dozens of random losses would take
// the place of one partition.
func (l *limits) AllowBackgroundLoss(use bool) bool {
	loses, duplicates := l.loses, l.duplicates
	l.loses = !l.fifo && (l.Model.Allows("loss") || use && l.net.Loss > 0)
	l.duplicates = !l.fifo && (l.Model.Allows("duplicate") || use && l.net.Duplicate > 0)
	l.lossPPM, l.duplicatePPM = 0, 0
	if l.loses && !l.Model.Allows("isolate") && !l.Model.Rounds.Omission {
		l.lossPPM = max(1, int64(l.net.Loss)+l.rateOf("loss", l.Model.LossPPM)+l.rateOf("corrupt", l.Model.CorruptPPM))
	}
	if l.duplicates && !(l.Model.Allows("straggler") && l.Model.Allows("duplicate")) {
		l.duplicatePPM = max(1, int64(l.net.Duplicate)+l.rateOf("duplicate", l.Model.DuplicatePPM))
	}
	return l.loses != loses || l.duplicates != duplicates
}

// rateOf is the bound of a kind of fault, or 0 if the model does not allow it.
func (l *limits) rateOf(kind faults.Kind, ppm int64) int64 {
	if !l.Model.Allows(kind) {
		return 0
	}
	return ppm
}

// HasDeadlines reports whether some messages must arrive in time, unless they are lost by chance.
func (l *limits) HasDeadlines() bool { return !l.loses || l.LosesByChance() }

// hasDeadline is that for one message.
func (l *limits) hasDeadline(m *message) bool { return !l.loses || l.needsLuck(m) }

// LosesByChance reports whether some losses are a matter of luck.
func (l *limits) LosesByChance() bool { return l.lossPPM > 0 }

// needsLuck reports whether the loss of a message is, since no fault cuts its link.
func (l *limits) needsLuck(m *message) bool {
	return l.LosesByChance() && !(l.cutsServers && sim.NodeID(m.From).IsServer() && sim.NodeID(m.To).IsServer())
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
		return l.loses && !l.LosesByChance()
	case "corrupt":
		return l.loses && !l.Model.Undetected
	}
	return l.loses && faults.Cuts(f.Kind())
}

// faultOf is an entry as a step has it.
func (l *limits) faultOf(e faults.Entry) *Fault {
	allUp := l.Model
	allUp.MaxDown = 0
	return &Fault{
		Fault:   e.Fault,
		forever: e.For == 0,
		lasting: e.For == 0 || (l.Model.Most > 0 || sim.Time(e.For) > l.Most) && allows(&l.Model, e.Fault, faults.MaxDuration),
		stops:   !allows(&allUp, e.Fault, 0),
	}
}
