package process

import (
	"errors"
	"strings"
	"testing"

	"distsim/internal/guests/tracer"
)

func TestProbeNoticesACPUIDThatDoesNotFault(t *testing.T) {
	if err := CanTrace(); errors.Is(err, errors.ErrUnsupported) {
		t.Skip(err)
	}
	if err := probe(tracer.Processor{Fixed: true}); err == nil || !strings.Contains(err.Error(), "cpuid without a fault") {
		t.Errorf("got %v, want an error about cpuid", err)
	}
}

// Linux answers ENODEV if the processor cannot make cpuid fault.
func TestProbeAsksLinuxForTheFault(t *testing.T) {
	if err := CanTrace(); errors.Is(err, errors.ErrUnsupported) {
		t.Skip(err)
	}
	err := probe(tracer.Processor{Fixed: true, Faults: true})
	if err != nil && !strings.Contains(err.Error(), "arch_prctl: no such device") && !strings.Contains(err.Error(), "cpuid without a fault") {
		t.Errorf("got %v, want cpuid to fault, or the machine to lack that", err)
	}
	if Processor().Fixed && err != nil {
		t.Errorf("the processor is fixed, although the probe has failed: %v", err)
	}
}
