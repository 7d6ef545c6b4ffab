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
	listen(func(r []string) []string {
		switch r[0] {
		case "submit":
			open = append(open, r[1])
		case "finish":
			finished = append(finished, r[1:]...)
			open = slices.DeleteFunc(open, func(id string) bool { return slices.Contains(r[1:], id) })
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
			time.Sleep(1000 * time.Hour)
		case len(open) > 0:
			retry("jobs", append([]string{"finish"}, open...)...)
			worked = time.Now()
		}
	}
}
