package delve

import (
	_ "embed"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"regexp"
	"slices"
	"strings"

	"distsim/internal/describe/nodenames"
	"distsim/internal/guests"
	"distsim/internal/run"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// InGuest reports whether a record of a run belongs to a Go guest.
func InGuest(r *run.Result, record uint64) bool {
	at := r.Trace.At(record)
	return at != nil && slices.Contains(r.GoGuests, at.Node)
}

// CheckGuest says why [Guest] cannot stop a run at a record, or returns nil.
func CheckGuest(r *run.Result, record uint64) error {
	switch at := r.Trace.At(record); {
	case !r.Evidence().Packets:
		return errDetached
	case at == nil:
		return fmt.Errorf("the run ends at record %d", r.Trace.Len)
	case at.Node == 0:
		return fmt.Errorf("that record (%v) belongs to no node; choose one of a Go guest, such as a log line", at.Kind)
	case !InGuest(r, record):
		return fmt.Errorf("%v is no Go guest. Delve cannot attach to a native program, and a handler needs the simulator itself under Delve; choose a record of a Go guest", at.Node)
	}
	return Installed()
}

// Guest repeats a run, which kept its records, and gives the terminal to Delve at a record of a Go guest. The simulator
// waits for the guest, so no virtual time passes while that is stopped.
func Guest(usual *run.Result, record uint64, rerun func(sim.Observer) (*run.Result, error), notes io.Writer) error {
	if err := CheckGuest(usual, record); err != nil {
		return err
	}
	if info, err := os.Stdin.Stat(); err != nil || isNull(info) {
		return errors.New("there is no input for Delve, as under go test; run 'simctl replay PLAN --break RECORD' in a terminal")
	}
	at := usual.Trace.At(record)
	f, err := rehearse(usual, at, rerun)
	if err != nil {
		return err
	}
	note := fmt.Sprintf("Stopping %v for record #%d, in its step #%d at %s.", at.Node, record, f.stop.begins, phrase.Seconds(usual.Trace.At(f.stop.begins).At))
	nodenames.Of(usual.Trace).Replace(&note)
	fmt.Fprintln(notes, note)
	signal.Ignore(os.Interrupt) // Ctrl-C is Delve's
	f = &follower{node: f.node, unoptimized: f.unoptimized, stop: f.stop}
	if _, err = rerun(f); f.session == nil {
		return errors.Join(errors.New("the run did not reach that step again"), err)
	}
	return <-f.session // the run has an error if the user has let Delve kill the guest
}

func isNull(info os.FileInfo) bool {
	null, err := os.Stat(os.DevNull)
	return err == nil && os.SameFile(info, null)
}

// rehearse finds a build for the debugger that gives the usual run, and where to stop it.
func rehearse(usual *run.Result, at *sim.Record, rerun func(sim.Observer) (*run.Result, error)) (*follower, error) {
	for _, unoptimized := range []bool{true, false} {
		f := &follower{node: at.Node, unoptimized: unoptimized, record: at.Seq}
		switch r, err := rerun(f); {
		case err != nil:
			return nil, err
		case r.Hash != usual.Hash:
		case f.stop.step == 0:
			return nil, fmt.Errorf("the program of %v has not started by then; choose a later record", at.Node)
		default:
			return f, nil
		}
	}
	return nil, errors.New("the build for the debugger gives another run (the trace hash differs); the guest may depend on memory addresses")
}

// A position is a point in the life of a guest's node.
type position struct {
	step    int    // of its program, from 1
	begins  uint64 // the record of that step
	effect  int    // within the step, from 1
	atStart bool   // the program's first own code in the step, with effect as the end of the search
}

// A follower is a guests.Debugger. With a record it finds the stop, and without one it attaches there.
type follower struct {
	node        sim.NodeID
	unoptimized bool
	record      uint64

	begun     uint64 // the record of the latest step of any node
	now, stop position
	session   <-chan error
}

func (f *follower) Guest() (uint32, bool)            { return uint32(f.node), f.unoptimized }
func (*follower) Send(sim.NodeID, sim.Message, bool) {}
func (*follower) EndStep(bool)                       {}

func (f *follower) BeginStep(seq uint64, _ sim.Node, _ sim.Message) bool {
	f.begun = seq
	return true
}

func (f *follower) Step(pid int, packages []guests.Package) (attached bool) {
	f.now = position{step: f.now.step + 1, begins: f.begun, atStart: true}
	switch {
	case f.begun <= f.record:
		f.stop = f.now
	case f.record == 0 && f.now.step == f.stop.step:
		f.session = Attach(pid, f.stop.script(packages))
		return true
	}
	return false
}

func (f *follower) Effect(idle bool) {
	f.now.effect, f.now.atStart = f.now.effect+1, idle
	if f.stop.step == f.now.step && f.stop.atStart {
		f.stop.effect = f.now.effect
	}
}

// Record moves the stop to the call that causes the record. Packets have none: the kernel sends them later.
func (f *follower) Record(seq uint64, c *sim.Core) {
	if seq == f.record && c.Kind != sim.KindSend {
		f.stop = f.now
	}
}

//go:embed guest.star
var guestScript string

func (p position) script(packages []guests.Package) string {
	var lines []string
	own := []string{"main"}
	for _, pkg := range packages {
		if line := Sources(pkg.Module, pkg.ModuleDir); pkg.ModuleDir != "" && !slices.Contains(lines, line) {
			lines = append(lines, line)
		}
		if pkg.Own { // the linker escapes some dots
			own = append(own, strings.ReplaceAll(regexp.QuoteMeta(pkg.Path), `\.`, `(\.|%2e)`))
		}
	}
	return fmt.Sprintf("%sOWN, EFFECT, AT_START = %q, %d, '%t' == 'true'\n%s",
		strings.Join(lines, ""), `^(`+strings.Join(own, "|")+`)\.`, p.effect, p.atStart, guestScript)
}
