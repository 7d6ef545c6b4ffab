package sim

import (
	"strings"
	"testing"
	"time"
)

// puppet is a server that shows the fields it is given, and runs the functions it receives.
type puppet struct {
	env  *Env
	view func(v *View)
}

func (p *puppet) Step(env *Env, _ NodeID, m Message) {
	p.env = env
	if act, ok := m.(*action); ok {
		act.do(p)
	}
}

func (p *puppet) View(v *View) {
	if p.view != nil {
		p.view(v)
	}
}

type action struct{ do func(*puppet) }

// puppets is a world of three puppets whose syncs take 10ms.
func puppets(t *testing.T, view func(*View), inv ...Invariant) *World {
	w := New(Config{Disk: DiskConfig{Sync: Fixed(10 * time.Millisecond)}, Invariants: inv})
	t.Cleanup(w.Close)
	for range 3 {
		w.AddServer(func() Node { return &puppet{view: view} })
	}
	w.RunUntil(0)
	return w
}

// perform lets server n run a function in a step, and a millisecond pass.
func perform(w *World, n int, do func(*puppet)) {
	w.At(w.Now(), func(w *World) { w.Node(Server(n)).(*puppet).env.Send(Server(n), &action{do}) })
	w.RunUntil(w.in(time.Millisecond))
}

func reboot(w *World, n int) {
	w.Crash(Server(n), LoseAll)
	w.Restart(Server(n))
	w.RunUntil(w.Now())
}

func wantDetail(t *testing.T, w *World, want string) {
	t.Helper()
	var got []string
	for _, v := range w.Violations() {
		got = append(got, v.Detail)
	}
	equal(t, "violations", strings.Join(got, "\n"), want)
}

func showsRole(name string, ballot int64) func(*View) {
	return func(v *View) {
		v.Text("role", name)
		v.Int("ballot", ballot)
	}
}

func becomes(w *World, n int, name string, ballot int64) {
	perform(w, n, func(p *puppet) { p.view = showsRole(name, ballot) })
}

func TestOneLeaderPerTerm(t *testing.T) {
	w := puppets(t, showsRole("backup", 0), OneLeaderPerTerm("ballot"))
	w.AddClient(Go(func(*Proc) {}))
	becomes(w, 1, "leader", 1)
	becomes(w, 2, "Primary", 2) // n1 has not noticed yet
	becomes(w, 3, "candidate", 2)
	becomes(w, 2, "Primary", 3)
	reboot(w, 2)
	becomes(w, 2, "leader", 2)
	w.Crash(Server(2), LoseAll)
	wantDetail(t, w, "")
	becomes(w, 1, "leader", 3)
	wantDetail(t, w, "n1 is leader in ballot 3, which n2 already led at 0.003s")
}

func TestOneLeaderPerTermChecksOnlyItsGroup(t *testing.T) {
	w := puppets(t, showsRole("backup", 0), OneLeaderPerTerm("ballot", Server(1), Server(2)))
	becomes(w, 1, "leader", 0)
	becomes(w, 3, "leader", 0)
	perform(w, 3, func(p *puppet) { p.view = nil })
	wantDetail(t, w, "")
	becomes(w, 2, "leader", 0)
	wantDetail(t, w, "n2 is leader in ballot 0, which n1 already led at 0.000s")
}

func TestOneLeaderPerTermNeedsItsFields(t *testing.T) {
	for _, c := range []struct {
		view func(*View)
		want string
	}{
		{nil, `text field "role" (it has no View method, or an empty view)`},
		{func(v *View) { v.Int("role", 1) }, `text field "role" (its view has role)`},
		{showsRole("backup", 0), `field "term" (its view has role, ballot)`},
	} {
		wantDetail(t, puppets(t, c.view, OneLeaderPerTerm("term")),
			"cannot be checked: n1 shows no "+c.want+"; add the field, or list the nodes to check")
	}
}

func applies(w *World, n int, position uint64, value any) {
	perform(w, n, func(p *puppet) { p.env.Applied(position, value) })
}

func TestReplicasAgree(t *testing.T) {
	w := puppets(t, nil, ReplicasAgree())
	state := map[string]int{"x": 1}
	applies(w, 1, 1, state)
	state["y"] = 2
	applies(w, 1, 2, state)
	applies(w, 2, 2, map[string]int{"y": 2, "x": 1}) // from a snapshot
	reboot(w, 1)
	applies(w, 1, 1, map[string]int{"x": 1})
	perform(w, 3, func(p *puppet) { p.env.Part("other").Applied(1, "another log") })
	wantDetail(t, w, "")
	applies(w, 3, 1, state)
	wantDetail(t, w, "n3 applied map[x:1 y:2] at position 1, where n1 had applied map[x:1] at 0.000s")
}

func TestReplicasAgreeSaysHowValuesDiffer(t *testing.T) {
	long := strings.Repeat("-", 100)
	for _, c := range []struct {
		first, second any
		was, is       string
	}{
		{[]byte("a"), []byte("b"), `"a"`, `"b"`},
		{1, uint64(1), "1 (int)", "1 (uint64)"},
		{long + "a" + long, long + "b", "…" + long[:30] + "a" + long[:29] + "…", "…" + long[:30] + `b"`},
	} {
		w := puppets(t, nil, ReplicasAgree())
		applies(w, 1, 7, c.first)
		reboot(w, 1)
		applies(w, 1, 7, c.second)
		wantDetail(t, w, "n1 applied "+c.is+" at position 7, where it had applied "+c.was+" at 0.000s, before a restart")
	}
}

func TestReplicasAgreeChecksOnlyItsGroup(t *testing.T) {
	w := puppets(t, nil, ReplicasAgree(Server(1), Server(2)))
	applies(w, 1, 1, "a")
	applies(w, 3, 1, "b")
	wantDetail(t, w, "")
}

func TestAppliedWaitsForTheSyncsOfItsStep(t *testing.T) {
	for after, want := range map[time.Duration]string{
		5 * time.Millisecond:  "",
		15 * time.Millisecond: `n2 applied "b" at position 1, where n1 had applied "a" at 0.000s`,
	} {
		w := puppets(t, nil, ReplicasAgree())
		perform(w, 1, func(p *puppet) {
			p.env.Applied(1, "a")
			p.env.File("log").Append([]byte("a"))
			p.env.File("log").Sync()
		})
		w.RunUntil(Time(after))
		reboot(w, 1)
		w.RunUntil(Time(time.Second))
		applies(w, 2, 1, "b")
		wantDetail(t, w, want)
	}
}

func TestAppliedDoesNotChangeTheRun(t *testing.T) {
	with, without := puppets(t, nil, ReplicasAgree()), puppets(t, nil)
	applies(with, 1, 1, "a")
	perform(without, 1, func(*puppet) {})
	equal(t, "hash", with.Hash(), without.Hash())
}

func TestReplicasAgreeShowsAHiddenFieldThatDiffers(t *testing.T) {
	type entry struct {
		Sum int `sim:"-"`
	}
	w := puppets(t, nil, ReplicasAgree())
	for n := 1; n <= 2; n++ {
		perform(w, n, func(p *puppet) { p.env.Applied(1, entry{n}) })
	}
	if v := w.Violations(); len(v) != 1 || !strings.Contains(v[0].Detail, "{Sum:1}") || !strings.Contains(v[0].Detail, "{Sum:2}") {
		t.Errorf("got %v, want a violation that shows both sums", v)
	}
}
