//go:build !distsim_leaks && !race

package hooks

// Leaks is described in leaks_on.go.
const Leaks = false
