package outage

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/sim/history"
)

// Service is how well one run or many have served their clients.
type Service struct {
	Latencies []Bucket `json:"latencies"` // of the successful operations, shortest first
	Longest   Outage   `json:"longest_outage"`
	Seed      uint64   `json:"seed"` // of that outage

	// These are as in a Watch. Only a test that is about its outages has them.
	Served         time.Duration `json:"longest_served_ns,omitempty"`
	Unfinished     time.Duration `json:"longest_unfinished_ns,omitempty"`
	UnfinishedSeed uint64        `json:"unfinished_seed,omitempty"`
	Failover       time.Duration `json:"longest_failover_ns,omitempty"`
	NoFailover     time.Duration `json:"longest_without_failover_ns,omitempty"`
}

// A Bucket counts the latencies that are Rounded to one value.
type Bucket struct {
	Latency time.Duration `json:"ns"`
	Count   int64         `json:"count"`
}

// Rounded is a duration with three significant digits.
func Rounded(d time.Duration) time.Duration { return withDigits(d, 1000) }

// withDigits rounds a duration so that fewer than limit of some power of ten make it up.
func withDigits(d, limit time.Duration) time.Duration {
	unit := time.Duration(1)
	for d/limit >= unit {
		unit *= 10
	}
	return d.Round(unit)
}

// ServiceOf sums up a run. It leaves out the operations of the setup and the audit, and keeps two digits of a latency.
func ServiceOf(h []history.Op, longest Outage, seed uint64) *Service {
	s := &Service{Longest: longest, Seed: seed}
	for i := range h {
		if op := &h[i]; op.Outcome == history.OK && !op.Setup && !op.Audit {
			s.count(Bucket{withDigits(op.ReturnedAt-op.InvokedAt, 100), 1})
		}
	}
	return s
}

func (s *Service) count(b Bucket) {
	i, known := slices.BinarySearchFunc(s.Latencies, b.Latency, func(b Bucket, d time.Duration) int { return cmp.Compare(b.Latency, d) })
	if known {
		s.Latencies[i].Count += b.Count
	} else {
		s.Latencies = slices.Insert(s.Latencies, i, b)
	}
}

// Add adds other runs to a sum, and returns it. Either may be nil. The result does not depend on the order of the runs.
func (s *Service) Add(other *Service) *Service {
	if other == nil {
		return s
	}
	if s == nil {
		s = &Service{Longest: other.Longest, Seed: other.Seed}
	}
	for _, b := range other.Latencies {
		s.count(b)
	}
	if cmp.Or(cmp.Compare(other.Longest.Length, s.Longest.Length), cmp.Compare(s.Seed, other.Seed)) > 0 {
		s.Longest, s.Seed = other.Longest, other.Seed
	}
	s.Served, s.Failover, s.NoFailover = max(s.Served, other.Served), max(s.Failover, other.Failover), max(s.NoFailover, other.NoFailover)
	if cmp.Or(cmp.Compare(other.Unfinished, s.Unfinished), cmp.Compare(s.UnfinishedSeed, other.UnfinishedSeed)) > 0 {
		s.Unfinished, s.UnfinishedSeed = other.Unfinished, other.UnfinishedSeed
	}
	return s
}

// Latency is a percentile, by nearest rank. It returns false if no operation has succeeded.
func (s *Service) Latency(percent int64) (time.Duration, bool) {
	if s == nil {
		return 0, false
	}
	var all, below int64
	for _, b := range s.Latencies {
		all += b.Count
	}
	for _, b := range s.Latencies {
		below += b.Count
		if 100*below >= percent*all {
			return b.Latency, true
		}
	}
	return 0, false
}

// Lines is its one line of a summary, or none without a success.
func (s *Service) Lines() []string {
	median, ok := s.Latency(50)
	if !ok {
		return nil
	}
	tail, _ := s.Latency(99)
	text := fmt.Sprintf("median %v, 99th percentile %v", median, tail)
	if s.Longest.Length > 0 {
		text += fmt.Sprintf("; longest outage %v (seed %d)", s.Longest, s.Seed)
	}
	return []string{text}
}
