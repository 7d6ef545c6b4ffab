package main

import "time"

// A test that starts the go command takes seconds with a warm build cache, and minutes with an empty one. So a budget
// leaves out the time of each go command until it was last seen compiling.

// builds has that time for each go command, by its process id.
type builds map[int]time.Duration

// note looks for compilers among the descendants of a process.
func (b builds) note(all map[int]process, root int) {
	running := builds{}
	for pid, p := range all {
		if (p.name == "compile" || p.name == "vet") && descends(all, pid, root) {
			running[p.parent] += p.cpu
		}
	}
	for command, cpu := range running {
		b[command] = all[command].cpu + cpu
	}
}

func descends(all map[int]process, pid, root int) bool {
	for range len(all) { // a reused id could make a cycle
		pid = all[pid].parent
		if pid == root {
			return true
		}
	}
	return false
}

func (b builds) total() (sum time.Duration) {
	for _, cpu := range b {
		sum += cpu
	}
	return sum
}

// watchBuilds samples the descendants of a process. The function that it returns ends that, and returns their total.
func watchBuilds(root int) (stop func() time.Duration) {
	result := make(chan time.Duration)
	go func() {
		seen, ticks := builds{}, time.Tick(500*time.Millisecond)
		for {
			select {
			case <-ticks:
				seen.note(allProcesses(), root)
			case result <- seen.total():
				return
			}
		}
	}()
	return func() time.Duration { return <-result }
}
