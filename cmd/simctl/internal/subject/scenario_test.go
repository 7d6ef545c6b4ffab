package subject

import (
	"strings"
	"testing"
)

func TestDebugOfAScenarioNamesAPackageThatDelveCanBuild(t *testing.T) {
	debug := func(invoked string) string {
		return scenario{&Subject{Env: &Env{Invoked: invoked}}}.Debug("plan.yaml", 7)
	}
	got := debug("go run example.com/app/simctl")
	if !strings.HasPrefix(got, "dlv debug example.com/app/simctl --init ") || !strings.HasSuffix(got, " -- replay plan.yaml --break 7") {
		t.Errorf("got %q", got)
	}
	if got := debug("go run example.com/app/simctl@v1.2.3"); strings.Contains(got, "example.com") {
		t.Errorf("got %q, but Delve cannot build a version", got)
	}
	if isDownloaded("/home/ann@vendor.com/app") || !isDownloaded("/go/pkg/mod/example.com/app@v1.2.3/simctl") {
		t.Error("a checkout and the module cache are mixed up")
	}
}
