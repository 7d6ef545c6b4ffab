//go:build !linux || !(amd64 || arm64)

package process

import "distsim/internal/guests/tracer"

// Process cannot be started on this platform, where package build refuses to build guests.
type Process struct{}

// New returns a process that has ended.
func New(Command) *Process { return &Process{} }

// Step reports the end.
func (*Process) Step([]byte) Reply { return Reply{End: &End{Status: "guests need Linux"}} }

// Answer reports the end.
func (p *Process) Answer(int64) Reply { return p.Step(nil) }

// Kill does nothing.
func (*Process) Kill() {}

// NewTracer returns a process that has ended.
func NewTracer(Native) *Process { return &Process{} }

// CanTrace says why native programs cannot run here.
func CanTrace() error { return otherPlatform }

// Processor is unknown.
func Processor() tracer.Processor { return tracer.Processor{} }
