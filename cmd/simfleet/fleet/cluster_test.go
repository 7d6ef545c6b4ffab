//go:build unix

package fleet_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/nats-io/jwt/v2"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/nats-io/nkeys"

	"distsim/cmd/simfleet/internal/broker"
	"distsim/internal/dev/sweep"
)

const worker = "simfleet worker -j 1 --nats %s"

// Three servers and four workers. In the middle a worker and the ledger's leader are killed, then the
// watcher and all servers, and a worker freezes until its range has been delivered again.
func TestSweepCluster(t *testing.T) {
	sweep.Only(t)
	h := newHarness(t)
	ports, servers, urls := h.freePorts(6), make([]*process, 3), make([]string, 3)
	boot := func(i int) {
		servers[i], urls[i] = h.server(fmt.Sprint("s", i), ports[i], "", cluster(ports[3:], i))
	}
	for i := range servers {
		boot(i)
	}
	url, g := strings.Join(urls, ","), h.gate("3000")
	for range 4 {
		h.start(worker, url).says("build")
	}
	watcher := h.start("simfleet %s --lease 10s --nats %s", allSeeds, url)

	victim, _ := g.next()
	leader := h.ledgerLeader(url)
	victim.kill()
	servers[leader].kill()
	frozen, pass := g.next() // two servers have delivered it again
	boot(leader)
	h.start(worker, url).says("build")

	h.ok(frozen.Process.Signal(syscall.SIGSTOP))
	_, passToo := g.next()
	watcher.kill()
	for _, s := range servers {
		s.kill()
	}
	g.Close()
	pass()
	passToo()
	h.ok(frozen.Process.Signal(syscall.SIGCONT))
	for i := range servers {
		boot(i)
	}
	h.start("simfleet resume %s --json --lease 10s --nats %s", watcher.id(), url).equals(allSeeds)
}

// cluster is the configuration of server i of three.
func cluster(ports []int, i int) string {
	return fmt.Sprintf("cluster {name: c, listen: \"127.0.0.1:%d\", routes: [\"nats://127.0.0.1:%d\", \"nats://127.0.0.1:%d\"]}\n",
		ports[i], ports[(i+1)%3], ports[(i+2)%3])
}

// A cluster whose account requires sizes, and has limits for one number of replicas only.
func TestSweepAccountTiers(t *testing.T) {
	sweep.Only(t)
	h := newHarness(t)
	ports := h.freePorts(12)[6:] // TestSweepCluster has the first six
	for n, replicas := range []int{1, 3} {
		name := fmt.Sprint("R", replicas)
		config := h.operator(name+".creds", jwt.JetStreamTieredLimits{name: {DiskStorage: 2e6, Streams: 3, Consumer: 2, MaxAckPending: 50, MaxBytesRequired: true}})
		var url string
		for i := range 3 {
			_, url = h.server(fmt.Sprint(name, "-", i), -1, "", cluster(ports[3*n:], i)+config)
		}
		h.findsTwoFailures(url + " --creds " + name + ".creds")
		info := h.stream(h.jetStream(url, nats.UserCredentials(filepath.Join(h.dir, name+".creds"))), "KV_SIMFLEET")
		if info.Config.Replicas != replicas || info.Config.MaxBytes != 5e5 {
			t.Errorf("%s: got %d replicas of %d bytes, want a quarter of the tier", name, info.Config.Replicas, info.Config.MaxBytes)
		}
	}
}

// ledgerLeader is the number of the server that takes the results.
func (h *harness) ledgerLeader(url string) (n int) {
	conn, err := nats.Connect(url)
	h.ok(err)
	defer conn.Close()
	js, err := jetstream.New(conn)
	h.ok(err)
	for goOn := true; goOn; goOn = broker.Sleep(h.ctx, broker.Heartbeat) { // an election may be under way
		if stream, err := js.Stream(context.Background(), "KV_SIMFLEET"); err == nil {
			if _, err := fmt.Sscanf(stream.CachedInfo().Cluster.Leader, "s%d", &n); err == nil {
				return n
			}
		}
	}
	h.Fatal("the ledger has no leader")
	return 0
}

func TestSweepSecondDeliveryShowsNondeterminism(t *testing.T) {
	sweep.Only(t)
	h := newHarness(t)
	_, url := h.server("s", -1, "", "")
	g := h.gate("30")
	h.start(worker, url)
	watcher := h.start("simfleet hunt dice --for 1h --keep-going --no-explain --set leak=30 --lease 3s --nats %s", url)
	frozen, pass := g.next()
	h.ok(frozen.Process.Signal(syscall.SIGSTOP))
	h.start(worker, url)
	_, passToo := g.next()
	g.Close()
	pass()
	passToo()
	h.ok(frozen.Process.Signal(syscall.SIGCONT))
	watcher.exits(1, "FAIL, seed 30 is not deterministic")
	h.start("simfleet results %s --json --nats %s", watcher.id(), url).exits(1, `"kind": "nondeterministic"`)
}

