package cli_test

import (
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"
)

type versionDocument struct {
	Version  *string `json:"version"`
	Build    *string `json:"build"`
	Go       *string `json:"go"`
	Platform *string `json:"platform"`
}

// The build is named as in the plans that it records.
func TestVersionNamesTheBuildOfPlans(t *testing.T) {
	in := fixtureIn(t, t.TempDir())
	in.run("run", "calm", "--out", "plan.yaml")
	plan, err := os.ReadFile(filepath.Join(in.dir, "plan.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	recorded := regexp.MustCompile(`build: ([\w-]+)`).FindSubmatch(plan)
	if recorded == nil {
		t.Fatalf("the plan names no build:\n%s", plan)
	}

	doc := decode[versionDocument](t, in.run("version", "--json").stdout)
	platform := runtime.GOOS + "/" + runtime.GOARCH
	if *doc.Build != string(recorded[1]) || *doc.Go != runtime.Version() || *doc.Platform != platform {
		t.Errorf("got build %s, %s on %s; want %s, %s on %s", *doc.Build, *doc.Go, *doc.Platform, recorded[1], runtime.Version(), platform)
	}
	text := in.run("version").stdout
	for _, want := range []string{*doc.Version, *doc.Build, *doc.Go, *doc.Platform} {
		if !strings.Contains(text, want) {
			t.Errorf("%s is missing in\n%s", want, text)
		}
	}
}
