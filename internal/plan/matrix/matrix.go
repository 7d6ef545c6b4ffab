package matrix

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/internal/plan/recovery"
	"distsim/internal/plan/sites"
	"distsim/sim"
)

// A Column is a kind of fault. JSON has these names.
type Column string

// The columns of a request.
const (
	Reset     Column = "reset"      // the request is lost, and its connection is reset
	LostReply Column = "lost reply" // the same happens to its reply
	CutReply  Column = "cut reply"  // the connection is closed in the middle of the reply
	Delay     Column = "delay"      // the reply is held for longer than the known timeouts
)

// The columns of a server.
const (
	Outage          Column = "outage"            // its process is down for more than a minute
	PowerLoss       Column = "power loss"        // its machine restarts, and loses what it has not synced
	RestartInOutage Column = "restart in outage" // it starts while its back ends are down
	Recreate        Column = "recreate"          // its container is replaced
	NewAddress      Column = "new address"       // it restarts with its files at another address; a failure is a doubt
	ResetAll        Column = "reset all"         // all connections to it are reset, and so is the next new one
	ResetOften      Column = "reset often"       // one request to it is reset more often than most pools have connections
	Partition       Column = "partition"         // its callers get no answer for longer than the known timeouts
	FrozenPowerLoss Column = "frozen power loss" // it loses power with requests that TCP has acknowledged, so their callers get no error
	Crash           Column = "crash"             // its process is killed, and restarts at once
	LongOutage      Column = "long outage"       // it is away for longer than most programs retry
)

// The columns in the order in which they run. The most productive come first.
var (
	RequestColumns = []Column{Reset, LostReply, Delay, CutReply}
	ServerColumns  = []Column{Outage, PowerLoss, RestartInOutage, Recreate, NewAddress, ResetAll, ResetOften, Partition, FrozenPowerLoss, Crash, LongOutage}
)

// OutageLength is that of the column Outage. Each task with a period of a minute runs into it.
const OutageLength = 70 * time.Second

// freezeLength is that of the column FrozenPowerLoss. Each task with a period of five seconds runs into it.
const freezeLength = 6 * time.Second

// A Cell is one fault at one place.
type Cell struct {
	Row    string
	Column Column
	Length time.Duration // of a delay, a partition or an outage
	Work   uint64        // an estimate; see guests.Account

	Site *sites.Site // nil: the row is a server

	Servers []sim.NodeID      // one, except in the row AllServers
	Callers []sim.NodeID      // of the server
	Callees []sim.NodeID      // that the server asks
	Aim     *recovery.Request // is under way when the fault begins; nil: the server has none

	// After is the cell whose fault has made the request of this one appear; nil: the baseline has that request.
	After *Cell
}

// A Test is what a matrix follows from.
type Test struct {
	Baseline *recovery.Baseline
	Longest  time.Duration // the limit of the test for the length of a fault
	MaxDown  int           // its limit for the servers that are down at once

	// Allows reports whether the fault model allows a column. The server is 0 for the column of a request.
	Allows func(Column, sim.NodeID) bool

	Boot  map[sim.NodeID]uint64 // the work of one boot of each server
	Start uint64                // the work of a seed until its first fault
}

// requestCells has those of one column, in the order of a round of the probe.
func (t *Test) requestCells(column Column) (cells []Cell) {
	if !t.Allows(column, 0) {
		return nil
	}
	for i := range t.Baseline.Sites {
		cells = append(cells, t.requestCell(&t.Baseline.Sites[i], column))
	}
	return cells
}

func (t *Test) requestCell(s *sites.Site, column Column) Cell {
	b := t.Baseline
	c := Cell{Row: RowOf(b, &s.Selector), Column: column, Site: s}
	c.Work = b.RoundWork * 3 / 4 // a fault ends most rounds early, and a round that survives it takes the next one too
	if s.Period > 0 {
		c.Work = t.idle(s.Period / 2)
	}
	if s.AfterIdle {
		c.Work += t.idle(b.Wait())
	}
	if column == Delay {
		c.Length = t.delay()
		c.Work += t.idle(c.Length)
	}
	if b.IsCheap() {
		c.Work += t.quickChecks()
	}
	return c
}

