package stress

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"distsim/internal/guests"
	"distsim/internal/guests/suite"
	"distsim/internal/lazyregexp"
	"distsim/sim"
)

// shownStatements is how many requests and replies an interleaving has beside its other steps.
const shownStatements = 20

// statements collects the last requests to servers, and their replies, up to the first error of the test. It gets
// none that only set up or ping a connection. Each names the innermost line of the module, which in the tests of a
// driver is no line of the test.
type statements struct {
	steps    []Step
	failed   bool
	failedAt time.Duration
}

// watch has a process report its statements, and passes its other steps on.
func (s *statements) watch(p *suite.Process) {
	other := p.Step
	p.Statement = s.add
	p.Step = func(step suite.Step) {
		if step.Action == suite.FailsTheTest && !s.failed {
			s.failed, s.failedAt = true, step.At
		}
		other(step)
	}
}

func (s *statements) add(step suite.Step) {
	if s.failed && step.At > s.failedAt {
		return
	}
	s.steps = append(s.steps, Step{Step: step})
	s.foldPolling()
	s.steps = s.steps[max(0, len(s.steps)-shownStatements):]
}

// foldPolling drops the second of three equal exchanges in a row, so that polling does not push out what led to it.
func (s *statements) foldPolling() {
	const exchange = 2 // a request and its reply
	first := len(s.steps) - 3*exchange
	alike := func(a, b Step) bool { return a.Action == b.Action && a.Line == b.Line }
	if first < 0 || !slices.EqualFunc(s.steps[first:first+2*exchange], s.steps[first+exchange:], alike) {
		return
	}
	second, third := first+exchange, first+2*exchange
	s.steps[third].Omitted = s.steps[second].Omitted + exchange
	s.steps[third].Folded = true
	s.steps = slices.Delete(s.steps, second, third)
}

// withStatements merges some into an interleaving, by time.
func withStatements(rows, statements []Step) []Step {
	for _, s := range statements {
		i := slices.IndexFunc(rows, func(row Step) bool { return row.At > s.At })
		if i < 0 {
			i = len(rows)
		}
		rows = slices.Insert(rows, i, s)
	}
	return rows
}

var (
	postgresError = lazyregexp.New(`^(ERROR|FATAL|PANIC):  `)
	postgresMore  = lazyregexp.New(`^((DETAIL|HINT|CONTEXT|STATEMENT):  |\t)`)
)

// serverErrors returns the errors in PostgreSQL's log, and those among the replies of Redis, which logs none.
func (o *Options) serverErrors(trace *sim.Trace) (lines []string) {
	records, inError := trace.Records(), false
	for i := range records {
		r := &records[i]
		if !r.Node.IsServer() {
			continue
		}
		switch kind := o.Servers[r.Node.Ordinal()-1].kind(); {
		case kind == postgres && r.Kind == sim.KindLog:
			inError = postgresError.MatchString(r.Text) || inError && postgresMore.MatchString(r.Text)
			if inError {
				lines = append(lines, "postgres: "+r.Text)
			}
		case kind == redis && r.Kind == sim.KindSend:
			lines = append(lines, redisErrors(trace.Packets, r.Seq)...)
		}
	}
	return lines
}

// redisErrors returns those in the packet of a record, also within a reply, as in that of EXEC.
func redisErrors(packets []guests.Packet, record uint64) (lines []string) {
	i, found := slices.BinarySearchFunc(packets, record, func(p guests.Packet, record uint64) int { return cmp.Compare(p.Record, record) })
	if !found || packets[i].Resent {
		return nil
	}
	for _, p := range packets[i].Parts {
		if p.Role == guests.Reply && !p.Housekeeping && (p.Failed || strings.Contains(p.Text, "(error) ")) {
			lines = append(lines, "redis: "+strings.TrimPrefix(p.Text, "(error) "))
		}
	}
	return lines
}
