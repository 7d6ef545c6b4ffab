package counter

import (
	"strconv"

	"distsim/sim"
)

// save writes a number to the disk of this server. Messages sent afterwards are held until the write
// is durable; earlier ones are not.
func save(env *sim.Env, n int) {
	f := env.File("number")
	f.Truncate(0)
	f.Append([]byte(strconv.Itoa(n)))
	f.Sync()
	env.SyncDir()
}

// load reads the number that was saved last; 0 if there is none.
func load(env *sim.Env) int {
	n, _ := strconv.Atoi(string(env.File("number").Bytes()))
	return n
}
