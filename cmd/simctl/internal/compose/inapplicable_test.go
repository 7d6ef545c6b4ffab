//go:build linux && amd64

package compose

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/doubt"
	"distsim/internal/plan/matrix"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

// builtWith returns the fault model and the world of a project with one service, which has some further keys, and a probe.
func builtWith(t *testing.T, settings, keys string) (faults.Model, *sim.World) {
	t.Helper()
	const services = "  a: {command: sleep 99, %s}\n  probe: {command: 'true', x-sim: {role: probe}}\nx-sim: {%s}"
	test, err := Open(t.Context(), loaded(t, fmt.Sprintf(services, keys, settings), nil), t.Logf)
	if err != nil {
		t.Fatal(err)
	}
	w := sim.New(sim.Config{})
	t.Cleanup(w.Close)
	test.Build(w)
	return test.Config.Faults, w
}

func TestEachListedFaultIsCountedOrNamed(t *testing.T) {
	var kinds []string
	for _, kind := range faults.Kinds() {
		if kind != "filter" && kind != "upgrade" { // which are refused
			kinds = append(kinds, string(kind))
		}
	}
	for _, keys := range []string{"", "deploy: {replicas: 2}", "deploy: {replicas: 3}", "deploy: {replicas: 4}", "x-sim: {protect: true}", "networks: {default: {ipv4_address: 172.20.0.2}}"} {
		model, w := builtWith(t, "faults: ["+strings.Join(kinds, ", ")+"]", keys)
		installed, err := faults.Install(w, nil)
		if err != nil {
			t.Fatal(err)
		}
		tallies := installed.Tally(model, nil)
		for _, kind := range kinds {
			counted := slices.ContainsFunc(tallies, func(x faults.Tally) bool { return string(x.Kind) == kind })
			named := slices.ContainsFunc(settings.Of(w).Doubts, func(d doubt.Doubt) bool { return strings.Contains(d.Text, "apply "+kind+" in ") })
			if !counted && !named || counted && named && model.Protected == nil {
				t.Errorf("with the keys %q, %s is counted: %v, and named: %v", keys, kind, counted, named)
			}
		}
	}
}

func TestSettingsThatCannotApplyAreNamed(t *testing.T) {
	for _, c := range []struct{ settings, keys, want string }{
		{"crash_clients: true", "", "x-sim.crash_clients, which needs an unprotected client"},
		{"crash_clients: true", "x-sim: {role: client}", ""},
		{"file_system: xfs, faults: [-crash]", "", "x-sim.file_system, which needs a node that may crash"},
		{"file_system: xfs", "", ""},
	} {
		_, w := builtWith(t, c.settings, c.keys)
		got := settings.Of(w).Doubts
		if got.Has(doubt.UnusedSetting) != (c.want != "") || !strings.Contains(fmt.Sprint(got), c.want) {
			t.Errorf("%s: got %v, want %q", c.settings, got, c.want)
		}
	}
}

func TestWhichServersTheMatrixMoves(t *testing.T) {
	for i, c := range [][2]string{
		{"", ""}, // only this one
		{"faults: [-recreate]", ""}, {"faults: [default, recreate]", ""}, {"faults: [crash]", ""},
		{"", "x-sim: {protect: true}"}, {"", "networks: {default: {ipv4_address: 172.20.0.2}}"},
	} {
		model, w := builtWith(t, c[0], c[1])
		if got := model.AllowsCell(matrix.NewAddress, sim.Server(1), w); got != (i == 0) {
			t.Errorf("with %q, the server moves: %v", c, got)
		}
	}
}
