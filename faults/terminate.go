package faults

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/internal/guests"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

// Terminate stops nodes as systemd, Docker and Kubernetes do. A guest is sent SIGTERM, and runs its shutdown code. It
// is killed after Grace, or when the fault heals if that comes first. Until then it may exit with any status, but a
// panic is a failure. A guest that does not handle SIGTERM ends at once, and so does a node that is not a guest. Writes
// that reached the operating system are kept, and the process's connections are closed.
//
// Healing starts the node again, unless it has already restarted. Planners generate the fault only in worlds with
// guests as servers, and not if the fault model has a minimum downtime.
//
// A Compose service is sent its stop_signal. If Grace is not set, its stop_grace_period applies. Healing does not
// shorten that period: the service starts again once it has ended.
type Terminate struct {
	Target Target
	Grace  time.Duration
}

// defaultGrace is that of Kubernetes.
const defaultGrace = 30 * time.Second

// hasServices reports whether the nodes of a world are those of a Compose file.
func hasServices(w *sim.World) bool { return settings.Of(w).Stops != nil }

// stopOf says how a node is stopped, and whether it is a Compose service.
func stopOf(w *sim.World, id sim.NodeID) (stop settings.Stop, isService bool) {
	if stop, ok := settings.Of(w).Stops[uint32(id)]; ok {
		return stop, true
	}
	signal := guests.SIGTERM
	if m := w.Internals().Guest(uint32(id)); m.HasImage() {
		signal = cmp.Or(m.Programs[0].StopSignal, signal)
	}
	return settings.Stop{Signal: signal, Name: guests.SignalName(signal), Grace: defaultGrace}, false
}

func (Terminate) Kind() Kind       { return "terminate" }
func (f Terminate) String() string { return spell(f) }
func (f Terminate) tells() string  { return f.tellsOf("SIGTERM") }

func (f Terminate) tellsOf(signal string) string {
	return people(f.Target.Known()) + verb(f.Target, " is", " are") + " sent " + signal
}

// tellsIn names the signals that the victims get in a world.
func (f Terminate) tellsIn(w *sim.World) string {
	var signals []string
	for _, id := range f.Target.Known() {
		if stop, _ := stopOf(w, id); !slices.Contains(signals, stop.Name) {
			signals = append(signals, stop.Name)
		}
	}
	return f.tellsOf(cmp.Or(strings.Join(signals, " and "), "SIGTERM"))
}

func (f Terminate) visit(v fieldVisitor) Fault {
	v.Target(&f.Target)
	v.Duration("grace", &f.Grace)
	return f
}

func (f Terminate) otherwise(field string) string {
	return map[string]string{"grace": defaultGrace.String()}[field]
}

func (f Terminate) validate() error {
	if f.Grace < 0 || f.Grace > MaxDuration {
		return outside("grace", f.Grace, "0s … %v", maxDurationText())
	}
	return f.Target.required()
}

func (f Terminate) blocked(s *arena) error { return s.allDown(f.Target.Known()) }

func (f Terminate) apply(s *arena) func() {
	return onEach(s.up(f.Target.Known()), func(id sim.NodeID) func() {
		return inTurn([]func(){s.terminate(id, f.Grace), Crash{}.struck(s, id)})
	})
}

// terminate asks a process to end, and kills it after a grace period, or when heal is called. A Compose service
// keeps its grace period, and starts again after it.
func (s *arena) terminate(id sim.NodeID, grace time.Duration) (heal func()) {
	w := s.world
	stop, isService := stopOf(w, id)
	if p, ok := w.Node(id).(guests.Process); !ok || !p.Terminate(stop.Signal) {
		w.Terminate(id)
		return func() {}
	}
	inc, machine := w.Incarnation(id), w.Internals().Guest(uint32(id))
	lives := func() bool { return w.Up(id) && w.Incarnation(id) == inc }
	kill := func() {
		if !lives() {
			return
		}
		w.Terminate(id)
		if machine.Overstays {
			w.Restart(id)
		}
	}
	w.After(sim.Time(cmp.Or(grace, stop.Grace)), func(*sim.World) { kill() })
	if !isService {
		return kill
	}
	return func() {
		if lives() {
			machine.Overstays = true
		}
	}
}

func (f Terminate) stops() Target { return f.Target }

func (Terminate) within(m Model) error {
	if m.MinDowntime > 0 {
		return fmt.Errorf("a node may restart at once after SIGTERM, but must stay down for %v", m.MinDowntime)
	}
	return nil
}

func (Terminate) weaker() []Fault { return nil }

// draw sometimes kills the process in the middle of its shutdown, unless the grace periods are those of a Compose file.
func (Terminate) draw(d *dice) Fault {
	f := Terminate{Target: d.aim(4, 2)}
	if _, most := d.model.lengths(); d.below("impatient", 4) == 3 && !d.services {
		f.Grace = max(grain, d.round(d.span("grace", most/64)))
	}
	return f
}

// terminable reports whether planners generate Terminate in a world. For other nodes it would be one more crash.
func (m Model) terminable(w *sim.World) bool {
	return w.Internals().Takes().Processes && m.MinDowntime == 0 && len(guestsAmong(w, w.Servers())) > 0
}
