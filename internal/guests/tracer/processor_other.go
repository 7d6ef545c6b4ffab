//go:build !linux || !amd64 || distsim_guest

package tracer

// RealProcessor is unknown where native programs cannot run.
func RealProcessor() Processor { return Processor{} }
