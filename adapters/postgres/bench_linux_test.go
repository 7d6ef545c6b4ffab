package postgres

import (
	"testing"

	"distsim/internal/adaptertest"
)

func BenchmarkSeed(b *testing.B) { adaptertest.BenchmarkAsDeclared(b, shortRun()) }
