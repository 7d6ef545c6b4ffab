package simtest

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"fmt"
	"io"
	"path/filepath"
	"testing"

	"pgregory.net/rapid"

	"distsim/sim"
)

func init() {
	properties["rare input"] = func(t *testing.T) {
		CheckWith(t, calm(), rapid.IntRange(0, 1000), func(w *sim.World, n int) {
			serve(durable)(t, w)
			if n >= 777 {
				w.AddClient(sim.Go(func(*sim.Proc) { panic("too large") }))
			}
		})
	}
	properties["forgetful under rapid"] = func(t *testing.T) { Check(t, storm, func(w *sim.World) { serve(forgetful)(t, w) }) }
}

func TestTheLogOfAFailureNamesItsSeed(t *testing.T) {
	found := newModule(t).fails(t, "forgetful under rapid", "RAPID_SEED=1", "simctl replay ")
	seed := submatch(t, found, `replay: +SIM_SEED=(\d+) go test .*# needs no file`)
	newModule(t).fails(t, "forgetful under rapid", "SIM_SEED="+seed, "linearizable")
}

func TestTheLogOfAFailureHoldsAGeneratedInput(t *testing.T) {
	m := newModule(t)
	found := m.fails(t, "rare input", "RAPID_SEED=1")
	packed, err := base64.StdEncoding.DecodeString(submatch(t, found, `replay: +echo (\S+) \| base64 -d \| gzip -d >`))
	must(t, err)
	r, err := gzip.NewReader(bytes.NewReader(packed))
	must(t, err)
	plan, err := io.ReadAll(r)
	must(t, err)
	fresh := newModule(t)
	write(t, filepath.Join(fresh.dir, "copy.yaml"), string(plan))
	fresh.fails(t, "rare input", "SIM_PLAN=copy.yaml", "too large", "input:    777")

	_, saved := m.replayed(t, found)
	m.fails(t, "rare input", fmt.Sprint("SIM_SEED=", saved.Seed), "does not name the run of testdata/sim/", "SIM_PLAN=")
}
