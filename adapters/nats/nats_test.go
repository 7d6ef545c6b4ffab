package nats

import (
	"regexp"
	"testing"
	"time"

	"distsim/checker/spec"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
	"distsim/sim/simtest/sweep"
)

const servers = 3

// conf is the configuration of a server. The value of sync_interval follows it.
const conf = `
server_name: {node}
debug: true # logs the roles of Raft
logtime: false
cluster {
	name: test
	listen: "{ip}:6222"
	routes: ["nats://n1:6222", "nats://n2:6222", "nats://n3:6222"]
}
jetstream {
	store_dir: /data
	sync_interval: `

// natsServer builds the server, and reads from its log its role in the Raft group of the bucket's stream.
func natsServer(t testing.TB, syncInterval string) guest.Program {
	p := guest.Build(t, "github.com/nats-io/nats-server/v2@v2.15.3")
	p.Files = map[string]string{"/etc/nats.conf": conf + syncInterval + "\n}\n"}
	p.Views = []guest.Pattern{{Match: regexp.MustCompile(`RAFT \[\S+ - S-\S+\] Switching to (?P<role>\w+)`)}}
	return p
}

func cluster(server guest.Program) func(*sim.World) {
	return func(w *sim.World) {
		for range servers {
			w.AddServer(server.Node("--config", "/etc/nats.conf"))
			w.AddClient(client.Node("n1:4222,n2:4222,n3:4222"))
		}
	}
}

// config checks what JetStream's documentation promises: writes are linearizable, and with sync_interval: always
// they are on disk before they are acknowledged.
func config() simtest.Config {
	cfg := simtest.Standard()
	cfg.Judge = simtest.Linearizable(spec.KV())
	cfg.Chaos, cfg.Faults.Each = 12*time.Second, 6 // about as long as the clients are busy
	cfg.Faults.Scenes = false                      // scenes restart servers very often, and each boot costs CPU time
	return cfg
}

func TestJetStream(t *testing.T) {
	cfg, build := config(), cluster(natsServer(t, "always"))
	cfg.Seeds, cfg.Repeat = 3, 1
	if sweep.On() && !sweep.Sampled() {
		cfg.Seeds = 40
	}
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) { build(w) })
}
