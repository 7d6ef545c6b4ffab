package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"distsim/internal/describe/transcript"
	"distsim/internal/explain/account"
	"distsim/internal/run"
	"distsim/internal/text/english"
	"distsim/scenarios"
	"distsim/sim"
)

const leastWidth, mostWidth = 60, 1000

// viewFlags say how to tell a run.
type viewFlags struct {
	trace    bool // this or another of them was given
	width    int
	from, to time.Duration
	nodes    []string
	ascii    bool
	prose    bool
	events   bool

	only []sim.NodeID // nodes, read
}

func (v *viewFlags) add(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&v.trace, "trace", false, "print the trace before the verdict")
	cmd.Flags().IntVar(&v.width, "width", 0, "the width of the transcript in columns (default the terminal's, or 110)")
	cmd.Flags().DurationVar(&v.from, "from", 0, "start at this virtual time, such as 1.5s")
	cmd.Flags().DurationVar(&v.to, "to", 0, "stop at this virtual time (default the end)")
	cmd.Flags().StringSliceVar(&v.nodes, "node", nil, "show only these nodes, such as n1,c2")
	cmd.Flags().BoolVar(&v.ascii, "ascii", false, "use ASCII characters only")
	cmd.Flags().BoolVar(&v.events, "events", false, "list the events instead, with their record numbers and their identities for plans")
	cmd.Flags().BoolVar(&v.prose, "prose", false, "print sentences instead of columns")
}

// check says what is wrong with the flags. Each of them implies --trace.
func (v *viewFlags) check(cmd *cobra.Command) error {
	changed := cmd.Flags().Changed
	v.trace = v.trace || v.ascii || v.prose || v.events || slices.ContainsFunc([]string{"from", "to", "node", "width"}, changed)
	switch {
	case changed("width") && (v.width < leastWidth || v.width > mostWidth):
		return fmt.Errorf("--width %d: want %d to %d columns", v.width, leastWidth, mostWidth)
	case changed("node") && len(v.nodes) == 0:
		return fmt.Errorf("--node: want nodes, such as n1,c2")
	case v.from < 0:
		return fmt.Errorf("--from %v: virtual time begins at 0s", v.from)
	case changed("to") && v.to <= 0:
		return fmt.Errorf("--to %v: want a time after 0s", v.to)
	case changed("to") && v.to < v.from:
		return fmt.Errorf("--to %v comes before --from %v", v.to, v.from)
	}
	return nil
}

// readNodes reads --node, once the subject is open: that decides how nodes are spelled.
func (v *viewFlags) readNodes() error {
	for _, name := range v.nodes {
		id, err := sim.ParseNodeID(name)
		if err != nil || id == 0 {
			return fmt.Errorf("--node %q: want n1, n2, … for servers or c1, c2, … for clients", name)
		}
		v.only = append(v.only, id)
	}
	return nil
}

// transcript tells a recorded run.
func (a *app) transcript(run *scenarios.Run, v *viewFlags) error {
	for _, id := range v.only {
		if !exists(run.Result, id) {
			return fmt.Errorf("--node %v: %s has %s and %s", id, run.Report.Scenario,
				english.Plural(len(run.Result.Servers), "server"), english.Plural(len(run.Result.Clients), "client"))
		}
	}
	if v.events {
		a.events(run, v)
		return nil
	}
	o := transcript.Options{Width: v.width, ASCII: v.ascii, Colour: a.term.colour, From: sim.Time(v.from), To: sim.Time(v.to), Nodes: v.only}
	if o.Width == 0 {
		o.Width = a.term.width // 0 in a pipe: the transcript's own default
	}
	tell := transcript.Write
	if v.prose {
		tell = transcript.Prose
	}
	if err := tell(a.colored(), run.Result.Trace, o); err != nil {
		return err
	}
	a.out.printf("\n")
	return nil
}

// showAccount lists the steps of a failure, unless only a part of the run or its records were asked for.
func (a *app) showAccount(steps *account.Account, v *viewFlags) {
	text := steps.Section("Counterexample", cmp.Or(v.width, a.term.width))
	if text == "" || v.events || v.from != 0 || v.to != 0 || v.only != nil {
		return
	}
	if v.ascii {
		text = strings.NewReplacer("→", ">", "✗", "X", "×", "x", "…", "~", "µ", "u").Replace(text)
	}
	a.out.printf("%s\n", text)
}

func exists(r *run.Result, id sim.NodeID) bool {
	return slices.Contains(r.Servers, id) || slices.Contains(r.Clients, id)
}
