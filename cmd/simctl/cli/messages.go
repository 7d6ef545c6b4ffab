package cli

import (
	"fmt"
	"strings"
	"text/tabwriter"
	"time"

	"distsim/internal/guests/stacks"
	"distsim/sim"
)

// messageText is the type and the summary of the message that a record sends or delivers.
func messageText(trace *sim.Trace, r *sim.Record) string {
	return printable(strings.TrimSpace(trace.NameOf(&r.Core) + " " + trace.At(r.Message()).Text))
}

// showMessages lists all messages of a trace, unless there are too many to read. An explanation has only those that a
// rerun needs, but the bug of a Maelstrom program is often in what it asks a service, or never sends.
func showMessages(out *results, trace *sim.Trace) {
	const most, longest = 32, 120
	var sent []sim.Record
	delivered := map[uint64]bool{}
	for _, r := range trace.Records() {
		switch r.Kind {
		case sim.KindSend:
			sent = append(sent, r)
		case sim.KindDeliver:
			delivered[r.Message()] = true
		}
	}
	if len(sent) == 0 || len(sent) > most {
		return
	}
	out.printf("\nAll messages of the shrunk run:\n")
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	defer w.Flush()
	for _, r := range sent {
		text := fmt.Sprintf("%.*s", longest, messageText(trace, &r))
		if !delivered[r.Seq] {
			text += " (never arrives)"
		}
		fmt.Fprintf(w, "  %.4fs\t%v → %v\t%s\n", time.Duration(r.At).Seconds(), r.From(), r.To(), text)
	}
}

// showStack prints the stacks of guests in brief, if there are any.
func showStack(out *results, stack string) {
	if stack != "" {
		out.printf("\nstack:\n")
	}
	const mostLines = 14
	for _, line := range stacks.Within(strings.Split(stack, "\n"), mostLines) {
		out.printf("  %s\n", untabbed(line))
	}
}

func untabbed(line string) string { return printable(strings.ReplaceAll(line, "\t", "    ")) }
