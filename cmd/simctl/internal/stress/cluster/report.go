package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// A Report describes the servers of a run when it first fails.
type Report struct {
	At        time.Duration `json:"at_ns"`
	Servers   []Server      `json:"servers"`
	Partition string        `json:"partition,omitempty"`
	Leaders   []Leader      `json:"leaders"`
	Notes     []string      `json:"notes,omitempty"`
	History   []Row         `json:"history"` // the last elections, partitions, crashes and restarts, and fields that went back
	Calls     []Row         `json:"calls"`   // the last ones, and the changes of fields between them
}

// A Server has the fields that change in any server.
type Server struct {
	Name   string   `json:"name"`
	Down   bool     `json:"down,omitempty"`
	Fields []string `json:"fields"` // NAME=VALUE
}

// A Leader is a server for as long as it has believed that it leads a term.
type Leader struct {
	Term   int           `json:"term"`
	Server string        `json:"server"`
	From   time.Duration `json:"from_ns"`
	Until  time.Duration `json:"until_ns,omitempty"` // 0: it still does

	server *server
}

// A Row is one event, or several equal calls.
type Row struct {
	At   time.Duration `json:"at_ns"`
	Text string        `json:"text"`

	seq int
}

const (
	mostRows    = 150
	longSilence = time.Second // the course's tests allow so long for an election
	lateReply   = 100 * time.Millisecond
)

// Report is nil if no server has started.
func (r *Run) Report() *Report {
	if len(r.servers) == 0 {
		return nil
	}
	r.resolve()
	changing := r.changingFields()
	rep := &Report{At: r.now.at, Partition: r.partition(), Leaders: r.leaders(), History: lastRows(r.history(changing)),
		Calls: lastRows(slices.Concat(r.callRows(), r.changeRows(), r.faultRows()))}
	for _, s := range r.latest() {
		rep.Servers = append(rep.Servers, Server{s.name, s.down, s.describe(s.state, changing)})
	}
	for _, l := range rep.Leaders {
		rep.Notes = append(rep.Notes, r.silence(l)...)
	}
	rep.Notes = append(rep.Notes, r.stuckHandlers()...)
	return rep
}

func lastRows(rows []Row) []Row {
	slices.SortStableFunc(rows, func(a, b Row) int { return cmp.Compare(a.seq, b.seq) })
	return append([]Row{}, rows[max(0, len(rows)-mostRows):]...)
}

func (m moment) row(format string, args ...any) Row {
	return Row{m.at, fmt.Sprintf(format, args...), m.seq}
}

func (c *change) elects() bool { return c.state.leads && (!c.was.leads || c.was.term != c.state.term) }

func (r *Run) leaders() []Leader {
	all := []Leader{}
	current := map[string]int{} // indexes, by name
	for _, c := range r.changes {
		name := c.server.name
		if i, leads := current[name]; leads && (c.kind != "" || !c.state.leads || c.elects()) {
			all[i].Until = c.at
			delete(current, name)
		}
		if c.elects() {
			current[name] = len(all)
			all = append(all, Leader{Term: c.state.term, Server: name, From: c.at, server: c.server})
		}
	}
	return all
}

// silence tells of a leader's longest time without any call, or else of the peers that it has stopped calling.
func (r *Run) silence(l Leader) (notes []string) {
	end := cmp.Or(l.Until, r.now.at)
	last, since, longest := l.From, l.From, time.Duration(0)
	passTo := func(at time.Duration) {
		if at-last > longest {
			since, longest = last, at-last
		}
		last = at
	}
	called := map[string]time.Duration{}
	for _, c := range r.calls {
		if c.from == l.server && l.From <= c.sent.at && c.sent.at <= end {
			passTo(c.sent.at)
			called[c.to] = c.sent.at
		}
	}
	passTo(end)
	if longest >= longSilence && len(r.servers) > 1 {
		return []string{silence{l.server, l.Term, since, longest}.String()}
	}
	for _, x := range r.silences {
		if x.server == l.server && x.term == l.Term {
			return []string{x.String()}
		}
	}
	who := fmt.Sprintf("%s, the leader of term %d,", l.Server, l.Term)
	if l.Until != 0 || l.server.group == nil {
		return nil
	}
	for _, peer := range l.server.group.running() {
		if at := max(called[peer.name], l.From); peer != l.server && l.server.reaches(peer) && end-at >= longSilence {
			notes = append(notes, fmt.Sprintf("%s has sent nothing to %s since %s", who, peer.name, seconds(at)))
		}
	}
	return notes
}

