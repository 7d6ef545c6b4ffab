//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"os"
	"slices"
	"strings"

	"golang.org/x/sys/unix"
)

// RealProcessor describes that of this machine. If the result is Fixed, a probe has yet to confirm it.
func RealProcessor() Processor {
	const auxSignalFrame = 51
	cpuinfo, _ := os.ReadFile("/proc/cpuinfo") // without it the processor is unknown, and stays real
	vector, _ := unix.Auxv()
	var signalFrame uint64 // a Linux that lacks it has no AMX either
	for _, entry := range vector {
		if entry[0] == auxSignalFrame {
			signalFrame = uint64(entry[1])
		}
	}
	return describeProcessor(string(cpuinfo), signalFrame)
}

func describeProcessor(cpuinfo string, signalFrame uint64) Processor {
	first, _, _ := strings.Cut(cpuinfo, "\n\n")
	field := map[string]string{}
	for line := range strings.Lines(first) {
		key, value, _ := strings.Cut(line, ":")
		field[strings.TrimSpace(key)] = strings.Join(strings.Fields(value), " ")
	}
	flags := strings.Fields(field["flags"])
	fixed := slices.Contains(flags, "cpuid_fault") && signalFrame <= largestFrame
	for _, f := range features {
		for _, name := range f.names {
			fixed = fixed && slices.Contains(flags, name)
		}
	}
	flags = slices.DeleteFunc(flags, func(flag string) bool { return !selectsCode(flag) })
	slices.Sort(flags)
	sum := crc32.ChecksumIEEE(fmt.Append(nil, flags, field["cache size"], field["stepping"]))
	name := fmt.Sprintf("%s, family %s, model %s, features %08x",
		cmp.Or(field["model name"], "unknown"), field["cpu family"], field["model"], sum)
	return Processor{Name: name, Fixed: fixed, Faults: fixed}
}

// selectsCode reports whether a flag of /proc/cpuinfo concerns programs. The others change with the version of Linux.
func selectsCode(flag string) bool {
	const families = "abm adx aes amx apx avx bmi clflushopt clwb erms f16c fma fsrm gfni hle movbe movdir ospke " +
		"pclmul pni popcnt rdpid rdrand rdseed rtm serialize sha sse ssse vaes vpclmul waitpkg xgetbv xop xsave"
	return slices.ContainsFunc(strings.Fields(families), func(start string) bool {
		return strings.HasPrefix(flag, start)
	})
}
