package etcd

import (
	"testing"

	"distsim/internal/adaptertest"
)

func BenchmarkSeed(b *testing.B) { adaptertest.Benchmark(b, Scenario()) }
