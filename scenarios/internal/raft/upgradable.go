package raft

import (
	"distsim/internal/hunt/engine"
	"distsim/nodes/kv"
)

// upgradable gives the servers of a scripted scenario the second build that its fault model names. The
// script does not use it, but a black-box hunt generates upgrades.
func upgradable(s *engine.Scenario, cfg kv.Config) {
	build := s.Build
	s.Build = func(b *engine.Build) {
		build(b)
		addNextBuild(b, cfg)
	}
}
