package render

import (
	"fmt"
	"io"
	"strings"
	"time"

	"distsim/cmd/simctl/internal/stress"
	"distsim/cmd/simctl/internal/stress/cluster"
)

// How many of the last ones a sweep prints. A replay prints all that the report has.
const shownLeaders, shownHistory, shownCalls = 8, 16, 40

// showSteps prints what has led to a failure: the servers if they were watched, and else the goroutines. A failure
// that is about goroutines gets both.
func showSteps(out io.Writer, e *stress.Example, whole bool) {
	if e.Cluster == nil || e.Stack != "" && !strings.Contains(e.Stack, "\nos.Exit(") {
		showInterleaving(out, e.Interleaving)
	}
	c := e.Cluster
	if c == nil {
		return
	}
	last := func(title string, lines []string, most int) {
		if !whole && len(lines) > most {
			lines = append([]string{"… the replay prints earlier ones"}, lines[len(lines)-most:]...)
		}
		showIndented(out, title, lines, len(lines))
	}
	servers := serverLines(c)
	last("leaders", leaderLines(c), shownLeaders)
	last("history", rowLines(c.History), shownHistory)
	last("last calls and changes", rowLines(c.Calls), shownCalls)
	showIndented(out, "servers at "+seconds(c.At), servers, len(servers))
	last("notes", c.Notes, shownLeaders)
}

func serverLines(c *cluster.Report) (lines []string) {
	for _, s := range c.Servers {
		if s.Down {
			s.Name += " (down)"
		}
		lines = append(lines, s.Name+"  "+strings.Join(s.Fields, " "))
	}
	if c.Partition != "" {
		lines = append(lines, c.Partition)
	}
	return lines
}

func leaderLines(c *cluster.Report) (lines []string) {
	for _, l := range c.Leaders {
		when := "since " + seconds(l.From)
		if l.Until > 0 {
			when = fmt.Sprintf("from %s to %s", seconds(l.From), seconds(l.Until))
		}
		lines = append(lines, fmt.Sprintf("term %d: %s, %s", l.Term, l.Server, when))
	}
	return lines
}

func rowLines(rows []cluster.Row) (lines []string) {
	for _, r := range rows {
		lines = append(lines, seconds(r.At)+"  "+r.Text)
	}
	return lines
}

func seconds(d time.Duration) string {
	return fmt.Sprintf("%.3fs", d.Truncate(time.Millisecond).Seconds())
}
