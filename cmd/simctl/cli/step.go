package cli

import (
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"distsim/cmd/simctl/internal/failure"
	"distsim/cmd/simctl/internal/step"
	"distsim/cmd/simctl/internal/subject"
	"distsim/faults"
	"distsim/internal/explain/account"
	"distsim/internal/files"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/scenarios"
	"distsim/sim"
)

// checkSteps complains about a flag that --interactive has no use for.
func checkSteps(cmd *cobra.Command) error {
	for _, name := range []string{"json", "html", "history", "trace", "events", "prose", "ascii", "node", "to"} {
		if cmd.Flags().Changed(name) {
			return fmt.Errorf("--%s cannot be combined with --interactive", name)
		}
	}
	return nil
}

// steps goes through a recorded run as the standard input says.
func (a *app) steps(file *subject.Plan, recorded *scenarios.Run, f *replayFlags) error {
	fields := recorded.Result.Evidence().Memory && f.breakAt == "" // a debugger would stop in the second run too
	if fields {
		readFields(file, recorded.Result)
		readDisplayed(file.Scenario, recorded.Result)
	}
	o := step.Options{Width: f.view.width, From: sim.Time(f.view.from), Colour: a.term.colour, Save: a.saveBranch, Run: func(plan faults.Plan) (*run.Result, error) {
		again, err := file.Scenario.Run(plan, scenarios.Options{Records: true, Fields: fields, Drawn: file.Drawn()})
		if err != nil {
			return nil, err
		}
		if fields {
			readDisplayed(file.Scenario, again.Result)
		}
		return again.Result, nil
	}}
	o.Scenario = file.Scenario
	if fields {
		o.Account = func(r *run.Result, property string) *account.Account {
			return failure.Account(file.Subject, r, property)
		}
	}
	if o.Width == 0 {
		o.Width = a.term.width // 0 in a pipe: the session's own
	}
	var input io.Reader = os.Stdin
	switch typed := a.term.width > 0 && term.IsTerminal(int(os.Stdin.Fd())); {
	case typed && os.Getenv("TERM") == "dumb": // it cannot move the cursor
		o.Prompt = "> "
	case typed:
		input = a.newLineEditor("> ")
	}
	s, err := step.New(prompt{a.colored(), a.out}, recorded.Result, o)
	if err != nil {
		return err
	}
	return s.Read(input)
}

// readFields repeats a run to add the fields that no View shows. A run that does not repeat gets none.
func readFields(file *subject.Plan, r *run.Result) {
	again, err := file.Run(scenarios.Options{Records: true, Fields: true})
	if err == nil && again.Result.Hash == r.Hash {
		r.Fields = again.Result.Fields
	}
}

// readDisplayed repeats a run to add the values that its nodes display. It is a run of its own, because Display abridges fields.
func readDisplayed(s *scenarios.Scenario, r *run.Result) {
	again, err := s.Run(r.Plan, scenarios.Options{Display: true})
	if err == nil && again.Result.Hash == r.Hash {
		r.Displayed = again.Result.Displayed
	}
}

// saveBranch writes the plan of a run, and says how to repeat it.
func (a *app) saveBranch(file string, r *run.Result) (string, error) {
	out, err := a.openSide("save", "branch.yaml", file, files.Plan, false, true)
	if err != nil {
		return "", err
	}
	return a.env.Replay(file), out.SavePlan(cause.Recorded(r))
}

// prompt is standard output for a person, who waits for each answer.
type prompt struct {
	w   io.Writer // a view of out
	out *results
}

// Write passes on at once what it gets.
func (p prompt) Write(b []byte) (int, error) {
	n, _ := p.w.Write(b)
	return n, p.out.flush()
}