// RowOf names the row of a site.
func RowOf(b *recovery.Baseline, s *sites.Selector) string {
	names := func(ids []sim.NodeID) string {
		var all []string
		for _, id := range ids {
			all = append(all, cmp.Or(b.Names[id], id.String()))
		}
		return strings.Join(all, ", ")
	}
	_, port, _ := strings.Cut(s.Type, ":")
	row := fmt.Sprintf("%s → %s:%s %s", names(s.From), names(s.To), port, s.Request)
	if s.During == sites.InBackground {
		row += " (in the background)"
	}
	return row
}

// delay outlasts the timeouts that the baseline has revealed, and the usual ones as far as idle time is cheap.
func (t *Test) delay() time.Duration {
	b, length := t.Baseline, 2*time.Second
	for _, usual := range []time.Duration{12 * time.Second, 35 * time.Second} {
		if t.idle(usual) <= max(b.RoundWork, recovery.CheapRound) {
			length = usual
		}
	}
	for _, timeout := range b.Timeouts {
		length = max(length, timeout*13/10)
	}
	return min(length, t.Longest/2)
}

// AllServers is the row of a fault that strikes them together.
const AllServers = "all servers"

// serverCells has those of all columns. Within a column, the servers that get most kinds of requests come first. One power
// loss of all servers follows the first cell, since it finds most bugs of durability at once. One restart in an outage comes next.
func (t *Test) serverCells() (cells []Cell) {
	asked := func(id sim.NodeID) int {
		return len(slices.DeleteFunc(slices.Clone(t.Baseline.Sites), func(s sites.Site) bool { return !slices.Contains(s.To, id) }))
	}
	servers := slices.SortedStableFunc(slices.Values(t.Baseline.Servers), func(a, b sim.NodeID) int { return cmp.Compare(asked(b), asked(a)) })
	all := Cell{Row: AllServers, Column: PowerLoss, Work: t.quickChecks() + t.allChecks()}
	for _, column := range ServerColumns {
		for _, id := range servers {
			c, has := t.serverCell(id, column)
			if !has || !t.Allows(column, id) {
				continue
			}
			cells = append(cells, c)
			if column == PowerLoss {
				all.Servers = append(all.Servers, id)
				all.Work += t.Boot[id]
			}
		}
	}
	if i := slices.IndexFunc(cells, func(c Cell) bool { return c.Column == RestartInOutage }); i > 1 {
		early := cells[i]
		cells = slices.Insert(slices.Delete(cells, i, i+1), 1, early)
	}
	if len(all.Servers) < 2 || len(all.Servers) > t.MaxDown {
		return cells
	}
	slices.Sort(all.Servers)
	return slices.Insert(cells, 1, all)
}

