//go:build linux && amd64

package tracer_test

import (
	"debug/elf"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"distsim/internal/guests/process"
	"distsim/internal/guests/tracer"
	"distsim/sim/guest"
)

const fixedBrand = "distsim x86-64-v3"

// What this test checks depends on the machine: the real faults where it has them, and otherwise the fallback.
func TestCPUIDIsFixedOrRealInAllThreadsAndProcesses(t *testing.T) {
	want := fixedBrand + "\n"
	if !process.Processor().Fixed {
		real, err := exec.Command(compile(t), "print_brand").Output()
		must(t, err)
		want = string(real)
	}
	t.Logf("the processor is %+v", process.Processor())
	if got := output(t, run(t, 1, probe(t).Node("brands", "/opt/guest/probe"))) + "\n"; got != strings.Repeat(want, 3) {
		t.Errorf("got %q, want %q three times", got, want)
	}
}

// halting copies an executable to a folder, with hlt as the first byte of each cpuid. That faults as cpuid would.
func halting(t *testing.T, file, dir string) (name string) {
	listing, err := exec.Command("objdump", "-d", file).Output()
	content, readErr := os.ReadFile(file)
	f, elfErr := elf.Open(file)
	must(t, err, readErr, elfErr)
	defer f.Close()
	sites, text := regexp.MustCompile(`(?m)^ *(\w+):\t0f a2 +\tcpuid`).FindAllSubmatch(listing, -1), f.Section(".text")
	if len(sites) == 0 {
		t.Fatalf("%s has no cpuid", file)
	}
	for _, site := range sites {
		var address uint64
		_, err := fmt.Sscanf(string(site[1]), "%x", &address)
		must(t, err)
		content[address-text.Addr+text.Offset] = 0xf4
	}
	name = filepath.Join(dir, filepath.Base(file))
	must(t, os.WriteFile(name, content, 0o755))
	return name
}

// The loader chooses the functions of the C library by cpuid, and binds the probe's calls with xsavec.
func TestLoaderAndSignalsRunOnTheFixedProcessor(t *testing.T) {
	dir := t.TempDir()
	program := halting(t, compile(t), dir)
	loader := guest.Native(t, halting(t, "/lib64/ld-linux-x86-64.so.2", dir))
	loader.Mounts = []string{program}
	defer func(real func() tracer.Processor) { process.Processor = real }(process.Processor)
	process.Processor = func() tracer.Processor { return tracer.Processor{Fixed: true} }

	const want = fixedBrand + "\navx2 1, avx512f 0, vpclmulqdq 0\nsignal 10 at 3328\nsignal 12 at 3328"
	if got := output(t, run(t, 1, loader.Node(program, "processor"))); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	help := output(t, run(t, 1, loader.Node("--help")))
	if !strings.Contains(help, "x86-64-v3 (supported") || strings.Contains(help, "x86-64-v4 (supported") {
		t.Errorf("the loader must find x86-64-v3, and no more:\n%s", help)
	}
}
