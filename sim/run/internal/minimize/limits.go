package minimize

import (
	"cmp"
	"time"

	"distsim/faults"
	"distsim/internal/evidence"
	"distsim/sim"
)

// A span is how long something takes: at least, usually, at most without a fault, and at most.
type span struct{ least, usual, healthy, most sim.Time }

// limits are what the fault model lets a schedule do.
type limits struct {
	model faults.Model
	least map[string]time.Duration // by kind of fault
	most  sim.Time                 // that a fault lasts

	message, sync        span
	leastPause, downtime sim.Time
	fifo                 bool
	net                  sim.NetConfig
	allOrNone            bool // as in evidence.Minimize
	loses, duplicates    bool // single messages
	nodes                []nodeLimits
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
		most:       sim.Time(cmp.Or(max(m.Most, m.Long, m.Least), 3*time.Second)),
		message:    spanOf(s.Net.Latency, delays.Message),
		sync:       spanOf(s.Disk.Sync, delays.Sync),
		leastPause: sim.Time(ask.Least["pause"]),
		downtime:   sim.Time(max(ask.Least["crash"], m.MinDowntime)),
		net:        s.Net,
		allOrNone:  ask.AllOrNone,
		fifo:       s.Net.FIFO,
	}
	l.useWeather(false)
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

// useWeather says whether the losses and duplicates of the network itself count, beside those of faults. It reports whether
// that changes anything. They are the last resort, since dozens of chance losses would stand for one partition.
func (l *limits) useWeather(use bool) bool {
	loses, duplicates := l.loses, l.duplicates
	l.loses = !l.fifo && (l.model.Allows("loss") || use && l.net.Loss > 0)
	l.duplicates = !l.fifo && (l.model.Allows("duplicate") || use && l.net.Duplicate > 0)
	return l.loses != loses || l.duplicates != duplicates
}

func spanOf(d sim.Dist, most time.Duration) span {
	return span{sim.Time(d.Min()), sim.Time(d.Usual()), sim.Time(d.Max()), sim.Time(most)}
}

func allows(m *faults.Model, f faults.Fault, length time.Duration) bool {
	return m.Check([]faults.Entry{{Fault: f, For: length}}) == nil
}

// expresses reports whether the order and the times of steps say all that a fault does.
func (l *limits) expresses(f faults.Fault) bool {
	switch f.Kind() {
	case "pause", "slow", "disk_stall", "loss", "duplicate", "delay", "reorder", "straggler", "hold", "clog", "swizzle_clog", "bandwidth":
		return true
	case "partition", "partition_one_way", "isolate", "bridge", "majorities_ring", "flap", "filter":
		return l.loses
	case "corrupt":
		return l.loses && !l.model.Undetected
	}
	return false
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
