package published

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/checker/service"
	"distsim/internal/child"
	"distsim/sim/guest"
	"distsim/sim/guest/servers"
	"distsim/sim/history"
)

// In synchronous mode Patroni promotes no server that may lack an acknowledged commit. Its timers are shortened;
// since 3.2 it raises ttl to 20 s and retry_timeout to 3 s.
const patroniConfig = `
scope: main
name: "{node}"
restapi: {listen: "0.0.0.0:8008", connect_address: "{ip}:8008"}
DCS: {host: "10.0.0.3:2379"}
watchdog: {mode: "off"}
bootstrap:
  dcs:
    ttl: 6
    loop_wait: 2
    retry_timeout: 2
    synchronous_mode: true
    postgresql: {use_pg_rewind: true}
postgresql:
  listen: "0.0.0.0:5432"
  connect_address: "{ip}:5432"
  data_dir: /data
  bin_dir: BINARIES
  pgpass: /tmp/pgpass
  authentication:
    superuser: {username: postgres}
    replication: {username: postgres}
`

func init() {
	// A primary that was paused takes the free lock, although another was promoted meanwhile.
	register(Library{
		Name: "patroni", Set: Servers, Bug: "3.0.4", Fixed: "3.1.0", Current: "4.1.6",
		Report: "https://github.com/patroni/patroni/pull/2787",
		test: func(t *testing.T, version string) *system {
			s, hosts := cluster(patroni(t, version), 2)
			s.with("etcd", guest.Build(t, "go.etcd.io/etcd/server/v3@v3.5.6").Node(
				"--data-dir=/data", "--log-level=error", "--enable-v2",
				"--listen-client-urls=http://{ip}:2379", "--advertise-client-urls=http://{ip}:2379"))

			client, all := guest.Build(t, "./libraries/patroni"), strings.Join(hosts, ",")
			s.config.Judge = noRowIsLost
			s.config.Setup, s.config.Audit = client.Node("setup", all), client.Node("audit", all)
			s.clients = []node{client.Node("insert", all)}
			return s
		},
	})
}

// noRowIsLost does not wait for a row that the audit misses: it has read from a server that commits, so none can come late.
func noRowIsLost(h []history.Op) ([]checker.Result, error) {
	results, err := service.AtLeastOnce(h)
	for i := range results {
		if results[i].Verdict == checker.Stalled {
			results[i].Verdict = checker.Violated
		}
	}
	return results, err
}

// patroni returns a server that takes over a copy of an existing database.
func patroni(t *testing.T, version string) node {
	binaries, err := child.Command(t.Context(), "", "pg_config", "--bindir").Text("pg_config")
	if err != nil {
		t.Fatalf("cannot find PostgreSQL: %v", err)
	}
	bin := strings.TrimSpace(binaries)
	p := python(t, "patroni", version)
	p.Image = servers.Postgres("create table rows (id text)").Image
	p.Mounts = append(p.Mounts, filepath.Dir(bin))
	dcs := "etcd3"
	if strings.HasPrefix(version, "3.") {
		dcs = "etcd" // the API v2; with v3, the loss in testdata/patroni-paused-primary.yaml hides the published bug
	}
	p.Files = map[string]string{
		"/patroni.yml":         strings.NewReplacer("BINARIES", bin, "DCS", dcs).Replace(patroniConfig),
		"/data/postmaster.pid": "99999\n", // PostgreSQL does not start with one that a power loss has left empty
	}
	p.Views = []guest.Pattern{
		{Match: regexp.MustCompile(`the leader with the lock|promoted self|acquired session lock`), Set: map[string]string{"role": "primary"}},
		{Match: regexp.MustCompile(`a secondary|[dD]emot(ed|ing) self`), Set: map[string]string{"role": "replica"}},
		{Match: regexp.MustCompile(`selected new timeline ID: (?P<term>\d+)`)},
	}
	return p.Node("-m", "patroni", "/patroni.yml")
}
