package faults

import (
	"slices"
	"time"

	"distsim/internal/plan/matrix"
	"distsim/sim"
)

// This file has the faults of the cells of a fault matrix. Those of a cell are the same in its batch and in a run of its own.

// AllowsCell reports whether the model allows the fault in one column of the fault matrix to be injected on a server.
// It is not part of the API.
func (m Model) AllowsCell(column matrix.Column, server sim.NodeID, w *sim.World) bool {
	m = m.in(w)
	stops := m.mayStop("crash") && !slices.Contains(m.Protected, server)
	switch column {
	case matrix.Delay:
		return m.Allows("hold_connection")
	case matrix.Outage, matrix.RestartInOutage:
		return stops
	case matrix.Crash:
		return stops && slices.Contains(m.crashModels(), sim.KeepAll)
	case matrix.PowerLoss:
		return stops && m.powerLoss() != sim.KeepAll
	case matrix.FrozenPowerLoss:
		return stops && m.powerLoss() != sim.KeepAll && m.Allows("freeze")
	case matrix.Recreate:
		return m.MaxDown > 0 && slices.Contains(m.recreatable(w), server)
	case matrix.NewAddress:
		return m.movesUnasked(w, server)
	case matrix.Partition:
		return m.Allows("partition")
	case matrix.LongOutage:
		return stops || m.Allows("partition")
	}
	return m.Allows("reset_connection")
}

// powerLoss is the first crash model that loses data, if there is one.
func (m Model) powerLoss() sim.CrashModel {
	all := m.crashModels()
	return all[max(slices.IndexFunc(all, func(c sim.CrashModel) bool { return c != sim.KeepAll }), 0)]
}

// PlanCell makes a cell the next episode. With atOnce, the fault of a request follows the latest episode without
// any checks between them. It reports false if the model allows none of the cell's faults.
func (in internals) PlanCell(c *matrix.Cell, atOnce bool) bool {
	p := in.episodes.planner
	p.entries, p.at = nil, 0
	p.rand.seek(0, c.Row+" "+string(c.Column))
	if c.Site != nil {
		p.atRequest(c)
	} else {
		p.atServer(c)
	}
	p.planned, p.atOnce = p.finish(), atOnce && c.Site != nil
	return len(p.planned) > 0
}

// atRequest waits for as long as the runner may need to provoke the request.
func (p *planner) atRequest(c *matrix.Cell) {
	window := p.baseline.Window(c.Site)
	switch c.Column {
	case matrix.Delay:
		p.add(HoldConnection{Connection: atSite(c.Site.Selector, true), Delay: c.Length}, window+c.Length)
	default:
		p.add(ResetConnection{Connection: atSite(c.Site.Selector, c.Column != matrix.Reset), Truncate: c.Column == matrix.CutReply}, window)
	}
}

func (p *planner) atServer(c *matrix.Cell) {
	const instant, reboot = 100 * time.Millisecond, 2 * time.Second
	down := func(least time.Duration) time.Duration { return max(least, p.model.MinDowntime) }
	id := c.Servers[0]
	switch {
	case c.Column == matrix.FrozenPowerLoss:
		p.add(Freeze{On(id)}, c.Length)
		p.wait(min(c.Length, p.longest) - grain)
	case c.Aim != nil && c.Column != matrix.ResetOften && c.Column != matrix.RestartInOutage && c.Column != matrix.NewAddress:
		p.await(c.Aim)
	}
	held := len(p.entries)
	switch c.Column {
	case matrix.Outage:
		p.add(p.kill(id), down(c.Length))
	case matrix.Crash:
		p.add(p.kill(id), down(instant))
	case matrix.PowerLoss, matrix.FrozenPowerLoss:
		p.add(Crash{Target: On(c.Servers...), Model: p.model.powerLoss()}, down(reboot))
	case matrix.Recreate:
		p.add(Recreate{Target: On(id)}, down(reboot))
	case matrix.NewAddress:
		if !p.add(Recreate{Target: On(id), KeepFiles: true}, down(reboot)) { // the run that checks whether the address is to blame
			p.add(Terminate{Target: On(id)}, down(reboot))
		}
	case matrix.RestartInOutage:
		p.restartInOutage(id, c.Callees, c.Length)
	case matrix.ResetAll:
		p.add(ResetConnection{Connection: Connection{From: c.Callers, To: []sim.NodeID{id}}, All: true}, grain)
		p.failOpenings(c.Aim, window(c.Aim)+time.Second)
	case matrix.ResetOften:
		p.resetOften(c.Aim, p.baseline.Resets())
	case matrix.LongOutage:
		if p.add(p.kill(id), down(c.Length)) {
			break
		}
		fallthrough
	case matrix.Partition:
		p.add(Partition{Groups: [][]sim.NodeID{{id}, c.Callers}}, c.Length)
	}
	if len(p.entries) == held {
		p.entries = nil
	}
}

// restartInOutage restarts a server while its back ends are down. If it has a limit of restarts, they stay down until it can have reached that.
func (p *planner) restartInOutage(id sim.NodeID, backends []sim.NodeID, usual time.Duration) {
	length := max(p.outlastingRestarts(id), usual, p.model.MinDowntime)
	p.add(p.kill(id), max(10*time.Millisecond, p.model.MinDowntime))
	for _, backend := range backends {
		p.add(p.kill(backend), length)
	}
	if len(p.entries) == 1 {
		p.entries = nil
	}
}
