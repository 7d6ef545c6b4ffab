package simtest

import (
	"slices"
	"strings"
	"testing"
	"time"
	_ "time/tzdata"

	"pgregory.net/rapid"

	"distsim/sim"
)

// dividing has a client that panics if a number is zero.
func dividing[In any](t *testing.T, in In, number func(In) int) {
	CheckWith(t, calm(), rapid.Just(in), func(w *sim.World, in In) {
		w.AddServer(durable)
		w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(time.Millisecond / time.Duration(number(in))) }))
		addReader(w, 1)
	})
}

func init() {
	type old struct{ Clients int }
	type extended struct{ Clients, Shards int }
	properties["old input"] = func(t *testing.T) { dividing(t, old{}, func(in old) int { return in.Clients }) }
	properties["new field"] = func(t *testing.T) { dividing(t, extended{1, 1}, func(in extended) int { return in.Shards }) }
	properties["harmless field"] = func(t *testing.T) { dividing(t, extended{1, 1}, func(extended) int { return 1 }) }
}

func TestSavedInputThatLacksAFieldIsAnError(t *testing.T) {
	m := newModule(t)
	file, _ := m.replayed(t, m.fails(t, "old input", "SIM_SHRINK=0"))
	const lacks = "the plan's parameter input lacks Shards"
	m.fails(t, "new field", "SIM_SHRINK=0", lacks)
	m.fails(t, "new field", "SIM_PLAN="+file, lacks)
	m.fails(t, "harmless field", "RAPID_CHECKS=2", lacks, "to record the plan again")
}

func TestMissingFields(t *testing.T) {
	type op struct {
		Key, Size int
		Note      string `json:",omitempty"`
	}
	for text, want := range map[string][]string{
		`{"version":1,"end_ns":0,"calls":[{"at_ns":0,"client":1,"op":{"key":1,"Size":0}}]}`:                   nil,
		`{"version":1,"calls":[{"at_ns":0,"client":1,"op":{"Key":1}},{"at_ns":0,"client":1,"op":{"Key":2}}]}`: {"calls.op.Size", "end_ns"},
	} {
		if got := missingFields[timetable[op]](text); !slices.Equal(got, want) {
			t.Errorf("%s lacks %v, want %v", text, got, want)
		}
	}
}

func init() {
	properties["times"] = func(t *testing.T) {
		type times struct {
			At     *time.Time
			List   []time.Time
			ByTime map[time.Time][1]time.Time
			Fixed  time.Time
		}
		at := time.Unix(0, 0)
		in := times{&at, []time.Time{at}, map[time.Time][1]time.Time{at: {at}}, at.In(time.FixedZone("CET", 3600))}
		const want = `{"At":"@","List":["@"],"ByTime":{"@":["@"]},"Fixed":"1970-01-01T01:00:00+01:00"}`
		if got, err := encode(in); got != strings.ReplaceAll(want, "@", "1970-01-01T00:00:00Z") {
			t.Errorf("got %s and the error %v", got, err)
		}
		if at.Location() != time.Local || in.List[0].Location() != time.Local {
			t.Error("the input was modified")
		}
		berlin, _ := time.LoadLocation("Europe/Berlin")
		if _, err := encode(at.In(berlin)); err == nil || !strings.Contains(err.Error(), "would lose its zone Europe/Berlin") {
			t.Errorf("got the error %v for a time with a zone", err)
		}
	}
}

// In 1970 the offset of Monrovia had seconds, which JSON drops.
func TestTimesAreStoredAlikeInEveryZone(t *testing.T) {
	for _, zone := range []string{"UTC", "Europe/Berlin", "Africa/Monrovia"} {
		newModule(t).passes(t, "times", "TZ="+zone)
	}
}
