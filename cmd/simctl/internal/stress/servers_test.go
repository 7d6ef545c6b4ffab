//go:build linux && amd64

package stress

import (
	"context"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"distsim/internal/dev/sweep"
)

var builtServices = sync.OnceValues(func() (*Package, error) {
	return open(context.Background(), "./testdata/services")
})

// services returns that package with other options.
func services(t testing.TB, opt Options, with []string, schema ...string) *Package {
	t.Helper()
	opt.RealMachine = true
	built, err := builtServices()
	if err == nil {
		opt.Servers, err = PrepareServers(ServerFlags{With: with, Schema: schema})
	}
	if err != nil {
		t.Fatal(err)
	}
	p := &Package{ImportPath: built.ImportPath, Options: opt, source: built.source, binary: built.binary, process: built.process}
	p.process.Timeout, p.process.Env = p.Timeout, withEnv(slices.Clone(p.process.Env), opt.Env)
	return p
}

func withRedis(t *testing.T) *Package {
	return services(t, Options{Timeout: 2 * time.Hour}, []string{"redis"})
}

func replayed(t *testing.T, p *Package, test string, seed uint64) *Outcome {
	t.Helper()
	return must(p.Replay(Attempt{Test: Test{Name: test}, Seed: seed}))(t)
}

func actions(o *Outcome) (text string) {
	for _, s := range o.Interleaving {
		text += filepath.Base(s.Line) + " " + s.Action + "\n"
	}
	return text
}

func wantMatch(t *testing.T, what, got, pattern string) {
	t.Helper()
	if !regexp.MustCompile("(?s)" + pattern).MatchString(got) {
		t.Errorf("%s: got\n%s\nwant %s", what, got, pattern)
	}
}

func TestSweepSeedsVaryTheRepliesOfAFreshServer(t *testing.T) {
	sweep.Only(t)
	p := withRedis(t)
	var failing []*Outcome
	const seeds = 6
	for seed := range uint64(seeds) {
		if o := replayed(t, p, "TestBugVisits", seed); o.Kind != "" {
			failing = append(failing, o)
		}
		if o := replayed(t, p, "TestFixedVisits", seed); o.Kind != "" {
			t.Errorf("the control fails with seed %d: %s", seed, o.Summary)
		}
	}
	if len(failing) == 0 || len(failing) == seeds {
		t.Fatalf("%d of %d seeds fail without a stall, want some", len(failing), seeds)
	}
	wantMatch(t, "the interleaving", actions(failing[0]), `_test.go:\d+ → redis: GET visits.*→ redis: GET visits.*← redis: OK.*fails the test\n$`)
}

func TestSweepServerAnswersOverIPv6(t *testing.T) {
	sweep.Only(t)
	if o := replayed(t, withRedis(t), "TestRedisOverIPv6", 1); o.Kind != "" {
		t.Errorf("got %s: %s, want a pass", o.Kind, o.Summary)
	}
}

func TestMissesOverIPv6AreNamed(t *testing.T) {
	o := replayed(t, services(t, Options{Timeout: time.Minute}, nil), "TestMissesOverIPv6", 1)
	want := []miss{"tcp [::1]:6379", "tcp [2001:db8::5]:80", "udp [2001:db8::5]:53"}
	if got := missesIn(o.Output); !slices.Equal(got, want) || got[0].remedy() != "add --with redis" {
		t.Errorf("got the misses %q, want %q, and the flag for the first", got, want)
	}
}

func TestSweepWaitsBesideAServer(t *testing.T) {
	sweep.Only(t)
	p := withRedis(t)
	p.Leaks = LeaksAll
	idle := replayed(t, p, "TestPing", 1).work
	for test, kind := range map[string]string{
		"TestWaitsForServer": "", "TestLeavesSubscriber": "", "TestKeyExpiresDuringLongSleep": "", "TestClocksAgree": "",
		"TestDeadlockBesidePool": "deadlock", "TestLeakBesidePool": "leak",
	} {
		o := replayed(t, p, test, 1)
		if o.Kind != kind || o.Notes != nil {
			t.Errorf("%s: got %q (%s) with the notes %q, want %q", test, o.Kind, o.Summary, o.Notes, kind)
		}
		if o.work > 4*idle {
			t.Errorf("%s takes %d units of work, and one PING %d", test, o.work, idle)
		}
	}
}

