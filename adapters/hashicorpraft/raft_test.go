package hashicorpraft

import (
	"regexp"
	"testing"

	"distsim/checker/spec"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

const servers = 3

// raftkv builds the service, and reads its role and term from the log of the library.
func raftkv(t testing.TB) guest.Program {
	p := guest.Build(t, "./cmd/raftkv")
	p.Views = []guest.Pattern{
		{Match: regexp.MustCompile(`entering (?P<role>\w+) state`)},
		{Match: regexp.MustCompile(`(entering candidate state|election won):.* term=(?P<term>\d+)`)},
	}
	return p
}

func cluster(server, client guest.Program, flags ...string) func(*sim.World) {
	args := append([]string{"-addr", "{ip}", "-peers", "10.0.0.1,10.0.0.2,10.0.0.3", "-data", "/data"}, flags...)
	return func(w *sim.World) {
		for range servers {
			w.AddServer(server.Node(args...))
			w.AddClient(client.Node())
		}
	}
}

func config() simtest.Config {
	cfg := simtest.Standard()
	cfg.Judge = simtest.Linearizable(spec.KV())
	return cfg
}

func TestRaft(t *testing.T) {
	cfg, build := config(), cluster(raftkv(t), client)
	cfg.Seeds = 10
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) { build(w) })
}
