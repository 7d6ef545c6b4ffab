package main

import (
	"errors"
	"fmt"
	"math"

	"distsim/internal/dev/bench"
)

// metrics are figures by name, such as ratio:handlers.
type metrics map[string]float64

// source measures one round. Rows with equal sources share their rounds.
type source interface {
	measure(*workspace) (metrics, error)
}

// errSkipped means that this machine lacks something a source needs.
var errSkipped = errors.New("skipped")

// meter runs sources on demand and remembers their rounds.
type meter struct {
	workspace *workspace
	rounds    int
	measured  map[source][]metrics
}

func newMeter(w *workspace, rounds int) *meter {
	return &meter{w, rounds, map[source][]metrics{}}
}

// median is a row's median over all rounds.
func (m *meter) median(r row) (float64, error) {
	var xs []float64
	for round := range m.rounds {
		x, err := m.figure(r, round)
		if err != nil {
			return 0, err
		}
		xs = append(xs, x)
	}
	return bench.Median(xs), nil
}

func (m *meter) figure(r row, round int) (float64, error) {
	for len(m.measured[r.source]) <= round {
		next, err := r.source.measure(m.workspace)
		if err != nil {
			return 0, err
		}
		m.measured[r.source] = append(m.measured[r.source], next)
	}
	x := m.measured[r.source][round][r.metric]
	if x <= 0 || math.IsNaN(x) || math.IsInf(x, 0) {
		return 0, fmt.Errorf("%+v reported no usable %s", r.source, r.metric)
	}
	return x, nil
}
