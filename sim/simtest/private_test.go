package simtest

import (
	"os"
	"strings"
	"testing"

	"distsim/sim"
)

// privateNames are what a later version of rapid may change.
var privateNames = map[string]*string{
	"input": &inputField, "records": &recordsField, "random": &randomField, "logs": &logsField, "logger": &loggerField, "skip": &skipType,
}

func init() {
	properties["with another rapid"] = func(t *testing.T) {
		*privateNames[os.Getenv("RENAMED")] += "2"
		Check(t, bolt(), func(w *sim.World) { serve(forgetful)(t, w) })
	}
	properties["with another Go"] = func(t *testing.T) {
		failedField += "2"
		properties["asserting in schedules"](t)
	}
}

func TestRapidInternals(t *testing.T) {
	if err := firstError(checkRapid(), checkTesting()); err != nil {
		t.Fatal(err)
	}
	if mod, _ := os.ReadFile("../../go.mod"); !strings.Contains(string(mod), "pgregory.net/rapid "+rapidVersion+"\n") {
		t.Errorf("go.mod does not require rapid %s", rapidVersion)
	}
	for name, private := range privateNames {
		m := newModule(t)
		output := m.fails(t, "with another rapid", "RENAMED="+name, "this version of rapid has changed", *private+"2", "go get pgregory.net/rapid@v")
		if strings.Contains(output, "violated") || len(m.plans(t)) > 0 {
			t.Errorf("without %s the test has a verdict:\n%s", *private, output)
		}
	}
	m := newModule(t)
	if m.fails(t, "with another Go", "HOW=error SIM_SEEDS=1-10", "Use the version of Go in distsim's go.mod"); len(m.plans(t)) > 0 {
		t.Errorf("without a field of testing.T, the test has saved %v", m.plans(t))
	}
}
