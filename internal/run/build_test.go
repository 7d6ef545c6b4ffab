package run

import (
	"bytes"
	"os"
	"runtime/debug"
	"slices"
	"testing"

	"distsim/internal/self"
)

func hashOfBytes(b []byte) string { return hashOf(bytes.NewReader(b), int64(len(b))) }

func TestOnlyAnExecutableWithoutABuildIDIsReadInFull(t *testing.T) {
	path, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	self, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	reader := bytes.NewReader(self)
	hash := hashOf(reader, reader.Size())
	if reader.Len() == 0 {
		t.Fatal("the build ID of this test was not found")
	}
	id := goBuildID.FindStringIndex(string(self))
	rebuilt := slices.Clone(self)
	copy(rebuilt[id[1]-len("another"):], "another")
	if hashOfBytes(rebuilt) == hash || hashOfBytes(append(self, 0)) == hash {
		t.Error("another build ID or size gives the same hash")
	}
	stripped := slices.Delete(self, id[0], id[1])
	if hashOfBytes(append(stripped, 0)) == hashOfBytes(append(stripped, 1)) {
		t.Error("without a build ID, the last byte does not count")
	}
}

// A build is known by its revision only if that pins all the code.
func TestRevision(t *testing.T) {
	stamped := func(modified string, deps ...*debug.Module) *debug.BuildInfo {
		return &debug.BuildInfo{GoVersion: "go1.26.8", Deps: deps, Settings: []debug.BuildSetting{
			{Key: "vcs", Value: "git"}, {Key: "vcs.revision", Value: "abc"}, {Key: "vcs.modified", Value: modified}}}
	}
	newer, tagged := stamped("false"), stamped("false")
	newer.GoVersion = "go1.27.0 X:jsonv2"
	tagged.Settings = append(tagged.Settings, debug.BuildSetting{Key: "-tags", Value: "one,two"})
	beside := &debug.Module{Path: self.Module, Replace: &debug.Module{Path: "../.."}}
	fleet, users := stamped("false", beside), stamped("false", beside)
	fleet.Main.Path, users.Main.Path = self.Prefix+"cmd/simfleet", "example.com/app"
	for name, tt := range map[string]struct {
		info *debug.BuildInfo
		want string
	}{
		"a clean checkout":         {stamped("false", &debug.Module{Version: "v1.2.3"}), "git-abc-go1.26.8"},
		"a modified checkout":      {stamped("true"), ""},
		"not stamped":              {&debug.BuildInfo{}, ""},
		"replaced by a folder":     {stamped("false", &debug.Module{Version: "v0.0.0", Replace: &debug.Module{Path: "../main"}}), ""},
		"replaced by a version":    {stamped("false", &debug.Module{Version: "v1.0.0", Replace: &debug.Module{Version: "v1.0.1"}}), "git-abc-go1.26.8"},
		"a workspace beside it":    {stamped("false", &debug.Module{Version: "(devel)"}), ""},
		"simfleet in its checkout": {fleet, "git-abc-go1.26.8"},
		"distsim from a folder":    {users, ""},
		"stamped, nothing claimed": {stamped(""), ""},
		"another toolchain":        {newer, "git-abc-go1.27.0+X+jsonv2"},
		"with build tags":          {tagged, "git-abc-go1.26.8-tags-one+two"},
	} {
		if got := revision(tt.info); got != tt.want {
			t.Errorf("%s: got %q, want %q", name, got, tt.want)
		}
	}
}

// On one platform the executable decides, between platforms the code.
func TestSameBuild(t *testing.T) {
	const here = "git-abc-go1.26.8/linux-amd64/sha256-12"
	for other, want := range map[string]bool{
		here:                                     true,
		"git-abc-go1.26.8/linux-arm64/sha256-34": true,
		"git-abc-go1.26.8/linux-amd64/sha256-34": false, // an ignored file was edited
		"git-abc-go1.27.0/linux-arm64/sha256-34": false,
		"git-def-go1.26.8/linux-arm64/sha256-34": false,
		"git-abc-go1.26.8":                       false,
		"git-abc":                                false,
		"sha256-12":                              false,
		"":                                       false,
	} {
		if SameBuild(here, other) != want || SameBuild(other, here) != want {
			t.Errorf("%s and %q: want the same build: %t", here, other, want)
		}
	}
	if SameBuild("", "") || !SameBuild("sha256-12", "sha256-12") {
		t.Error("two builds that nobody knows are the same, or one is not itself")
	}
}
