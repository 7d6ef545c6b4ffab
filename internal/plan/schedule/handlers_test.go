package schedule

import (
	"math"
	"testing"
)

func TestRowsOfHandlersHaveTheirSharesOfTheWork(t *testing.T) {
	const events, seeds = 1000, 20_000
	for _, peers := range []bool{true, false} {
		test := Handlers{Applies: true, PeersTalk: peers, Rounds: peers, Unbounded: true, Schedules: true, Skewed: true}
		for _, first := range []uint64{1, 1_000_001, 1 << 40} {
			work := map[Row]float64{}
			var total, shares float64
			for i := range uint64(seeds) {
				row, records := test.Row(first+i), float64(recordsPerEvent*events)
				if row.Schedules != "" {
					records += float64(ScheduleWork(events))
				}
				work[row] += records
				total += records
			}
			share := func(s Share) float64 { return float64(map[bool]uint64{true: s.Peers, false: s.Clients}[peers]) }
			for _, s := range HandlerTable {
				shares += share(s)
			}
			for _, s := range HandlerTable {
				if got, want := work[s.Row]/total, share(s)/shares; math.Abs(got-want) > want/50 {
					t.Errorf("from seed %d, %+v has %.4f of the work, want %.4f", first, s.Row, got, want)
				}
			}
		}
	}
}

func TestRowsKeepToTheTest(t *testing.T) {
	bounded := Handlers{Applies: true, Rounds: true, Schedules: true}
	for seed := uint64(1); seed <= 200; seed++ {
		if r := (Handlers{}).Row(seed); r != (Row{}) {
			t.Errorf("without the table, seed %d takes %+v", seed, r)
		}
		if r := bounded.Row(seed); r.Schedules != "" || r.Planner == Lagging || r.Planner == ClockPatterns || r.FastNetwork {
			t.Errorf("with bounded faults and exact clocks, seed %d takes %+v", seed, r)
		}
	}
}

func TestARowWithoutItsSchedulesKeepsItsShare(t *testing.T) {
	test := Handlers{Applies: true, PeersTalk: true}
	counts := map[Row]int{}
	for seed := range uint64(7500) {
		counts[test.Row(seed+1)]++
	}
	// The timed row has a share of 9, and the two mixed rows have 9 and 15.
	timed, mixed := counts[Row{Planner: Timed}], counts[Row{Planner: Mixed}]*9/(9+15)
	if timed < mixed-10 || timed > mixed+10 {
		t.Errorf("%d seeds have timed faults, want about %d", timed, mixed)
	}
}
