package cluster

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// changingFields are those that are not constant in all servers.
func (r *Run) changingFields() map[string]bool {
	changing := map[string]bool{}
	for _, c := range r.changes {
		for name, value := range c.state.fields {
			if c.was.fields != nil && c.was.fields[name] != value {
				changing[name] = true
			}
		}
	}
	return changing
}

// describe lists some fields, or all if none is named.
func (s *server) describe(in state, some map[string]bool) []string {
	pairs := []string{}
	for _, name := range s.order {
		if in.fields[name] != "" && (some[name] || len(some) == 0) {
			pairs = append(pairs, name+"="+in.fields[name])
		}
	}
	return pairs
}

func (s *server) differences(was, now state) (all []string) {
	for _, name := range s.order {
		if was.fields[name] != now.fields[name] {
			all = append(all, difference(name, was, now))
		}
	}
	return all
}

func difference(field string, was, now state) string {
	return field + " " + cmp.Or(was.fields[field], "-") + " → " + cmp.Or(now.fields[field], "-")
}

// faultRows are the partitions, crashes and restarts.
func (r *Run) faultRows() (rows []Row) {
	for _, n := range r.networks {
		rows = append(rows, n.row("%s", cmp.Or(n.text, "all running servers are connected")))
	}
	for _, c := range r.changes {
		switch s := c.server; {
		case c.kind == "stop":
			rows = append(rows, c.row("%s is shut down", s.name))
		case c.kind == "start" && s.before != nil && s.initial.fields == nil:
			rows = append(rows, c.row("%s restarts", s.name))
		case c.kind == "start" && s.before != nil:
			lost := strings.Join(s.differences(s.before.state, s.initial), ", ")
			rows = append(rows, c.row("%s restarts: %s", s.name, cmp.Or(lost, "its fields are as before")))
		}
	}
	return rows
}

func (r *Run) history(changing map[string]bool) []Row {
	rows := r.faultRows()
	for _, c := range r.changes {
		s := c.server
		if c.elects() {
			rows = append(rows, c.row("%s leads term %d: %s", s.name, c.state.term, strings.Join(s.progress(c.state, changing), " ")))
		}
		for _, name := range s.order {
			if goesBack(name, c.was.fields[name], c.state.fields[name]) && (isCounter(name) || !c.takesSnapshot()) {
				rows = append(rows, c.row("%s goes back: %s%s; before that, %s", s.name, difference(name, c.was, c.state), r.during(c), strings.Join(s.counters(c.was), " ")))
			}
		}
	}
	return rows
}

// during names the call that a server was handling at a change, if there was exactly one.
func (r *Run) during(x *change) (text string) {
	for _, c := range r.calls {
		h := c.handler
		if h == nil || h.server != x.server || h.began.seq > x.seq || h.ended.seq > 0 && h.ended.seq < x.seq {
			continue
		}
		if text != "" {
			return ""
		}
		text = ", during " + c.method + c.args + " from " + c.sender()
	}
	return text
}

// takesSnapshot reports whether a field changes whose name is about one.
func (c *change) takesSnapshot() bool {
	return slices.ContainsFunc(c.server.order, func(field string) bool {
		name := strings.ToLower(field)
		return c.was.fields[field] != c.state.fields[field] && (strings.Contains(name, "snap") || strings.Contains(name, "include"))
	})
}

// isCounter reports whether a field's name says that it should only grow.
func isCounter(field string) bool {
	name := strings.ToLower(lastPart(field))
	return strings.Contains(name, "commit") || strings.Contains(name, "applied") || name == "currentterm"
}

const termsLabel = ", terms "

// counters lists those of a state.
func (s *server) counters(in state) []string {
	return slices.DeleteFunc(s.describe(in, nil), func(pair string) bool {
		name, _, _ := strings.Cut(pair, "=")
		return !isCounter(name)
	})
}

// progress lists the logs and the counters.
func (s *server) progress(in state, changing map[string]bool) []string {
	logs := slices.DeleteFunc(s.describe(in, changing), func(pair string) bool { return !strings.Contains(pair, termsLabel) })
	return append(logs, s.counters(in)...)
}

// goesBack reports whether a counter falls, or a log has fewer entries of its last term than before.
func goesBack(field, was, now string) bool {
	if was == now {
		return false
	}
	if !strings.Contains(was, termsLabel) {
		a, errA := strconv.Atoi(was)
		b, errB := strconv.Atoi(now)
		return isCounter(field) && errA == nil && errB == nil && b < a
	}
	before, after := runsOf(was), runsOf(now)
	last := before[len(before)-1]
	i := slices.IndexFunc(after, func(run termRun) bool { return run.term == last.term })
	if i < 0 { // it may be among those that are not listed
		return len(after) > 1 && after[0].term != "…" || len(after) > 1 && number(after[1].term) < number(last.term)
	}
	return i > 0 && after[i].count < last.count // a snapshot shortens the first run
}

type termRun struct {
	term  string
	count int
}

// runsOf reads [len 5, terms 0 1×3 4].
func runsOf(log string) (runs []termRun) {
	_, list, _ := strings.Cut(strings.TrimSuffix(log, "]"), termsLabel)
	for word := range strings.SplitSeq(list, " ") {
		term, count, _ := strings.Cut(word, "×")
		runs = append(runs, termRun{term, max(1, number(count))})
	}
	return runs
}