func TestSweepPostgresHasUsersDatabasesAndSchema(t *testing.T) {
	sweep.Only(t)
	opt := Options{Timeout: time.Minute, Env: []string{"REDIS_URL=mine"}}
	with := []string{"postgres://app:secret@localhost:5433/shop", "postgres://app@localhost/other", "redis"}
	o := replayed(t, services(t, opt, with, "testdata/services"), "TestSeats", 1)
	wantMatch(t, "the output", strings.Join(o.Output, "\n"), `postgres://app:secret@localhost:5433/shop\?sslmode=disable mine.*the other has ann`)
	wantMatch(t, "the interleaving", actions(o), `→ postgres: INSERT INTO seats.*← postgres: ERROR`)
	wantMatch(t, "the errors", strings.Join(o.ServerErrors, "\n"), `^redis: ERR unknown command.*\npostgres: ERROR:  duplicate key.*STATEMENT:  INSERT`)
}

func TestSweepTimeoutCountsFromTheStartOfTheTest(t *testing.T) {
	sweep.Only(t)
	p := services(t, Options{Timeout: 2 * time.Millisecond}, []string{"redis"})
	if o := replayed(t, p, "TestPing", 3); o.Kind != "" {
		t.Errorf("one PING: %s", o.Summary)
	}
	if o := replayed(t, p, "TestWaitsForServer", 3); o.Kind != "timeout" {
		t.Errorf("a wait of two seconds gives %q", o.Kind)
	}
}

