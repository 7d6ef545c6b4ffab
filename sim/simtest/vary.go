package simtest

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"distsim/faults"
	"distsim/internal/check/outage"
	"distsim/internal/hunt/experiment"
	"distsim/internal/hunt/remote"
	"distsim/internal/run"
)

// Vary is an experiment. It calls test in a subtest for each value of a setting, such as "ticks=5", and then prints a
// table and a plot of the outages and latencies. test must call [Run], [Check] or [CheckWith] with its t.
// simctl run --test prints the same table, unless test calls t.Parallel.
func Vary[T any](t *testing.T, name string, values []T, test func(t *testing.T, value T)) {
	t.Helper()
	if name == "" || len(values) == 0 {
		t.Fatal("simtest: Vary needs the name of a setting, and at least one value")
	}
	var rows []*row
	start := func() (ended bool) {
		t.Helper()
		rows = nil
		var running atomic.Int32
		for _, value := range values {
			x := &row{value: fmt.Sprint(value), passed: true}
			rows = append(rows, x)
			t.Run(name+"="+x.value, func(t *testing.T) {
				t.Helper()
				running.Add(1)
				rowsOfTests.Store(t, x)
				t.Cleanup(func() {
					x.passed = !t.Failed()
					rowsOfTests.Delete(t)
					running.Add(-1)
				})
				test(t, value)
			})
		}
		return running.Load() == 0
	}
	measured := func() []*row { // a saved plan or an error may have ended a value before its seeds
		return slices.DeleteFunc(rows, func(x *row) bool { return x.passed && len(x.outages) == 0 })
	}
	show := func() {
		t.Helper()
		if rows := measured(); len(rows) > 0 {
			say(t, "simtest: "+t.Name()+": "+tableOfRows(name, rows).String())
		}
	}
	switch this, _ := remote.Serves(t.Name()); {
	case this:
		serveExperiment(t, name, fmt.Sprint(values[0]), func() []*row {
			if !start() {
				t.Fatal("simtest: simctl cannot run a Vary whose tests call t.Parallel; use go test, or set Config.Parallel instead")
			}
			return measured()
		})
	case start():
		show()
	default: // parallel subtests begin when the test has returned
		t.Cleanup(show)
	}
}

// serveExperiment answers simctl for a test that calls Vary. Only its subtests run single plans.
func serveExperiment(t *testing.T, name, first string, measure func() []*row) {
	t.Helper()
	refusal := fmt.Errorf("%s is an experiment; for one value of %s, name its subtest, such as %[1]s/%[2]s=%[3]s", t.Name(), name, first)
	decode := func([]byte) (faults.Plan, error) { return faults.Plan{}, refusal }
	all := experiment.Runner{Param: name, Run: func(params []faults.Param, from uint64) (*experiment.Table, error) {
		if len(params) > 0 || from != 1 {
			return nil, refusal
		}
		if err := os.Unsetenv(remote.AddressVariable); err != nil { // the subtests run by themselves
			return nil, err
		}
		rows := measure()
		if len(rows) == 0 {
			return nil, errors.New("no subtest of " + t.Name() + " has run a seed; go test shows why")
		}
		return tableOfRows(name, rows), nil
	}}
	must(t, (&remote.Server{Connections: 1, Decode: decode, Experiment: all}).Serve())
}

// rowsOfTests has the *row of each subtest of Vary that is under way.
var rowsOfTests sync.Map

// A row is what the runs of one value have measured.
type row struct {
	value   string
	passed  bool
	verdict string          // of the last test that has not passed; "": the subtest has failed by itself, if at all
	outages []outage.Outage // the longest of each run
	service *outage.Service
}

// rowOf is that of a test, or nil.
func rowOf(t testing.TB) *row {
	x, _ := rowsOfTests.Load(t)
	r, _ := x.(*row)
	return r
}

// enter adds a run, unless the row is nil.
func (x *row) enter(c *run.Coverage) {
	if x != nil && c.Service != nil {
		x.outages, x.service = append(x.outages, c.Service.Longest), x.service.Add(c.Service)
	}
}

// rank is a percentile of the outages, by nearest rank.
func (x *row) rank(percent int) outage.Outage {
	slices.SortStableFunc(x.outages, func(a, b outage.Outage) int { return cmp.Compare(a.Length, b.Length) })
	return x.outages[(percent*len(x.outages)+99)/100-1]
}

func tableOfRows(name string, rows []*row) *experiment.Table {
	t := &experiment.Table{
		Version: experiment.Version, Param: name, Measures: []string{"longest outage of a run", "latency"}, Plot: experiment.Plot{OfTime: true},
		Heading: []string{name, "runs", "outage p50", "p99", "max", "latency p50", "p99", "verdict"},
	}
	for _, x := range rows {
		cells := []string{x.value, strconv.Itoa(len(x.outages))}
		for _, percent := range []int{50, 99, 100} {
			if len(x.outages) == 0 {
				cells = append(cells, "-")
				continue
			}
			o := x.rank(percent)
			text := strings.Replace(o.String(), "at least ", "≥", 1)
			cells = append(cells, text)
			if percent < 100 {
				t.Plot.Bars = append(t.Plot.Bars, experiment.Bar{Row: x.value, Label: fmt.Sprintf("p%d ", percent), At: float64(o.Length), Text: text})
			}
		}
		for _, percent := range []int64{50, 99} {
			cells = append(cells, "-")
			if d, ok := x.service.Latency(percent); ok {
				cells[len(cells)-1] = d.String()
			}
		}
		verdict := "PASS"
		if !x.passed {
			verdict, t.Failed = cmp.Or(x.verdict, "FAIL"), true
		}
		t.Rows = append(t.Rows, append(cells, verdict))
	}
	return t
}

// An experimenter is a Config.System that may be an experiment, as a scenario with Vary is.
type experimenter interface {
	AsExperiment() experiment.Runner
}

// experiment is that of Config.System, unless Config.Params fixes its parameter. Its Run is nil if there is none.
func (c resolved) experiment() experiment.Runner {
	system, is := c.System.(experimenter)
	if !is {
		return experiment.Runner{}
	}
	x := system.AsExperiment()
	if x.Run == nil || slices.ContainsFunc(c.Params, func(p faults.Param) bool { return p.Name == x.Param }) {
		return experiment.Runner{}
	}
	return experiment.Runner{Param: x.Param, Run: func(params []faults.Param, from uint64) (*experiment.Table, error) {
		return x.Run(slices.Concat(c.Params, params), from)
	}}
}

// showExperiment prints the table of a Config.System that is an experiment, with go test -v.
func (r *runner) showExperiment(t *testing.T) {
	t.Helper()
	x := r.experiment
	if x.Run == nil || t.Failed() || r.order.chosen {
		return
	}
	if !testing.Verbose() {
		say(t, fmt.Sprintf("simtest: %s: add -v for the table of its measures for each value of %s\n", t.Name(), x.Param))
		return
	}
	table, err := x.Run(nil, 1)
	must(t, err)
	say(t, "simtest: "+t.Name()+": "+table.String())
}