func TestSweepARangeThatKillsWorkers(t *testing.T) {
	sweep.Only(t)
	h := newHarness(t)
	_, url := h.server("s", -1, "", "")
	watcher := h.start("simfleet hunt dice --seeds 1-40 --keep-going --no-explain --set exit=21 --lease 3s --nats %s", url)
	for range 5 {
		h.start(worker+" -j 2", url).exits(9, "")
	}
	last := h.start(worker, url)
	var from, to int
	_, err := fmt.Sscanf(watcher.exits(1, "").stdout.String(), "dice: FAIL, seeds %d-%d have killed 5 workers", &from, &to)
	if err != nil || from > 21 || to < 21 {
		t.Errorf("%v in %s", err, &watcher.stdout)
	}
	watcher.exits(1, fmt.Sprintf(`\nseeds +(1-)?%d\n`, from-1))
	h.start("simfleet resume %s --nats %s", watcher.id(), url)
	last.exits(9, "") // the range gets another chance
}

// A worker that is told to stop hands its range back at once, and the range is not blamed for it.
func TestSweepRestartsAreNoDeaths(t *testing.T) {
	sweep.Only(t)
	h := newHarness(t)
	_, url := h.server("s", -1, "", "")
	g := h.gate("2") // every process builds the world of the first seed, to see whether it has guests
	watcher := h.start("simfleet hunt dice --seeds 1-2 --lease 1h --nats %s", url)
	for range 6 {
		w := h.start(worker, url)
		_, pass := g.next()
		h.ok(w.Process.Signal(syscall.SIGTERM))
		w.says("interrupted")
		pass()
		w.exits(130, "")
	}
	g.Close()
	h.start(worker, url)
	watcher.exits(0, "PASS, no violations in seeds 1-2\n")
}

func TestSweepAnotherBuildTakesNothing(t *testing.T) {
	sweep.Only(t)
	// Copied before tests run in parallel: a process that another starts meanwhile would keep the file busy.
	program, err := os.ReadFile(os.Args[0])
	other := filepath.Join(t.TempDir(), "other")
	if err != nil || os.WriteFile(other, append(program, 0), 0o700) != nil {
		t.Fatalf("cannot copy the program: %v", err)
	}
	h := newHarness(t)
	_, url := h.server("s", -1, "", "max_payload: 8192") // and most results are larger
	watcher := h.start("simfleet %s --nats %s", allSeeds, url)
	build := watcher.says(`waiting for a worker of build (\S+)\n`)

	stale := *h
	stale.executable = other
	watcher.says("the workers have " + stale.start(worker, url).says("work for build "+build+`, but this worker is build (\S+)\n`))
	stale.start("simfleet status --nats %s", url).exits(0, " 0 of 6000")
	stale.start("simfleet resume %s --nats %s", watcher.id(), url).exits(2, "").says("was started by build " + build)

	h.start(worker, url)
	watcher.equals(allSeeds)
}

func TestSweepFullStorage(t *testing.T) {
	sweep.Only(t)
	h := newHarness(t)
	small, url := h.server("s", -1, "max_file_store: 60000", "")
	watcher := h.start("simfleet %s -j 2 --nats %s", allSeeds, url).exits(2, "")
	watcher.says("storage is full.*give it more")
	small.kill()
	_, url = h.server("s", -1, "", "")
	h.start("simfleet resume %s --json -j 2 --nats %s", watcher.id(), url).equals(allSeeds)
}

func TestSweepCredentials(t *testing.T) {
	sweep.Only(t)
	h := newHarness(t)
	_, url := h.server("s", -1, "", h.operator("good.creds", nil))
	h.operator("foreign.creds", nil)
	h.write("empty.creds", "")
	for flag, want := range map[string]string{"": "refuses these credentials", "--creds foreign.creds": "refuses these credentials",
		"--creds empty.creds": "refuses these credentials", "--creds none": "--creds: .*no such file"} {
		h.start(worker+" %s", url, flag).exits(2, "").says(want)
	}
	h.start("simfleet %s -j 1 --nats %s --creds good.creds", allSeeds, url).equals(allSeeds)
}

// operator writes the credentials of a new user, and returns the configuration of a server that trusts them.
func (h *harness) operator(creds string, tiers jwt.JetStreamTieredLimits) string {
	key := func(pair nkeys.KeyPair, err error) (nkeys.KeyPair, string) {
		h.ok(err)
		public, err := pair.PublicKey()
		h.ok(err)
		return pair, public
	}
	signed := func(claims jwt.Claims, by nkeys.KeyPair) string {
		token, err := claims.Encode(by)
		h.ok(err)
		return token
	}
	operator, operatorID := key(nkeys.CreateOperator())
	_, systemID := key(nkeys.CreateAccount())
	account, accountID := key(nkeys.CreateAccount())
	user, userID := key(nkeys.CreateUser())
	seed, err := user.Seed()
	h.ok(err)
	text, err := jwt.FormatUserConfig(signed(jwt.NewUserClaims(userID), account), seed)
	h.ok(err)
	h.write(creds, string(text))
	claims := jwt.NewAccountClaims(accountID)
	if claims.Limits.JetStreamTieredLimits = tiers; tiers == nil {
		claims.Limits.JetStreamLimits = jwt.JetStreamLimits{MemoryStorage: -1, DiskStorage: -1, Streams: -1, Consumer: -1}
	}
	return fmt.Sprintf("operator: %s\nsystem_account: %s\nresolver: MEMORY\nresolver_preload: {%[2]s: %q, %s: %q}",
		signed(jwt.NewOperatorClaims(operatorID), operator), systemID, signed(jwt.NewAccountClaims(systemID), operator), accountID, signed(claims, operator))
}
