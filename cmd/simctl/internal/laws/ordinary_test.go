//go:build linux

package laws

import (
	"os"
	"strings"
	"testing"

	"distsim/internal/advice"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"

	"go.yaml.in/yaml/v4"
)

// ordinary has the services that a model wrote without knowing the checks. The test of each is only a probe.
func ordinary(t *testing.T) (all []subject) {
	t.Helper()
	var list []struct {
		Name    string
		Servers []string
		Bug     bug
	}
	text, err := os.ReadFile(testdata + "/laws/ordinary/services.yaml")
	must(t, err)
	must(t, yaml.Load(text, &list, yaml.WithKnownFields()))
	for _, s := range list {
		define := func(t *testing.T, bugs string) (simtest.Config, func(*sim.World)) {
			p := guest.Build(t, "distsim/testdata/laws/ordinary")
			p.Env = []string{"BUGS=" + bugs}
			cfg := simtest.Standard()
			cfg.Probe = p.Node("probe", s.Name)
			return cfg, func(w *sim.World) {
				for _, server := range s.Servers {
					words := strings.Fields(server)
					w.AddNamedServer(words[0], supervised(p).Node(words[1:]...))
				}
			}
		}
		all = append(all, subject{name: "ordinary " + s.Name, Bugs: []bug{s.Bug}, Costly: true, audience: advice.GoTest, define: define})
	}
	return all
}
