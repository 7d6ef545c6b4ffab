package compose

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/faults"
	"distsim/internal/doubt"
	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/guests/container"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/kernel/startup"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

// headStart is how long test commands wait for the own command of a workload that has restarted.
const headStart = sim.Time(time.Second)

// calmPoll is how often suspend-faults.sh looks whether it may return.
const calmPoll = 100 * time.Millisecond

// A scheduler starts the test commands of one run. It implements settings.Scheduler.
type scheduler struct {
	w        *sim.World
	state    *startup.Commands
	facts    *settings.Facts
	line     timeline
	recorded bool // the commands are operations
	runners  []*runner

	steps  []step // of the stage, that have not begun
	jobs   []*job // of the current step, that have not ended
	lastID int
	killed bool // a crash has ended a command
}

// A runner is a workload in one run. It implements container.Listener.
type runner struct {
	*scheduler
	node  *node
	shell container.Shell // of its latest incarnation
	ready bool            // for test commands
	ownID int             // of its own command; 0: that has exited, or it has none
}

// A job is one start of a command.
type job struct {
	*command
	id     int
	runner *runner
	due    sim.Time

	sent, begun bool
	end         func(succeeded bool, how string) // of its operation; may be nil
}

// newScheduler returns nil if there are no templates.
func newScheduler(w *sim.World, templates []template, recorded bool) *scheduler {
	if len(templates) == 0 {
		return nil
	}
	s := &scheduler{w: w, state: &w.Internals().State().Commands, facts: settings.Of(w), line: timelineOf(templates, w.Seed()), recorded: recorded}
	s.facts.Scheduler = s
	return s
}

// add returns the build function of a workload in this run.
func (s *scheduler) add(n *node) func() sim.Node {
	r := &runner{scheduler: s, node: n}
	s.runners = append(s.runners, r)
	s.state.Nodes = append(s.state.Nodes, uint32(n.id))
	return guests.Mark(func() sim.Node {
		incarnation := n.build()
		incarnation.(container.Node).SetListener(r)
		return incarnation
	})
}

func (s *scheduler) AwaitsSetup() bool {
	return s.w.Reached()[guests.SetupComplete] == 0 && slices.ContainsFunc(s.runners, (*runner).setsUp)
}

// setsUp reports whether the workload has a command of its own that has not exited.
func (r *runner) setsUp() bool {
	return len(r.node.service.Command) > 0 && (r.shell == nil || r.ownID != 0)
}

func (s *scheduler) Enter(stage startup.Stage) {
	s.state.Stage = stage
	for _, r := range s.runners {
		r.tellFaults()
	}
	switch stage {
	case startup.First:
		s.noteSilence()
		s.begin(s.line.first)
	case startup.Driving:
		s.begin(s.line.drivers)
	case startup.Last:
		if s.killed {
			s.begin(s.line.afterCrash)
		} else {
			s.begin(s.line.last)
		}
	}
}

func (s *scheduler) noteSilence() {
	if !s.AwaitsSetup() {
		return
	}
	r := s.runners[slices.IndexFunc(s.runners, (*runner).setsUp)]
	m := s.w.Internals().Guest(uint32(r.node.id))
	m.Doubts.Add(doubt.New(doubt.Note, "signal that, or remove the command",
		"%v has a command of its own, so its test commands waited for setup_complete, which no service signalled", r.node.id))
}

func (s *scheduler) Oldest() settings.Command {
	j := slices.MinFunc(s.jobs, func(a, b *job) int { return cmp.Compare(a.due, b.due) })
	return settings.Command{Name: j.name, Node: uint32(j.runner.node.id), Due: time.Duration(j.due)}
}

func (s *scheduler) begin(steps []step) {
	s.steps = steps
	s.advance()
}

// advance begins the next step, if the current one is over.
func (s *scheduler) advance() {
	if len(s.jobs) == 0 && len(s.steps) > 0 {
		for _, start := range s.steps[0] {
			s.schedule(start)
		}
		s.steps = s.steps[1:]
	}
	s.state.Busy = len(s.jobs) > 0
}

func (s *scheduler) schedule(start start) {
	r := s.runners[slices.IndexFunc(s.runners, func(r *runner) bool { return r.node.service == start.service })]
	s.lastID++
	j := &job{command: start.command, id: s.lastID, runner: r, due: s.w.Now() + sim.Time(start.delay)}
	s.jobs = append(s.jobs, j)
	s.w.At(j.due, func(*sim.World) { r.sendDue() })
}

// sendDue orders the shell to start the jobs whose time has come. A node that is down gets them again when it boots.
func (r *runner) sendDue() {
	for _, j := range r.jobs {
		if r.ready && j.runner == r && !j.sent && j.due <= r.w.Now() {
			j.sent = true
			r.shell.Input(fmt.Sprint("run ", j.id, " ", j.path()))
		}
	}
}

// tellFaults lets stop-faults.sh know whether it must wait.
func (r *runner) tellFaults() {
	switch {
	case r.shell == nil:
	case r.state.Stage == startup.Driving:
		r.shell.Input("faults")
	default:
		r.shell.Input("calm")
	}
}

