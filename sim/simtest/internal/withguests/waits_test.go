//go:build linux && (amd64 || arm64)

package withguests

import (
	"errors"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/describe/story"
	"distsim/internal/dev/evidencetest"
	"distsim/internal/doubt"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/report/analysis"
	"distsim/internal/report/shrunk"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
	"distsim/sim/guest"
)

var (
	brokerLosesPower = crashOf(1, sim.LoseAll)
	brokerIsKilled   = crashOf(1, sim.KeepAll)
)

func crashOf(server int, model sim.CrashModel) faults.Entry {
	return faults.Entry{At: sim.Time(4500 * time.Millisecond), For: time.Second, Fault: faults.Crash{Target: faults.On(sim.Server(server)), Model: model}}
}

// stuckSystem has a broker and other nodes. Without a client it has an audit that fails.
func stuckSystem(client func() sim.Node, servers ...func() sim.Node) *run.System {
	s := &run.System{World: sim.Config{Net: config().Net}, Chaos: 6 * time.Second, Quiet: 20 * time.Second, ClientsFinish: true}
	if client == nil {
		s.Audit = grumbler.Node()
	}
	s.Build = func(s *run.Setup) {
		for _, server := range servers {
			s.World.AddServer(server)
		}
		if client != nil {
			s.World.AddClient(client)
		}
	}
	return s
}

// stuckRun does not go on past the deadline, as only the property is asked for.
func stuckRun(t *testing.T, s *run.System, property string, list ...faults.Entry) *run.Result {
	t.Helper()
	plan := faults.Plan{Version: faults.Version, Semantics: faults.Semantics, Seed: 1, Faults: append([]faults.Entry{}, list...)}
	r, err := s.Run(plan, run.Options{Records: true, Property: property})
	if errors.Is(err, errors.ErrUnsupported) {
		t.Skip(err)
	} else if err != nil {
		t.Fatal(err)
	}
	if len(r.Findings) == 0 || r.Findings[0].Property != property {
		t.Fatalf("got the findings %v, want %s", r.Findings, property)
	}
	for _, untrue := range evidencetest.Check(r.Trace, r.Stories()[0], r.Findings[0].Nodes) {
		t.Error(untrue)
	}
	return r
}

const hints = "(hints)"

// checkChain wants one wait for each pattern, in which … is any text. From the pattern hints on, they must be hints.
func checkChain(t *testing.T, waits []story.Wait, want ...string) {
	t.Helper()
	onPath := len(want)
	if i := slices.Index(want, hints); i >= 0 {
		onPath, want = i, slices.Concat(want[:i], want[i+1:])
	}
	ok := len(waits) == len(want)
	for i := 0; ok && i < len(want); i++ {
		ok = regexp.MustCompile("^" + strings.ReplaceAll(regexp.QuoteMeta(want[i]), "…", ".*") + "$").MatchString(waits[i].Text)
		ok = ok && waits[i].Hint == (i >= onPath)
		if key := waits[i].Key; regexp.MustCompile(`\b[nc]\d|\d\.\d|:\d`).MatchString(key) || key == "" {
			t.Errorf("the key %q is empty, or has a node, a time or a line", key)
		}
	}
	if !ok {
		t.Errorf("got\n%s\nwant\n  %s", strings.Join(story.WaitLines(waits), "\n"), strings.Join(want, "\n  "))
	}
}

func textOf(s *story.Story) string {
	var b strings.Builder
	s.WriteText(&b, 0)
	return b.String()
}

const auditFails = "audit's last … operations have failed, since …: a job is missing"

