package cli

import (
	"fmt"
	"strings"
	"time"

	"distsim/scenarios"
	"distsim/sim/transcript"
)

// livenessFacts are the lines below the table about progress and measures.
func livenessFacts(r *scenarios.Report) []fact {
	var out []fact
	if l := r.Liveness; l != nil {
		how := "no answer"
		if l.AnsweredNS != nil {
			how = "answered after " + time.Duration(*l.AnsweredNS).String()
		}
		out = append(out, fact{"core", fmt.Sprintf("%s: %s, bound %v", strings.Join(l.Core, ", "), how, time.Duration(l.BoundNS))})
		if len(l.Stopped) > 0 {
			out = append(out, fact{"stopped", strings.Join(l.Stopped, ", ") + ", by the liveness check"})
		}
		if l.AnsweredNS == nil {
			out = append(out, fact{"bound", l.Why})
		}
		if l.NoLasso != "" {
			out = append(out, fact{"lasso", "none: " + l.NoLasso})
		}
	}
	for _, m := range r.Measures {
		out = append(out, fact{"measure", m.Name + " " + measuredText(m)})
	}
	return out
}

// showLasso prints one round of a recorded run that goes round in circles, or says that it
// stands still.
func (a *app) showLasso(run *scenarios.Run) error {
	l := run.Report.Liveness
	if l == nil || l.Lasso == nil {
		return nil
	}
	if l.Lasso.Still {
		a.out.printf("\na standstill: at %v no message is in flight between the servers, and none of their timers will ever fire\n"+
			"(--json prints the state). Client requests up to %v changed nothing, and repeating them will not either:\n"+
			"the servers stay as they are until a client sends something else.\n", l.Lasso.From, l.Lasso.To)
		return nil
	}
	a.out.printf("\na lasso: every %v the servers and the messages between them return to the same state, apart from\n"+
		"growing terms (--json prints it), and nothing in between depends on chance. One round, %d events:\n",
		l.Lasso.To-l.Lasso.From, l.Lasso.Events)
	o := transcript.Options{Width: a.term.width, Colour: a.term.colour, From: l.Lasso.From + 1, To: l.Lasso.To, Nodes: run.Result.Servers}
	return transcript.Write(a.colored(), run.Result.Trace, o)
}
