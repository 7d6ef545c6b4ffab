package main

import (
	"time"

	"distsim/internal/child"
)

const (
	pollEvery   = 250 * time.Millisecond
	reportEvery = 15 * time.Second // of CPU time
)

type usage struct {
	cpu     time.Duration
	stopped bool // at the limit
}

// measure runs a command, and kills it once its processes have used more CPU time than the limit, unless that is 0.
// No other child may run meanwhile.
func measure(cmd *child.Cmd, limit time.Duration, report func(cpu time.Duration)) (u usage, err error) {
	reapOrphans()
	before := descendantsCPU(0)
	if err := cmd.Start(); err != nil {
		return u, err
	}
	done := make(chan error)
	go func() { done <- cmd.Wait() }()
	poll := time.NewTicker(pollEvery)
	defer poll.Stop()
	for next := reportEvery; ; {
		select {
		case err := <-done:
			reapOrphans()
			u.cpu = max(u.cpu, descendantsCPU(0)-before)
			return u, err
		case <-poll.C:
		}
		u.cpu = max(u.cpu, descendantsCPU(cmd.Process.Pid)-before)
		if limit > 0 && u.cpu > limit {
			u.stopped = true
			_ = cmd.Kill() // it may have ended
		} else if u.cpu >= next {
			report(u.cpu)
			next += reportEvery
		}
	}
}