// No operation names the worker. The chains without it are the controls: they are of workers that recover.
func TestWaitsOfAWorker(t *testing.T) {
	dropped := faults.Entry{At: sim.Time(4500 * time.Millisecond), For: time.Second, Fault: faults.DropConnection{Connection: faults.Connection{From: []sim.NodeID{sim.Server(1)}, Contains: "OK"}}}
	const stopped = "n2 has not sent `POP jobs` to n1 since 4.0…, as it did about every 1.00…; the last got no reply, on a connection that ended with the crash of n1 at 4.500s"
	const reads = "goroutine … of n2 waits to read from n1 in withguests.session.call (waitprograms_test.go:…), called by withguests.repeat"
	const beats, logged = "n2 is alive, but since 4.0… it has sent only `BEAT`", "n2 logged its last error at 4.50…: cannot take a job: EOF"
	for _, c := range []struct {
		name, worker string
		fault        faults.Entry
		want         []string
	}{
		{"lost reply", "patient", brokerLosesPower, []string{
			reads,
			"n2 has waited since 4.0… for the reply to `POP jobs`, on a connection that n1 lost in its crash at 4.500s; set a timeout or keep-alive"}},
		{"dropped reply", "patient", dropped, []string{
			reads, "n2 has waited since 4.0… for the reply to `POP jobs`, on a connection that a fault dropped at 5.0…; set a timeout"}},
		{"timeout", "careful", brokerLosesPower, nil},
		{"closed connection", "patient", brokerIsKilled, nil},
		{"blocking read", "blocking", brokerIsKilled, nil},
		{"ended goroutine", "quitter", brokerIsKilled, []string{stopped, beats, logged,
			"no goroutine of n2 runs withguests.consumeUntilError any more, as one did at 4.500s, before the fault"}},
		{"blocked goroutine", "waiter", brokerIsKilled, []string{stopped, beats, logged,
			"goroutine … of n2 waits for a value from a channel in withguests.awaitWakeUp (…; none did so at 4.500s, before the fault"}},
		{"half-open subscription", "subscriber", brokerLosesPower, []string{
			"goroutine … of n2 waits to read from n1 in withguests.listenForNews …",
			"n2 has waited since 0.0… for data from n1 after `SUBSCRIBE news`, on a connection that n1 lost in its crash at 4.500s; …"}},
		{"ended subscription", "subscriber", brokerIsKilled, []string{
			"n2 sent `SUBSCRIBE news` on a connection that ended with the crash of n1 at 4.500s, and has not sent it again", "n2 is alive, …", "no goroutine of n2 runs …listenForNews …"}},
		{"unread reply", "deaf", brokerIsKilled, []string{
			"n2 has not read the reply to `STATE`, which arrived at 6.0…; no thread waits for that connection", "n2 is alive, …", "no goroutine of n2 runs …"}},
		{"finished work", "renewer", brokerIsKilled, nil},
		{"renewed subscription", "resubscriber", brokerIsKilled, nil},
		{"usual error", "prober", brokerIsKilled, nil},
		{"retries", "member", brokerIsKilled, []string{"n2 has sent `READ group` to n1 … times since 5.…, and keeps getting `ERR no such group`"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := stuckRun(t, stuckSystem(nil, broker.Node(""), consumer.Node(c.worker)), "audit", c.fault).Stories()[0]
			checkChain(t, s.Waits, append([]string{auditFails, hints}, c.want...)...)
			if c.want != nil && c.fault.Fault.Kind() == "crash" {
				check(t, textOf(s), "4.500s  n1 crashes")
			}
		})
	}
}

func TestWaitsGoThroughServers(t *testing.T) {
	const (
		timesOut = "c1's last … operations have failed, since …Client.Timeout…"
		noReply  = "c1 has sent `GET /order` to n2 … times since …, and gets no reply"
	)
	duringRequest := brokerLosesPower
	duringRequest.At = sim.Time(3500 * time.Millisecond)
	for _, c := range []struct {
		name, property, timeout, broker, front string
		faults                                 []faults.Entry
		want                                   []string
	}{
		{"open operation", "operations-return", "0s", "", "BLOCK row", nil, []string{
			"c1's order, begun at …, waits for an HTTP response in withguests.…",
			"c1 has waited since … for the reply to `GET /order`, which n2 has read but not answered",
			"n2 waits to read from n1 in withguests.session.call …",
			"n2 has waited since … for the reply to `BLOCK row`, which n1 has read but not answered"}},
		{"timeouts", "clients-finish", "2s", "", "POP jobs", []faults.Entry{duringRequest}, []string{timesOut, noReply,
			"n2 waits to read from n1 in withguests.session.call …",
			"n2 has waited since … for the reply to `POP jobs`, on a connection that n1 lost in its crash at 3.500s; set a timeout or keep-alive"}},
		{"holder has ended", "clients-finish", "2s", "", "forgets", nil, []string{timesOut, noReply,
			"n2 has waited since 2.0… for a mutex in withguests.… (waitprograms_test.go:…)",
			"goroutine … of n2 locked that mutex in withguests.… (waitprograms_test.go:…), and has ended without unlocking it"}},
		{"timer", "clients-finish", "2s", "", "naps", nil, []string{timesOut, noReply, "n2 sleeps… in withguests.…"}},
		{"error", "clients-finish", "2s", "", "refuses", nil, []string{"c1's last … operations have failed, …: 503 Service Unavailable",
			"c1 has sent `GET /order` to n2 … times since 1.0…, and keeps getting `503 Service Unavailable try later…`", hints,
			"n2 keeps logging, … times since 1.0…: error: the cache is cold"}},
		{"closed port", "clients-finish", "2s", "shy", "", nil, []string{"c1's last … refused",
			"c1 has tried to connect to port 80 of n2 … times since …, and is refused",
			"n2 has been up since 0.000s, but does not listen there; its main goroutine sleeps… in withguests.dialBroker …", hints,
			"n2 has tried to connect to port 7000 of n1 … times since 0.000s, and is refused",
			"n1 has been up since 0.000s, but does not listen there; its main goroutine sleeps…; no timer is due before 360000.000s"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := stuckRun(t, stuckSystem(shopper.Node(c.timeout), broker.Node(c.broker), front.Node(c.front)), c.property, c.faults...)
			checkChain(t, r.Stories()[0].Waits, c.want...)
		})
	}
}

