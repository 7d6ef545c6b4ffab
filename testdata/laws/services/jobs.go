package main

import (
	"slices"
	"time"
)

func init() {
	roles["jobs"] = jobs
	roles["runner"] = runner
}

// jobs keeps each job until a runner has finished it.
func jobs([]string) {
	var open, finished []string
	var leader string
	var renewed time.Time
	listen(func(r []string) []string {
		switch r[0] {
		case "submit":
			open = append(open, r[1])
		case "finish":
			finished = append(finished, r[1:]...)
			open = slices.DeleteFunc(open, func(id string) bool { return slices.Contains(r[1:], id) })
		case "lease":
			if r[1] == leader || time.Since(renewed) > 6*time.Second {
				leader, renewed = r[1], time.Now()
			}
			return []string{leader}
		case "open":
			return open
		case "list":
			return finished
		}
		return nil
	})
}

// runner polls for jobs.
func runner([]string) {
	for worked := time.Now(); ; time.Sleep(time.Second) {
		open := retry("jobs", "open")
		switch {
		case has("idles-out") && time.Since(worked) > 30*time.Second:
			markDamage()
			time.Sleep(1000 * time.Hour)
		case len(open) > 0:
			retry("jobs", append([]string{"finish"}, open...)...)
			worked = time.Now()
		}
	}
}
