package simtest

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

func TestTextOfPlansIsEscaped(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("file names cannot have control characters")
	}
	const name, text = "x\x1b[2J\nFORGED.yaml", `"x\e[2J\nFORGED"`
	const head = "version: 1\nseed: 1\nscenario: go-test/distsim/sim/simtest.TestInChild\n"
	m := newModule(t)
	for _, c := range []struct{ system, plan string }{
		{"durable", "version: 1\nseed: 1\nscenario: " + text},
		{"durable", head + text + ": 1"},
		{"durable", head + "faults: [{filter: {type: " + text + "}, at: 1ms}]"},
		{"panicking", head},
	} {
		write(t, filepath.Join(m.dir, name), c.plan)
		output, _ := m.run(t, c.system, "SIM_PLAN="+name)
		if strings.Contains(output, "\x1b") || strings.Contains(output, "[2J\n") || !strings.Contains(output, `x\x1b[2J\nFORGED.yaml`) {
			t.Errorf("%s: got\n%q", c.plan, output)
		}
	}
}

func TestHugePlanIsRefused(t *testing.T) {
	m := newModule(t)
	folder := filepath.Join(m.dir, "testdata", "sim", "TestInChild")
	if err := os.MkdirAll(folder, 0o755); err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(folder, "seed-1.yaml"), strings.Repeat("\n", 9<<20))
	m.fails(t, "durable", "", "seed-1.yaml: it is larger than 8 MiB")
	m.fails(t, "durable", "SIM_PLAN=testdata/sim/TestInChild/seed-1.yaml", "seed-1.yaml: it is larger than 8 MiB")
}