func TestWaitsNameTheAnswerThatDoesNotChange(t *testing.T) {
	r := stuckRun(t, stuckSystem(starter.Node(), broker.Node("")), "operations-return")
	want := []string{"c1's start, begun at …", "c1 has sent `STATE` to n1 … times since 0.0…, and keeps getting `not configured`"}
	checkChain(t, r.Stories()[0].Waits, want...)
	progress := sim.Violation{Property: faults.ProgressProperty, Stalled: true, Nodes: r.Servers, Seq: r.Trace.Len}
	checkChain(t, story.New(r.Trace, r.Servers, r.Clients).Stall(progress, nil).Waits, want...)
}

func TestWaitsNameAnIdleTransaction(t *testing.T) {
	r := stuckRun(t, stuckSystem(shopper.Node("0s"), broker.Node(""), front.Node("BEGIN"), consumer.Node("owner")), "operations-return", crashOf(3, sim.LoseAll))
	checkChain(t, r.Stories()[0].Waits, "c1's order…", "c1 has waited …", "n2 waits to read from n1 …", "n2 has waited … `BEGIN`, which n1 has read but not answered", hints,
		"n1 has a session of n3 that may hold locks: it has been idle since 0.0…, after `BEGIN`; n3 lost that connection in its crash at 4.500s")
}

func TestWaitsNameWhatCloseWaitsFor(t *testing.T) {
	r := stuckRun(t, stuckSystem(closer.Node(), broker.Node("")), "operations-return")
	waits := r.Stories()[0].Waits
	checkChain(t, waits, "c1's close, begun at 0.000s, waits for a WaitGroup in …", hints, "meanwhile goroutine … of c1 waits for room in a channel in withguests.deliver …")
	if len(waits) == 2 && (waits[0].Aside || !waits[1].Aside) {
		t.Errorf("got %+v, want the first as the root", waits)
	}
}

func TestWaitsNameAServerThatKeepsExiting(t *testing.T) {
	fragile := fragile
	fragile.Restart = time.Second
	r := stuckRun(t, stuckSystem(nil, broker.Node("shy"), fragile.Node()), "starts")
	checkChain(t, r.Stories()[0].Waits, "n2 has exited … times since 0.0…; the last time, … exited with status 1…",
		"n2 has tried to connect to port 7000 of n1 … and is refused", "n1 has been up since 0.000s, but does not listen there; …")
}

func TestWaitsNameAServerThatListensOnlyOnLocalhost(t *testing.T) {
	const want = "n1 listens only on localhost:7000, which other nodes cannot reach; have it listen on :7000"
	fragile := fragile
	fragile.Restart = time.Second
	r := stuckRun(t, stuckSystem(nil, broker.Node("local"), fragile.Node()), "starts")
	checkChain(t, r.Stories()[0].Waits, "n2 has exited …", "n2 has tried to connect to port 7000 of n1 … and is refused", want)
	if got := r.Coverage.Doubts; !got.Has(doubt.LoopbackOnly) || !slices.Contains(got.Strings(), want) {
		t.Errorf("got the doubts %v, want %q", got, want)
	}
}

func TestShrinkingSaysWhetherAStallHasBecomeAnother(t *testing.T) {
	o := analysis.Options{Property: "audit"}
	system := func(worker string) *run.System { return stuckSystem(nil, broker.Node(""), consumer.Node(worker)) }
	second := brokerIsKilled
	second.At += sim.Time(1100 * time.Millisecond)
	for first, want := range map[string]bool{"waiter": false, "quitter": true} {
		// The search runs the waiter, so it ends at another stall only if the first run had the other worker.
		failed := stuckRun(t, system(first), "audit", brokerIsKilled, second)
		r, err := analysis.Run(reduce.Subject{Run: system("waiter").Run}, failed, o)
		if err != nil || len(r.Plan.Faults) > 1 {
			t.Fatalf("%s: want a plan with fewer faults; got %v, %v", first, r, err)
		}
		text := shrunk.Another(r.Search, "a.yaml", "b.yaml").String()
		if want {
			check(t, text, "has another stall", "original: a.yaml", "shrunk:   b.yaml")
		} else if text != "" {
			t.Errorf("the stall is the same, but got %q", text)
		}
	}
}

