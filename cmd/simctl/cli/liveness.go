package cli

import (
	"fmt"
	"strings"
	"time"

	"distsim/internal/describe/transcript"
	"distsim/internal/hunt/engine"
	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
	"distsim/scenarios"
)

// livenessFacts describe the liveness check of a run, if it had one.
func livenessFacts(l *engine.LivenessReport) []fact {
	if l == nil {
		return nil
	}
	result := "no response within the bound of"
	if l.AnsweredNS != nil {
		result = "response after " + phrase.Seconds(*l.AnsweredNS) + ", within the bound of"
	}
	servers := "healthy: " + strings.Join(l.Core, ", ")
	if len(l.Stopped) > 0 {
		servers += "; stopped by the liveness check: " + strings.Join(l.Stopped, ", ")
	}
	out := []fact{{"liveness", fmt.Sprintf("%s %v", result, time.Duration(l.BoundNS).Round(time.Millisecond))}, {"", servers}}
	if l.Why != "" {
		out = append(out, fact{"", "basis of the bound: " + l.Why})
	}
	if l.NoLasso != "" {
		out = append(out, fact{"", "no proof of a livelock (lasso): " + l.NoLasso})
	}
	return out
}

// showLasso prints one cycle of a recorded run that is in a livelock, or says that it is in a deadlock.
func (a *app) showLasso(run *scenarios.Run) {
	l := run.Report.Liveness
	if l == nil || l.Lasso == nil {
		return
	}
	if l.Lasso.Still {
		a.out.printf("\nDeadlock: at %s no message is in flight between the servers, and none of their timers will ever fire.\n"+
			"Client requests until %s changed nothing, and neither will their retries. --json prints the state.\n",
			phrase.Seconds(l.Lasso.From), phrase.Seconds(l.Lasso.To))
		return
	}
	a.out.printf("\nLivelock: every %v the servers and their messages return to the same state, apart from growing\n"+
		"terms, with no randomness in between (a lasso; --json prints the state). One cycle of %s:\n",
		engine.Span(time.Duration(l.Lasso.To-l.Lasso.From)), english.Amount(l.Lasso.Events, "event"))
	o := transcript.Options{Width: a.term.width, Colour: a.term.colour, From: l.Lasso.From + 1, To: l.Lasso.To, Nodes: run.Result.Servers}
	_ = transcript.Write(a.colored(), run.Result.Trace, o) // the trace has its records, and flush reports a failed write
}