// stuckHandlers names the oldest of each server.
func (r *Run) stuckHandlers() (notes []string) {
	told := map[*server]bool{}
	for _, h := range r.handlers {
		if h.ended.seq == 0 && r.now.at-h.began.at >= longSilence && !h.server.down && !told[h.server] {
			told[h.server] = true
			notes = append(notes, fmt.Sprintf("%s has not returned from %s since %s", h.server.name, h.method, seconds(h.began.at)))
		}
	}
	return notes
}

// callRows has a call where its handler begins, or else where it is sent. It folds the calls on a link that repeat
// a request with the same outcome, as heartbeats do, and those that a partition or crash drops in a row.
func (r *Run) callRows() (rows []Row) {
	type fold struct {
		row, more int
		kind      string
		last      time.Duration
	}
	type link struct{ from, to, method string }
	var all []*fold
	folds, requests := map[link]map[string]*fold{}, map[link]string{}
	for _, c := range r.calls {
		l, outcome := link{c.sender(), cmp.Or(c.to, "?"), c.method}, c.outcome()
		request, kind := c.args, "like it"
		if c.obstacle != "" && c.handler == nil && !c.ok {
			request, kind = c.obstacle, "more lost"
		}
		if requests[l] != request {
			requests[l], folds[l] = request, map[string]*fold{}
		}
		if f := folds[l][outcome]; f != nil {
			f.more++
			f.last = c.sent.at
		} else {
			folds[l][outcome] = &fold{row: len(rows), kind: kind}
			all = append(all, folds[l][outcome])
			rows = append(rows, c.arrival().row("%s → %s  %s%s: %s", l.from, l.to, c.method, c.args, outcome))
		}
		if c.ok && c.returned.at-c.sent.at >= lateReply && r.changesAfter(c) {
			rows = append(rows, c.returned.row("%s ← %s  late reply to %s%s of %s: %s", l.from, l.to, c.method, c.args, seconds(c.sent.at), outcome))
		}
	}
	for _, f := range all {
		if f.more > 0 {
			rows[f.row].Text += fmt.Sprintf("  (and %d %s until %s)", f.more, f.kind, seconds(f.last))
		}
	}
	return rows
}

func (c *call) arrival() moment {
	if c.handler != nil {
		return c.handler.began
	}
	return c.sent
}

// changesAfter reports whether the caller changes right after a call has returned.
func (r *Run) changesAfter(c *call) bool {
	i, _ := slices.BinarySearchFunc(r.changes, c.returned.seq, func(x *change, seq int) int { return cmp.Compare(x.seq, seq) })
	for ; i < len(r.changes) && r.changes[i].at-c.returned.at < settling; i++ {
		if r.changes[i].server == c.from {
			return true
		}
	}
	return false
}

// changeRows leaves out a change that its server has made several times before, such as that of a flag for each heartbeat.
func (r *Run) changeRows() (rows []Row) {
	const routine = 3
	seen := map[string]int{}
	for _, c := range r.changes {
		differences := slices.DeleteFunc(c.server.differences(c.was, c.state), countsTicks)
		row := c.row("%s  %s", c.server.name, strings.Join(differences, ", "))
		key := fmt.Sprint(c.state.term, strings.ReplaceAll(row.Text, "true", "false"))
		seen[key]++
		if c.was.fields != nil && len(differences) > 0 && seen[key] <= routine {
			rows = append(rows, row)
		}
	}
	return rows
}

// countsTicks reports whether a difference is that of a logical timer.
func countsTicks(difference string) bool {
	name, _, _ := strings.Cut(strings.ToLower(difference), " ")
	return strings.HasSuffix(name, "elapsed") || strings.HasSuffix(name, "ticks")
}
