//go:build distsim_leaks || race

package hooks

// Leaks is whether the runtime takes care that an object is reachable only if it would be outside a guest. That changes
// inlining, on which saved plans depend. With the race detector it is always on, which saves one more standard library.
const Leaks = true
