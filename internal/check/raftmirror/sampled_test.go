package raftmirror

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/internal/guests/observed"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

// A scripted server shows its lines of a story, each at its own time. A line has the server and a value for each field.
type scripted struct {
	fields   Fields
	story    []string
	state    *observed.State
	rejected *[]string
}

type lineDue struct{ number int }

func (s *scripted) StateFields() []string  { return s.fields }
func (s *scripted) State() *observed.State { return s.state }
func (s *scripted) RejectState(why string) { *s.rejected = append(*s.rejected, why) }

func (s *scripted) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	due, ok := m.(lineDue)
	if !ok {
		for i, line := range s.story {
			if strings.HasPrefix(line, env.ID().String()) {
				env.Arm(lineDue{i}, time.Duration(i+1)*time.Millisecond)
			}
		}
		return
	}
	var members []string
	for i, value := range strings.Fields(s.story[due.number])[1:] {
		members = append(members, fmt.Sprintf("%q:%s", s.fields[i], value))
	}
	s.state, _ = observed.Decode([]byte("{"+strings.Join(members, ",")+"}"), env.Elapsed())
}

// play returns the violated properties, the errors, and what has become unchecked during the run.
func play(fields, story string) string {
	var results []string
	w := sim.New(sim.Config{})
	defer w.Close()
	for range 3 {
		w.AddServer(func() sim.Node {
			return &scripted{fields: strings.Fields(fields), story: strings.Split(story, "; "), rejected: &results}
		})
	}
	if g := Observe(w, w.Servers(), strings.Fields(fields)); g.fields.has("readLease") {
		w.AddInvariant(g.Service(time.Second)...)
	}
	settings.Of(w).Unchecked = nil
	w.RunWhile(sim.Time(time.Second), func() bool { return true })
	for _, v := range w.Violations() {
		results = append(results, v.Property)
	}
	return strings.Join(append(results, settings.Of(w).Unchecked...), ", ")
}

