package engine

import (
	"slices"
	"strconv"
	"time"

	"distsim/faults"
)

// The parameters of a scenario say how large its runs are: counts of machines, keys and operations.

// Worlds are parameters of small runs, the smallest first: every count that these parameters have is
// lowered.
func (s *Scenario) Worlds(params []faults.Param) (all [][]faults.Param) {
	for _, most := range []int64{1, 2, 3, 5, 8} {
		values := slices.Clone(params)
		for i, v := range values {
			if p := s.param(v.Name); p >= 0 && s.Params[p].counts() {
				n, _ := strconv.ParseInt(v.Value, 10, 64)
				values[i].Value = strconv.FormatInt(min(n, max(most, s.Params[p].Min)), 10)
			}
		}
		if s.allows(values) && !slices.ContainsFunc(all, func(x []faults.Param) bool { return slices.Equal(x, values) }) {
			all = append(all, values)
		}
	}
	return all
}

// Smaller is parameters that are one step nearer to the smallest, or to the default if they are no
// counts or durations, the greatest steps first.
func (s *Scenario) Smaller(params []faults.Param) (all [][]faults.Param) {
	for i, v := range params {
		p := s.param(v.Name)
		if p < 0 || s.Params[p].Keep {
			continue
		}
		for _, text := range s.Params[p].smaller(v.Value) {
			values := slices.Clone(params)
			values[i].Value = text
			if s.allows(values) {
				all = append(all, values)
			}
		}
	}
	return all
}

// allows reports whether the scenario can run with these parameters.
func (s *Scenario) allows(params []faults.Param) bool {
	_, err := s.Resolve(paramsOf(params))
	return err == nil
}

func (p *Param) counts() bool { return p.Kind == Int && !p.Keep }

// smaller is values nearer to the smallest.
func (p *Param) smaller(text string) (out []string) {
	switch p.Kind {
	case Int:
		n, _ := strconv.ParseInt(text, 10, 64)
		for _, less := range []int64{p.Min, p.Min + (n-p.Min)/2, n - 1} {
			if text := strconv.FormatInt(less, 10); less < n && less >= p.Min && !slices.Contains(out, text) {
				out = append(out, text)
			}
		}
	case Duration:
		d, _ := time.ParseDuration(text)
		if less := (d / 2).Truncate(time.Millisecond); less > 0 && int64(less) >= p.Min {
			out = append(out, less.String())
		}
	default:
		if usual, _ := p.read(p.Default); usual != text {
			out = append(out, usual)
		}
	}
	return out
}