func TestSweepErrorInTheSchemaNamesItsLine(t *testing.T) {
	sweep.Only(t)
	file := filepath.Join(t.TempDir(), "wrong.sql")
	if err := os.WriteFile(file, []byte("SELECT 1;\nSELECT * FROM absent;\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	_, err := PrepareServers(ServerFlags{With: []string{"postgres"}, Schema: []string{file}})
	if err == nil || !strings.Contains(err.Error(), `wrong.sql:2: ERROR:  relation "absent"`) {
		t.Errorf("got the error %v", err)
	}
}

func TestWrongServersAreRefused(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	for _, c := range []struct{ with, schema, want string }{
		{"redis", "", "--with redis: Redis is not installed"},
		{"redis,mysql", "", "want postgres, redis, or a URL"},
		{"postgres://db.example.test/shop", "", "runs on localhost"},
		{"postgres://localhost:0", "", "want a port"},
		{"postgres://localhost/a'b", "", "must be at most 63"},
		{"postgres://localhost?sslmode=require", "", "no parameters"},
		{"redis://localhost/shop", "", "from 0 to 15"},
		{"redis://localhost:5432 postgres", "", "has port 5432 already"},
		{"redis", "testdata/services", "add --with postgres"},
		{"postgres", "absent.sql", "no such file"},
		{"postgres", "testdata/bugs", "has no file *.sql"},
	} {
		_, err := PrepareServers(ServerFlags{With: strings.Fields(c.with), Schema: strings.Fields(c.schema)})
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("--with %s --schema %s: got the error %v, want %s", c.with, c.schema, err, c.want)
		}
	}
}

// realService returns the variable with the address of a listener, which must get no connection.
func realService(t *testing.T) string {
	l := must(net.Listen("tcp", "127.0.0.1:0"))(t)
	t.Cleanup(func() {
		defer l.Close()
		err := must(l.(*net.TCPListener).SyscallConn())(t).Control(func(fd uintptr) {
			if _, _, err := syscall.Accept(int(fd)); err != syscall.EAGAIN {
				t.Errorf("the real service has got a connection, or an error: %v", err)
			}
		})
		if err != nil {
			t.Error(err)
		}
	})
	return "SERVICE=" + l.Addr().String()
}

// verdicts has a line with the result, reason and notes of each test and subtest.
func verdicts(t *testing.T, p *Package, pattern string) (text string) {
	for _, test := range must(newSweep(t, p, pattern, 1, 1).Run(t.Context()))(t)[0].Tests {
		for _, part := range test.Parts() {
			text += part.Name + " " + part.Result + ": " + part.Reason + strings.Join(part.Notes, "") + "\n"
		}
	}
	return text
}

func TestSweepRealServiceIsNeverTouched(t *testing.T) {
	sweep.Only(t)
	opt := Options{Timeout: time.Minute, Env: []string{realService(t)}}
	got := verdicts(t, services(t, opt, nil), "Misses(Service|Quietly|InSubtest)|Closed(PortPasses|Listener)")
	for _, want := range []string{
		`TestMissesService unsupported: it tries to reach tcp 127.0.0.1:\d+,`,
		`TestMissesQuietly inconclusive: it may matter that it tries to reach tcp`,
		`TestMissesInSubtest/service unsupported`,
		`TestMissesInSubtest/wrong fail: [^\n]*go test was not run`,
		`TestClosedPortPasses pass: \n`,
		`TestClosedListenerFails fail: [^\n]*with go test too`,
	} {
		wantMatch(t, "the results", got, want)
	}
	opt.Env = append(opt.Env, "DIAL_IN_MAIN=1")
	wantMatch(t, "after TestMain has dialed", verdicts(t, services(t, opt, nil), "Wrong"), `go test was not run`)
}

func TestSweepInheritedVariableLeadsToNoRealService(t *testing.T) {
	sweep.Only(t)
	t.Setenv("SHOP_ADDR", strings.TrimPrefix(realService(t), "SERVICE="))
	got := verdicts(t, services(t, Options{Timeout: time.Minute}, nil), "NeedsVariable")
	wantMatch(t, "the result", got, `fail: [^\n]*go test was not run[^\n]* through SHOP_ADDR`)
}

func TestOnlySocketsInTemporaryFoldersAreOwn(t *testing.T) {
	o := replayed(t, services(t, Options{Timeout: time.Minute}, nil), "TestMissesSocketsInTmp", 1)
	if got, want := missesIn(o.Output), []miss{"unix /tmp/absent/service.sock"}; !slices.Equal(got, want) {
		t.Errorf("got the misses %q, want %q", got, want)
	}
}

// This test does not sweep: if the guard were broken, go test would look for these services.
func TestSweepMissesAreNamed(t *testing.T) {
	sweep.Only(t)
	p := services(t, Options{Timeout: time.Minute}, nil)
	for test, want := range map[string]string{
		"TestPing":                 `^unsupported: .*tcp 127.0.0.1:6379.*; add --with redis$`,
		"TestMissesHost":           `^unsupported: .*host db.example.test,`,
		"TestMissesSocket":         `^unsupported: .*unix /run/absent/service.sock,`,
		"TestClosedPortFails":      `^fail: `,
		"TestMissesAbstractSocket": `^unsupported: .*unix @distsim-absent,`,
	} {
		o := replayed(t, p, test, 1)
		result, reason, err := p.diagnoseAlone([]*group{{example: o}}, notRunNatively)
		if err != nil || !p.mayReachService(o.Test) {
			t.Errorf("%s may run with go test, or has the error %v", test, err)
		}
		wantMatch(t, test, result+": "+reason, want)
	}
	wantMatch(t, "the notes", strings.Join(replayed(t, p, "TestSkipsWithoutRedis", 1).Notes, "\n"), `add --with redis$`)
	if !withRedis(t).mayReachService(Test{Name: "TestWrong"}) {
		t.Error("with a server, a test may run with go test")
	}
}

// cpuTime is that of this process, and of the descendants that have ended.
func cpuTime(b *testing.B) (sum time.Duration) {
	for _, who := range []int{syscall.RUSAGE_SELF, syscall.RUSAGE_CHILDREN} {
		var usage syscall.Rusage
		if err := syscall.Getrusage(who, &usage); err != nil {
			b.Fatal(err)
		}
		sum += time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
	}
	return sum
}

// BenchmarkRun fails if a server adds more CPU time to a run than it may.
func BenchmarkRun(b *testing.B) {
	for _, c := range []struct {
		name, with, test string
		most             time.Duration
	}{
		{"alone", "", "TestNothing", 0},
		{"redis", "redis", "TestPing", 200 * time.Millisecond},
		{"redis_subscriber_left", "redis", "TestLeavesSubscriber", 200 * time.Millisecond},
		{"redis_sleep_1h", "redis", "TestKeyExpiresDuringLongSleep", 0},
		{"postgres", "postgres", "TestSelect", 500 * time.Millisecond},
	} {
		b.Run(c.name, func(b *testing.B) {
			p := services(b, Options{Timeout: 2 * time.Hour}, strings.Fields(c.with))
			start := cpuTime(b)
			for seed := uint64(1); b.Loop(); seed++ {
				if o, err := p.Run(Attempt{Test: Test{Name: c.test}, Seed: seed}); err != nil || o.Kind != "" {
					b.Fatal(o, err)
				}
			}
			each := (cpuTime(b) - start) / time.Duration(b.N)
			b.ReportMetric(each.Seconds(), "CPU-s/op")
			if c.most > 0 && each > c.most {
				b.Errorf("a run takes %v of CPU time, want at most %v", each, c.most)
			}
		})
	}
}
