package main

import "fmt"

// markDamage tells the laws that a bug has done lasting damage. No check of distsim reads the line.
func markDamage() { fmt.Println("damage done") }

// markAbandoned is markDamage for work that may be finished all the same, as by a request that has timed out.
func markAbandoned(bug, work string) { note(bug, "damage done to", work) }

// markFinished cancels an earlier or later markAbandoned.
func markFinished(bug, work string) { note(bug, "finished", work) }

// note prints a line for the laws if a bug is on.
func note(bug string, words ...any) {
	if has(bug) {
		fmt.Println(words...)
	}
}