func (r *runner) Booted(shell container.Shell) {
	restarted, hasOwn := r.shell != nil, len(r.node.service.Command) > 0
	r.shell = shell
	r.tellFaults()
	if restarted {
		r.dropKilled()
	} else {
		for _, c := range r.node.workload.commands {
			shell.Reached(guests.NotYet + guests.CommandProbe + c.name)
		}
	}
	if hasOwn {
		r.lastID++
		r.ownID = r.lastID
		shell.Input(fmt.Sprint("own ", r.ownID))
	}
	r.ready = !restarted || !hasOwn
	if !r.ready {
		r.w.After(headStart, func(*sim.World) {
			r.ready = r.ready || r.shell == shell
			r.sendDue()
		})
	}
	r.sendDue()
}

// dropKilled ends the jobs that the previous incarnation has begun. They do not run again.
func (r *runner) dropKilled() {
	for _, j := range slices.Clone(r.jobs) {
		switch {
		case j.runner != r:
		case j.begun:
			r.note(j, "is found killed by the crash")
			r.killed = true
			r.remove(j)
		default:
			j.sent = false
		}
	}
}

func (s *scheduler) remove(j *job) {
	s.jobs = slices.DeleteFunc(s.jobs, func(other *job) bool { return other == j })
	s.advance()
}

// Report takes "suspend SECONDS", "calm", "begin ID" or "end ID STATUS OUTPUT", with the end of a failed command's output in hexadecimal.
func (r *runner) Report(text string) {
	if seconds, ok := strings.CutPrefix(text, "suspend "); ok {
		r.suspendFaults(seconds)
		return
	}
	var what, output string
	var id, status int
	n, _ := fmt.Sscan(text, &what, &id, &status, &output)
	printed, _ := hex.DecodeString(output)
	how := fmt.Sprint("exited with status ", status)
	if what == "end" && n < 3 { // something has killed the shell that waited for it
		status, how = -1, "was killed"
	}
	i := slices.IndexFunc(r.jobs, func(j *job) bool { return j.id == id })
	switch {
	case what == "calm" && r.state.Stage == startup.Driving && !r.facts.Calm:
		r.shell.Log("distsim: ANTITHESIS_STOP_FAULTS ends the fault phase")
		r.facts.Calm = true
	case what == "begin" && i >= 0:
		r.began(r.jobs[i])
	case what == "end" && i >= 0:
		r.ended(r.jobs[i], status, how, printed)
	case what == "end" && id == r.ownID && status == 0:
		r.ownID = 0
	case what == "end" && id == r.ownID:
		r.fail("exit", "the command of "+r.node.name, status, how, printed)
	}
}

// suspendFaults only lets the script return outside the fault phase.
func (r *runner) suspendFaults(seconds string) {
	if r.state.Stage != startup.Driving {
		r.shell.Input("calm")
		return
	}
	d, err := time.ParseDuration(seconds + "s")
	if err != nil || d > faults.MaxDuration { // the script has checked that it is a number
		d = faults.MaxDuration
	}
	r.shell.Log(fmt.Sprint("distsim: ANTITHESIS_STOP_FAULTS suspends the faults for ", d))
	r.w.After(0, func(*sim.World) { r.suspendAfterStops(d) })
}

// suspendAfterStops heals the faults. Their pause counts from when no service is in its grace period, and the script returns.
func (r *runner) suspendAfterStops(d time.Duration) {
	r.facts.Suspend(d)
	if !slices.ContainsFunc(r.w.Internals().Guests(), func(m *guests.Machine) bool { return m.Overstays }) {
		r.shell.Input("calm")
		return
	}
	r.facts.Suspend(d + 2*calmPoll) // the next look of the scheduler, and then that of the script
	r.w.After(sim.Time(calmPoll), func(*sim.World) { r.suspendAfterStops(d) })
}

func (r *runner) began(j *job) {
	j.begun = true
	r.shell.Reached(guests.CommandProbe + j.name)
	r.note(j, guesttrace.CommandBegins)
	if r.recorded {
		j.end = r.shell.Invoke(commandOperation(j.name))
	}
}

func (r *runner) ended(j *job, status int, how string, output []byte) {
	succeeded := status == 0
	r.note(j, how)
	if j.end != nil {
		j.end(succeeded, how)
	}
	if succeeded {
		r.remove(j)
	} else {
		r.fail(guests.CommandProbe+j.name, "the command "+j.name, status, how, output)
	}
}

func (r *runner) note(j *job, event string) { r.shell.Log(guesttrace.CommandNote(j.id, j.name, event)) }

// fail reports the end of a command. Its status is negative if it was killed.
func (r *runner) fail(property, name string, status int, how string, output []byte) {
	headline := name + " " + how
	words, quote := r.shell.LastWords(output)
	facts := evidence.Evidence{Exits: []evidence.Exit{{Program: name, Status: status, Quote: quote}}}
	if status < 0 && quote.Line == "" {
		facts = evidence.Symptomf("%s was killed", name)
	} else if status < 0 {
		facts.Exits[0].Program = ""
	}
	r.w.Report(sim.Violation{Property: property, Headline: headline, Detail: headline + words, Nodes: []sim.NodeID{r.node.id}, Evidence: facts})
	r.w.Stop()
}
