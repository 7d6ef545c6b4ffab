package conformance

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/guest"
)

// cases is the whole suite.
func cases() []testing.InternalTest {
	return slices.Concat(fileCases, socketCases, pollCases, legacyCases)
}

// suite runs the cases that its -test.run argument selects.
var suite = guest.Func(func() { testing.Main(regexp.MatchString, cases(), nil, nil) })

func TestOnLinux(t *testing.T) {
	for _, c := range cases() {
		t.Run(c.Name, c.F)
	}
}

func TestInGuest(t *testing.T) {
	for _, c := range cases() {
		t.Run(c.Name, func(t *testing.T) {
			w := sim.New(sim.Config{Seed: 1, Records: true, Net: sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 5*time.Millisecond)}})
			defer w.Close()
			w.AddClient(forCase(suite, c.Name).Node("-test.v", "-test.run=^"+c.Name+"$"))
			w.RunClients(sim.Time(time.Hour))
			if out := output(w); len(w.Violations()) > 0 || !strings.Contains(out, "--- PASS: "+c.Name+" ") {
				t.Errorf("%v\n%s", w.Violations(), out)
			}
		})
	}
}

// output is what the guests have printed.
func output(w *sim.World) string {
	var out strings.Builder
	for _, r := range w.Trace().Records() {
		if r.Kind == sim.KindLog {
			out.WriteString(r.Text + "\n")
		}
	}
	return out.String()
}
