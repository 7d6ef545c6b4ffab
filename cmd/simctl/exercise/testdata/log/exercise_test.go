package log

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/simtest"
)

// config injects the standard faults for two seconds.
func config() simtest.Config {
	cfg := simtest.Standard()
	cfg.Seeds = 500
	cfg.Chaos, cfg.Quiet = 2*time.Second, 5*time.Second
	cfg.Faults.Delay, cfg.Faults.Window = 200*time.Millisecond, 200*time.Millisecond
	cfg.Check = allKept
	return cfg
}

// A text is appended without faults. Then the leader crashes and stays down, and another text is appended.
func TestLeaderLost(t *testing.T) {
	cfg := situationConfig(10 * time.Second)
	cfg.Check = allKept
	runFewSeeds(t, cfg, func(w *sim.World) {
		addAllServers(w)
		w.AddClient(sim.Go(func(p *sim.Proc) {
			lost := appendInTime(w, p, "without faults")
			if lost == 0 {
				return
			}
			for _, id := range w.Servers() {
				if s, up := w.Node(id).(*server); up && s.role == leader {
					lost = id
				}
			}
			w.After(0, func(w *sim.World) { stageCrash(w, lost) })
			p.Sleep(time.Millisecond)
			appendInTime(w, p, fmt.Sprintf("while only %v is down", lost))
			p.Sleep(2 * time.Second)
		}))
	})
}

func TestLog(t *testing.T) { runAllSeeds(t, config(), buildCluster) }

func TestMessagesStayUnchanged(t *testing.T) { runWithFrozenMessages(t, config(), buildCluster) }

func addAllServers(w *sim.World) {
	for range 3 {
		w.AddServer(func() sim.Node { return &server{} })
	}
	w.AddInvariant(sameLog())
}

func buildCluster(w *sim.World) {
	addAllServers(w)
	w.AddClient(sim.Go(client))
	w.AddClient(sim.Go(client))
	addIdleClient(w, 6*time.Second) // two seconds of faults, and four without
}

// appendInTime sends a random text to the servers in turn, and returns the one that acknowledges it. After three seconds
// it reports a violation, and returns 0.
func appendInTime(w *sim.World, p *sim.Proc, situation string) sim.NodeID {
	id := p.NextOp()
	request := Append{Text: fmt.Sprintf("text %d", p.Intn("text", 1_000_000))}
	op := p.Invoke(id, request)
	deadline := p.Elapsed() + 3*time.Second
	for n := 0; p.Elapsed() < deadline; n++ {
		to := sim.Server(1 + n%3)
		if answer, ok := sim.Call[Appended](p, to, request, 200*time.Millisecond); ok && answer.OK {
			op.OK(answer)
			return to
		}
		p.Sleep(50 * time.Millisecond)
	}
	reportViolation(w, "progress", "no server acknowledged %q within three seconds %s", request.Text, situation)
	return 0
}

// client appends ten texts. It tries the servers in turn until one acknowledges. After a timeout the
// text may or may not be in the log, and the client moves on to the next text.
func client(p *sim.Proc) {
	for n := 1; n <= 10; n++ {
		text := fmt.Sprintf("text %d of %v", n, p.ID())
		op := p.Invoke(p.NextOp(), Append{Text: text})
		for to := 0; ; to++ {
			answer, ok := sim.Call[Appended](p, sim.Server(1+to%3), Append{Text: text}, 200*time.Millisecond)
			if !ok {
				op.Unknown("no response")
				break
			}
			if answer.OK {
				op.OK(answer)
				break
			}
			p.Sleep(10 * time.Millisecond)
		}
		p.Sleep(p.Duration("pause", sim.Uniform(0, 200*time.Millisecond)))
	}
}

// sameLog records the committed entries, and checks after every event that no server has committed different ones.
func sameLog() sim.Invariant {
	var committed []Entry
	return sim.Assert("same-log", func(w *sim.World, node sim.NodeID) error {
		s, up := w.Node(node).(*server)
		if !up {
			return nil
		}
		if s.committed > len(s.log) {
			return fmt.Errorf("%v has lost entry %d, which was committed", node, len(s.log)+1)
		}
		for i, entry := range s.log[:s.committed] {
			if i == len(committed) {
				committed = append(committed, entry)
			}
			switch first := committed[i]; { // an Entry may have further fields, which only one server uses
			case entry.Text != first.Text:
				return fmt.Errorf("entry %d is %q on %v, but %q was committed", i+1, entry.Text, node, first.Text)
			case entry.Term != first.Term:
				return fmt.Errorf("entry %d has term %d on %v, but one of term %d was committed", i+1, entry.Term, node, first.Term)
			}
		}
		return nil
	})
}

// allKept checks that, at the end, every server has committed every acknowledged text.
func allKept(w *sim.World) error {
	for _, op := range w.History() {
		text := op.Input.(Append).Text
		for _, id := range w.Servers() {
			s, up := w.Node(id).(*server)
			if !up && !w.Halted(id) { // the test keeps it down
				continue
			}
			if !up {
				return fmt.Errorf("%v has stopped itself", id)
			}
			has := slices.ContainsFunc(s.log[:min(s.committed, len(s.log))], func(e Entry) bool { return e.Text == text })
			if op.Outcome == history.OK && !has {
				w.Report(sim.Violation{Property: "kept", Nodes: []sim.NodeID{id},
					Detail: fmt.Sprintf("%v does not have %q, which was acknowledged", id, text)})
				return nil
			}
		}
	}
	if !w.ClientsDone() {
		w.Report(sim.Violation{Property: "progress", Detail: "a client still waits, seconds after the last fault"})
	}
	return nil
}

// View shows the server in summaries and HTML reports.
func (s *server) View(v *sim.View) {
	v.Text("role", s.role)
	v.Int("term", int64(s.term))
	v.Int("log", int64(len(s.log)))
	v.Int("committed", int64(s.committed))
}