func TestDeadlockShowsTheHolderFirst(t *testing.T) {
	r := stuckRun(t, stuckSystem(knot.Node()), "deadlock")
	checkChain(t, r.Stories()[0].Waits, "c1's enter, begun at 1.000s, has waited since 1.000s for a mutex in withguests.…",
		"goroutine … of c1 locked that mutex in withguests.… (waitprograms_test.go:…), and waits for room in a channel in …")
	if stacks := r.Findings[0].Stack; !regexp.MustCompile(`(?s)^goroutine \d+ \[chan send.*\[sync.Mutex.Lock.*\[chan receive`).MatchString(stacks) {
		t.Errorf("got the stacks\n%s\nwant the holder, the waiter, and then the other goroutine", stacks)
	}
}

// nativeWorker compiles testdata/worker.c.
func nativeWorker(t *testing.T) guest.Program {
	t.Helper()
	exe := filepath.Join(t.TempDir(), "worker")
	if out, err := exec.Command("cc", "-pthread", "-o", exe, "testdata/worker.c").CombinedOutput(); errors.Is(err, exec.ErrNotFound) {
		t.Skip("the test needs a C compiler")
	} else if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return guest.Native(t, exe)
}

func TestWaitsOfANativeWorker(t *testing.T) {
	worker := nativeWorker(t)
	r := stuckRun(t, stuckSystem(nil, broker.Node(""), worker.Node()), "audit", brokerLosesPower)
	checkChain(t, r.Stories()[0].Waits, auditFails, hints,
		"thread 101 (worker) of n2 has waited since … for a mutex in report (worker)",
		"thread 100 (worker) of n2 holds that mutex, and waits to read from n1 in take_job (worker), called by main",
		"n2 has waited since 4.… for the reply to `POP jobs`, on a connection that n1 lost in its crash at 4.500s; set a timeout or keep-alive")
	if stacks := r.Findings[0].Stack; !regexp.MustCompile(`(?s)^n2, thread 100 .*take_job.*\nn2, thread 101 .*report`).MatchString(stacks) {
		t.Errorf("got the stacks\n%s\nwant the holder, and then the waiter", stacks)
	}
	r = stuckRun(t, stuckSystem(nil, broker.Node(""), worker.Node("timeout")), "audit", brokerLosesPower)
	checkChain(t, r.Stories()[0].Waits, auditFails)
	early := brokerLosesPower
	early.At = sim.Time(500 * time.Millisecond)
	r = stuckRun(t, stuckSystem(nil, broker.Node(""), worker.Node("late")), "audit", early)
	checkChain(t, r.Stories()[0].Waits, auditFails, hints, "n2 has waited since 0.… for the reply to `POP jobs`, on a connection that n1 lost …",
		"thread 100 (worker) of n2 has been blocked on its lost connection to n1 since 10.…, in read without a timeout")
}

func TestWaitsAreInExplanationsAndPages(t *testing.T) {
	const line = "on a connection that n1 lost in its crash at 4.500s"
	system := stuckSystem(nil, broker.Node(""), consumer.Node("patient"))
	r := stuckRun(t, system, "audit", brokerLosesPower)
	check(t, pageOf(t, r), line)
	why, err := counterfactual.Explain(reduce.Subject{Run: system.Run}.BriefFor(r), r, "audit", counterfactual.Options{Stop: func() bool { return true }})
	if err != nil {
		t.Fatal(err)
	}
	var text strings.Builder
	why.WriteText(&text, 1000)
	check(t, text.String(), "(audit)\nWhere it is stuck:\n", "\nHints, which may or may not be the cause:\n", line, "n1 crashes")
}

// The run goes on after its snapshots, and its work decides how far.
func TestSnapshotsDoNotChangeARun(t *testing.T) {
	system := stuckSystem(nil, broker.Node(""), consumer.Node("waiter"))
	recorded := stuckRun(t, system, "audit", brokerIsKilled)
	plain, err := system.Run(recorded.Plan, run.Options{Property: "audit"})
	if err != nil {
		t.Fatal(err)
	}
	if len(recorded.Trace.Snapshots) != 2 || len(plain.Trace.Snapshots) != 0 {
		t.Errorf("got %d snapshots with records and %d without, want 2 and 0", len(recorded.Trace.Snapshots), len(plain.Trace.Snapshots))
	}
	if plain.Hash != recorded.Hash || plain.GuestWork != recorded.GuestWork {
		t.Errorf("got hash %x and work %d with records, and %x and %d without", recorded.Hash, recorded.GuestWork, plain.Hash, plain.GuestWork)
	}
}
