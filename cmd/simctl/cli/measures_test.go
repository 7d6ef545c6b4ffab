package cli

import (
	"strings"
	"testing"
	"time"

	"distsim/internal/hunt/engine"
	"distsim/scenarios"
)

// A row in which nothing ran fits under the heading of those before it.
func TestRowsOfAnInterruptedExperiment(t *testing.T) {
	ratio := engine.Spread{Name: "messages", Unit: engine.OfRatio, Runs: 5, Quotient: &engine.Quotient{Num: 9, Den: 4}}
	span := engine.Spread{Name: "latency", Unit: engine.OfTime, Runs: 5, Times: &engine.Times{P50: 1000, P99: 2000, Max: 3000}}
	nothing := engine.Spread{Name: "messages", Times: &engine.Times{P50: -1, P99: -1, Max: -1}}
	beside := scenarios.Values{{Name: "textbook", Text: "2k"}}
	r := &engine.VaryReport{Param: "k", Rows: []engine.VaryRow{
		{Value: "1", Spread: ratio, Others: []engine.Spread{span}, Beside: beside, Hunt: &engine.HuntReport{Ran: 5}},
		{Value: "2", Spread: nothing, Others: []engine.Spread{nothing}, Beside: beside, Hunt: &engine.HuntReport{Interrupted: true}},
	}}
	table := r.Table(rowVerdict)
	for got, want := range map[string]string{
		line(table.Heading): "k|runs|never|messages|latency p50|textbook|verdict",
		line(table.Rows[0]): "1|5|0|2.25|1µs|2k|PASS",
		line(table.Rows[1]): "2|0|0|-|-|2k|INTERRUPTED",
	} {
		if got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func line(cells []string) string { return strings.Join(cells, "|") }

func TestSpansAreRounded(t *testing.T) {
	for d, want := range map[time.Duration]string{
		0: "0s", 1500: "2µs", 9_999_400: "9.999ms", 10_049_000: "10ms", 167_512_345: "167.5ms", 2_000_123_456: "2.0001s",
	} {
		if got := engine.Span(d); got != want {
			t.Errorf("%dns: got %s, want %s", d, got, want)
		}
	}
}
