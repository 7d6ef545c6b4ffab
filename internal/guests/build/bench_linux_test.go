package build

import (
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"
)

func cpuTime(b *testing.B) (total time.Duration) {
	for _, who := range []int{syscall.RUSAGE_SELF, syscall.RUSAGE_CHILDREN} {
		var u syscall.Rusage
		if err := syscall.Getrusage(who, &u); err != nil {
			b.Fatal(err)
		}
		total += time.Duration(u.Utime.Nano() + u.Stime.Nano())
	}
	return total
}

// BenchmarkRebuild edits an HTTP server and builds it again: as a guest, and with a plain go build.
func BenchmarkRebuild(b *testing.B) {
	const source = "package main\nimport (\"log\"; \"net/http\")\nfunc main() { log.Fatal(%d, http.ListenAndServe(\":80\", nil)) }\n"
	dir := module(b, map[string]string{})
	timed := func(build func() error) time.Duration {
		if err := os.WriteFile(filepath.Join(dir, "a.go"), fmt.Appendf(nil, source, time.Now().UnixNano()), 0o666); err != nil {
			b.Fatal(err)
		}
		began := cpuTime(b)
		if err := build(); err != nil {
			b.Fatal(err)
		}
		return cpuTime(b) - began
	}
	asGuest := func() error {
		exe, err := Target{Dir: dir, Package: "."}.build()
		if err != nil {
			return err
		}
		return exe.File.Close()
	}
	plain := func() error { _, _, err := output(dir, nil, "go", "build", "-o", "plain", "."); return err }
	timed(asGuest)
	timed(plain)
	var guests, plains time.Duration
	for b.Loop() {
		guests += timed(asGuest)
		plains += timed(plain)
	}
	b.ReportMetric(guests.Seconds()/float64(b.N), "cpu-s/guest")
	b.ReportMetric(guests.Seconds()/plains.Seconds(), "ratio:plain")
}