// serverCell reports whether the server has a cell in a column.
func (t *Test) serverCell(id sim.NodeID, column Column) (c Cell, has bool) {
	const failedRounds = 4 // during an outage, and until the service has recovered
	b := t.Baseline
	c = Cell{Row: cmp.Or(b.Names[id], id.String()), Column: column, Servers: []sim.NodeID{id}, Work: b.RoundWork + t.quickChecks()}
	c.Callers, c.Callees = t.peersOf(id)
	callsIt := func(r *recovery.Request) bool { return r.ByServer() && slices.Contains(r.To, id) }
	c.Aim = t.busiest(callsIt)
	isBackend := c.Aim != nil
	c.Aim = cmp.Or(c.Aim, t.busiest(func(r *recovery.Request) bool { return slices.Contains(r.From, id) }))
	c.Aim = cmp.Or(c.Aim, t.busiest(func(r *recovery.Request) bool { return slices.Contains(r.To, id) }))
	switch column {
	case Outage:
		c.Length = OutageLength
	case LongOutage:
		c.Length = cmp.Or(b.Outage, t.Longest)
	case Partition:
		c.Length = max(t.delay(), 35*time.Second)
	case RestartInOutage:
		c.Callees = slices.DeleteFunc(c.Callees, func(callee sim.NodeID) bool { return !t.Allows(Outage, callee) })
		c.Length = t.outageAroundBoot(id)
		c.Work += t.restart(id) + t.idle(c.Length)
		for _, callee := range c.Callees {
			c.Work += t.Boot[callee]
		}
		return c, len(c.Callees) > 0
	case FrozenPowerLoss:
		c.Length = freezeLength
		c.Work += t.restart(id)
		return c, isBackend
	case NewAddress:
		c.Work += t.restart(id)
		return c, slices.ContainsFunc(b.Requests, callsIt) // also if they come only at a boot, as a subscription does
	case PowerLoss, Recreate, Crash:
		c.Work += t.restart(id)
		return c, true
	}
	c.Length = min(c.Length, t.Longest)
	c.Work += failedRounds*b.RoundWork + t.idle(c.Length)
	if column == Outage || column == LongOutage {
		c.Work += t.restart(id)
	}
	if column == Outage {
		return c, isBackend || slices.ContainsFunc(c.Callees, t.isShared)
	}
	return c, isBackend && (column != LongOutage || c.Length > OutageLength)
}

// isShared reports whether a server has several callers. One of them may hold a lease, a lock or a job there, which the
// others take over only if it stays away.
func (t *Test) isShared(id sim.NodeID) bool {
	callers, _ := t.peersOf(id)
	return len(callers) > 1
}

// outageAroundBoot is shorter for a server that is expensive to boot, since that may exit and restart until the outage ends.
func (t *Test) outageAroundBoot(id sim.NodeID) time.Duration {
	const cheapBoot, short = 2_000_000, 15 * time.Second
	if t.Boot[id] > cheapBoot {
		return short
	}
	return OutageLength
}

// peersOf lists the servers that ask a server, and those that it asks.
func (t *Test) peersOf(id sim.NodeID) (callers, callees []sim.NodeID) {
	for _, other := range t.Baseline.Servers {
		asks := func(from, to sim.NodeID) bool {
			return slices.ContainsFunc(t.Baseline.Sites, func(s sites.Site) bool { return slices.Contains(s.From, from) && slices.Contains(s.To, to) })
		}
		if other != id && asks(other, id) {
			callers = append(callers, other)
		}
		if other != id && asks(id, other) {
			callees = append(callees, other)
		}
	}
	return callers, callees
}

// busiest is the request for which a fault has to wait least, among some; nil if there is none.
func (t *Test) busiest(among func(*recovery.Request) bool) (best *recovery.Request) {
	for _, r := range t.Baseline.Requests {
		if among(r) && r.Wait() > 0 && (best == nil || best.Opening && !r.Opening || best.Opening == r.Opening && r.Wait() < best.Wait()) {
			best = r
		}
	}
	return best
}

// idle is the work of servers that are idle for some time.
func (t *Test) idle(d time.Duration) uint64 {
	b := t.Baseline
	return b.IdleWork * uint64(d.Milliseconds()) / uint64(max(b.Idle.Milliseconds(), 1))
}

// restart is the work of a server's restart. All checks precede that of a caller.
func (t *Test) restart(id sim.NodeID) uint64 {
	if slices.Contains(t.Baseline.Callers(), id) {
		return t.Boot[id] + t.allChecks()
	}
	return t.Boot[id]
}

func (t *Test) quickChecks() uint64 {
	b := t.Baseline
	return uint64(b.QuickPasses())*b.RoundWork + t.idle(5*time.Second)
}

func (t *Test) allChecks() uint64 {
	b := t.Baseline
	return uint64(b.Passes+b.Width)*b.RoundWork + t.idle(b.Wait())
}
