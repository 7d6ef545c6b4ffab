package redis

import (
	"testing"

	"distsim/internal/adaptertest"
)

func BenchmarkSeed(b *testing.B) { adaptertest.BenchmarkAsDeclared(b, oneServer(durable)) }
