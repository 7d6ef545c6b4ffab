package simtest

import (
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"distsim/sim"
)

func init() {
	properties["varied"] = func(t *testing.T) {
		Vary(t, "server", []string{"durable", "forgetful", "misconfigured"}, func(t *testing.T, server string) {
			if os.Getenv("PARALLEL") != "" {
				t.Parallel()
			}
			cfg, node := calm(), durable
			switch server {
			case "forgetful":
				cfg, node = bolt(), forgetful
			case "misconfigured":
				cfg.Seeds = -1
			}
			Run(t, cfg, serve(node))
		})
	}
	properties["bounded without operations"] = func(t *testing.T) {
		cfg := Config{Seeds: 3, MaxOutage: time.Second, Accept: []string{"no-operations"}}
		Run(t, cfg, func(_ *testing.T, w *sim.World) { w.AddServer(durable) })
	}
}

// The second time, a saved plan fails before any seed has run, and the subtests are parallel.
func TestEveryValueThatDoesNotPassKeepsItsRow(t *testing.T) {
	m, rows := newModule(t), regexp.MustCompile(`\n *durable .*PASS\n *forgetful .*FAIL\n *misconfigured .*ERROR\n`)
	for _, env := range []string{"SIM_SHRINK=0", "SIM_SHRINK=0 PARALLEL=1"} {
		if output := m.fails(t, "varied", env); !rows.MatchString(output) {
			t.Errorf("the table lacks a row:\n%s", output)
		}
	}
}

func TestABoundThatCouldNotFailIsNotListedAsChecked(t *testing.T) {
	if output := newModule(t).passes(t, "bounded without operations", ""); !strings.Contains(output, "checked     only for") {
		t.Errorf("the summary claims a check:\n%s", output)
	}
}
