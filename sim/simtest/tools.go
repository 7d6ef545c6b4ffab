//go:build distsim_tools

package simtest

// A failing test prints commands that begin with "go run distsim/cmd/simctl". The commands go get, go mod tidy and
// go mod vendor read files whatever their build tags, so this import gives the test's module all that simctl needs.
// No build uses it.
import _ "distsim/cmd/simctl"