func TestStories(t *testing.T) {
	const votes, logs, ends = "role term vote log", "role term commit log snapshot snapshotTerm", "role term commit last lastTerm"
	const leases = "role term readLease"
	for _, c := range []struct{ name, fields, story, want string }{
		{"two leaders", votes, `n1 "StateLeader" 1 0; n2 "LEADER" 1 1`, "one-leader-per-term"},
		{"votes not seen yet", votes, `n2 false 1 1; n3 false 1 2; n1 true 2 0`, ""},
		{"votes kept", votes, `n1 true 2 "a"; n2 false 2 "a"; n3 false 2 "c"`, ""},
		{"vote lost", votes, `n1 true 2 "a"; n2 false 2 null; n3 false 2 "c"`, "durable-term-and-vote"},
		{"not recovered yet", votes, `n1 true 2 0; n2 false 0 -1; n3 false 0 -1`, ""},
		{"leader clears its vote", votes, `n1 true 2 -1; n2 false 2 0; n3 false 2 0`, ""},
		{"vote cleared after an entry", votes, `n1 true 2 1 [1,2]; n2 false 2 0 [1,2]; n3 false 2 0 [1]`, ""},
		{"vote cleared before one", votes, `n1 true 2 1 [1,2]; n2 false 2 0 [1]; n3 false 2 0 [1]`, "durable-term-and-vote"},
		{"vote erased by a restart", votes, `n1 true 1 1 [1]; n2 false 1 1 [1]; n2 false 0 0 []; n2 false 1 0 [1]; n3 false 1 3 []`, "durable-term-and-vote"},
		{"vote restored by a restart", votes, `n1 true 1 1 [1]; n2 false 1 0 [1]; n2 false 0 0; n2 false 1 1 [1]; n2 false 1 0 [1]; n3 false 1 3`, ""},
		{"vote cleared, log unknown", "role term vote", `n1 true 1 1; n2 false 1 0; n3 false 1 0`, ""},
		{"vote for server 0 lost", votes, `n1 false 0 0; n1 "candidate" 1 0; n1 true 1 0; n2 false 1 -1; n3 false 1 -1`, "durable-term-and-vote"},
		{"placeholder after a snapshot", logs, `n1 true 1 2 [0,1,1] 0 0; n1 true 1 2 [1] 2 1`, "the log had a placeholder"},
		{"leader clears its vote to a word", votes, `n1 false 0 "none"; n1 true 2 "none"; n2 false 2 "a"; n3 false 2 "a"`, ""},
		{"term lost", "role term", `n1 true 2; n2 false 1; n3 false 1`, "durable-term-and-vote"},
		{"entries not seen yet", logs, `n1 true 1 0 [1]; n2 false 1 0 []; n3 false 1 0 []; n1 true 1 1 [1]`, ""},
		{"entry lost", logs, `n1 true 1 1 [0,1]; n2 false 1 0 [0]; n3 false 1 0 [0]`, "commit-on-disk"},
		{"leader truncates", logs, `n1 true 1 0 [1,1]; n1 true 1 0 [1]`, "leader-append-only"},
		{"logs differ", logs, `n1 false 3 0 [1,3]; n2 false 3 0 [2,3]`, "log-matching"},
		{"commits differ", logs, `n1 false 3 1 [1]; n2 false 3 1 [2]`, "state-machine-safety"},
		{"commit beyond the log", logs, `n1 false 1 2 [1]`, "applied-commit-last"},
		{"snapshot", logs, `n1 true 2 3 [1,1,2]; n2 true 3 0 [2] 2 1`, ""},
		{"short snapshot", logs, `n1 true 2 3 [1,1,2]; n2 true 3 0 [] 2 1`, "leader-completeness"},
		{"snapshot of unseen entries", logs, `n1 true 1 1 [1]; n2 true 3 0 [] 5 2`, "the later logs"},
		{"inferred logs", ends, `n1 true 1 0 0 0; n1 true 1 2 4 1; n2 false 2 0 2 1; n2 true 2 0 3 2; n2 true 2 5 5 2`, ""},
		{"inferred gap", ends, `n1 true 1 0 0 0; n1 true 1 3 4 1; n2 false 2 0 2 1; n2 true 2 0 5 2`, "leader-completeness"},
		{"unseen election", ends, `n1 true 1 0 0 0; n1 true 1 3 4 1; n2 true 2 0 5 2`, "the later logs"},
		{"commit from -1", logs, `n1 false 1 -1 []; n1 true 2 -1 [1,2]; n1 true 2 1 [1,2]`, "the latest committed entry"},
		{"commit from 0", logs, `n1 true 2 0 [1,2]; n1 true 2 1 [1,2]`, "commits-own-term, since"},
		{"commit from 1, of an old term", logs, `n1 true 1 1 [1]; n1 true 3 1 [1,1,3]; n1 true 3 2 [1,1,3]`, "commits-own-term!"},
		{"snapshot from -1", logs, `n1 false 0 0 [] -1`, `the field "snapshot" has -1`},
		{"commit from 0, inferred log", ends, `n1 true 1 0 0 0; n1 true 1 0 1 1; n1 true 2 0 1 1; n1 true 2 0 2 2; n1 true 2 1 2 2`, "commits-own-term, since"},
		{"commit from 0, after a snapshot", logs, `n1 true 1 1 [1,1]; n1 true 1 1 [] 2 1; n1 true 3 1 [1,3] 2 1; n1 true 3 3 [1,3] 2 1`, "commits-own-term, since"},
		{"last from -1", ends, `n1 false 0 0 -1`, `the field "last" has -1`},
		{"terms from 0, first entry seen later", logs, `n1 true 0 0 []; n2 true 1 2 [0,1]`, ""},
		{"terms from 0", logs, `n1 true 0 0 [0]; n2 true 1 2 [0,1]`, ""},
		{"terms from 0, first leader unseen", logs, `n2 true 1 3 [0,0,1]`, ""},
		{"terms from 0, entry lost", logs, `n1 true 0 0 [0]; n1 false 1 1 [0]; n2 true 2 0 []`, "leader-completeness"},
		{"terms from 0, seen late", logs, `n2 false 1 0 [0]; n3 false 1 2 [0,0]`, "the logs, since term 0"},
		{"lease after an election", leases, `n1 true 1 9; n2 true 2 9; n1 true 1 3`, "lease-is-exclusive"},
		{"lease not seen to end", leases, `n1 true 1 9; n2 true 2 9; n2 true 2 8`, ""},
		{"lease of a follower", leases, `n1 true 1 9; n2 true 2 9; n1 false 1 3`, ""},
		{"lease over", leases, `n1 true 1 9; n2 true 2 9; n1 true 1 -4`, ""},
		{"lease as a word", leases, `n1 true 1 "yes"`, `the field "readLease" has yes`},
		{"text for a number", votes, `n1 false "x" 0`, `the field "term" has x`},
	} {
		got := play(c.fields, c.story)
		if !strings.HasPrefix(got+"!", c.want) || c.want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestNamesOfFields(t *testing.T) {
	for fields, want := range map[string]string{
		"role term applied": "<nil>",
		"role Term":         `did you mean "term"?`,
		"role term last":    "name both",
	} {
		if err := Fields(strings.Fields(fields)).Check(); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %q in it", fields, err, want)
		}
	}
}

// A printing server marks its states as a program with a prefix does.
type printing struct{ scripted }

func (p *printing) State() *observed.State {
	if p.state != nil {
		p.state.Printed = true
	}
	return p.state
}

func TestAFollowerIsBehindOnlyIfItsStateIsCurrent(t *testing.T) {
	script := scripted{fields: []string{"role", "term", "commit"}, story: []string{"n1 true 1 0", "n2 false 1 0", "n3 false 1 0", "n1 true 1 1"}}
	for _, printed := range []bool{false, true} {
		w := sim.New(sim.Config{})
		for range 3 {
			w.AddServer(func() sim.Node {
				if printed {
					return &printing{script}
				}
				return new(script)
			})
		}
		w.AddClient(sim.Go(func(p *sim.Proc) {
			for range 100 {
				p.Sleep(10 * time.Millisecond)
			}
		}))
		w.AddInvariant(Observe(w, w.Servers(), script.fields).Service(time.Millisecond)...)
		w.RunWhile(sim.Time(time.Second), func() bool { return true })
		if behind := len(w.Violations()) > 0; behind == printed {
			t.Errorf("printed: %t; got %v, want a violation only if every change is observed", printed, w.Violations())
		}
		if lines := strings.Join(settings.Of(w).Unchecked, "; "); strings.Contains(lines, "followers-commit") != printed {
			t.Errorf("printed: %t; not tested: %s", printed, lines)
		}
		w.Close()
	}
}
