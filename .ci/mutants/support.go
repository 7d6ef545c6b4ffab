package main

// support is the file that each mutated package gets. DISTSIM_MUTANT selects a mutant. Without one, the file that
// DISTSIM_MUTANT_TRACE names gets the id of each mutant that would have changed a step.
const support = `package %s

import (
	mutantcmp "cmp"
	mutantos "os"
	mutantstrconv "strconv"
	mutantsync "sync"
)

var (
	mutantSelected, _ = mutantstrconv.Atoi(mutantos.Getenv("DISTSIM_MUTANT"))
	mutantsTraced     mutantsync.Map
)

// mutantIs is called only where the mutant differs from the original.
func mutantIs(id int) bool {
	if mutantSelected != 0 {
		return id == mutantSelected
	}
	if _, traced := mutantsTraced.Load(id); !traced {
		mutantsTraced.Store(id, true)
		file, err := mutantos.OpenFile(mutantos.Getenv("DISTSIM_MUTANT_TRACE"), mutantos.O_WRONLY|mutantos.O_APPEND, 0)
		if err == nil {
			_, err = file.WriteString(mutantstrconv.Itoa(id) + "\n")
			file.Close()
		}
		if err != nil {
			mutantos.Stderr.WriteString(err.Error() + "\n")
			mutantos.Exit(2)
		}
	}
	return false
}

func mutantForce(id int, forced, value bool) bool {
	if value != forced && mutantIs(id) {
		return forced
	}
	return value
}

func mutantCompare[T mutantcmp.Ordered](id int, op string, x, y T) bool {
	if x == y {
		return (op == "<=" || op == ">=") != mutantIs(id)
	}
	if op[0] == '<' {
		return x < y
	}
	return x > y
}
`
