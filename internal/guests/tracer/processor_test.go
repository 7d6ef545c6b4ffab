//go:build linux && amd64

package tracer

import (
	"strings"
	"testing"
)

func TestProcessorIsFixedOnlyIfItHasEveryFeature(t *testing.T) {
	const flags = "fpu tsc cx8 cmov clflush mmx fxsr sse sse2 syscall nx rdtscp lm pni pclmulqdq ssse3 fma cx16 sse4_1 sse4_2 " +
		"movbe popcnt aes xsave avx f16c lahf_lm abm cpuid_fault bmi1 avx2 bmi2 xsavec"
	describe := func(flags string, signalFrame uint64) Processor {
		return describeProcessor("model name\t: A  B\ncpu family\t: 6\nmodel\t\t: 85\nflags\t\t: "+flags+"\n\nmodel\t: 1\n", signalFrame)
	}
	all := describe(flags, 3632)
	if !all.Fixed || !all.Faults || !strings.HasPrefix(all.Name, "A B, family 6, model 85, features ") {
		t.Errorf("got %+v, want a fixed A B", all)
	}
	for flag := range strings.FieldsSeq(flags) {
		if describe(strings.Replace(" "+flags+" ", " "+flag+" ", " ", 1), 3632).Fixed {
			t.Errorf("it is fixed without %s", flag)
		}
	}
	if describe(flags, largestFrame+64).Fixed || describeProcessor("", 0).Fixed {
		t.Error("it is fixed with more registers than xsave has room for, or without /proc/cpuinfo")
	}
	if describe(flags+" avx512f", 3632).Name == all.Name || describe(flags+" ibrs", 3632).Name != all.Name {
		t.Error("the name must depend on instructions, and not on the mitigations of Linux")
	}
}
