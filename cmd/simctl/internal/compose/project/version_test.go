package project

import (
	"encoding/json"
	"testing"
)

// The digest in a plan is that of the project's JSON.
func TestVersionOneDoesNotChangeTheProject(t *testing.T) {
	encode := func(version string) string {
		p := services(version+"include: [more.yaml]").with("more.yaml", version+"services: {s: {command: s}}").with(SimFile, version+"services: {}").load(t)
		p.Dir = ""
		data, err := json.Marshal(p)
		must(t, err)
		return string(data)
	}
	for _, version := range []string{"x-sim: {version: 1}\n", "x-sim: {version: '1'}\n", "x-sam: {version: 2}\n"} {
		equal(t, version, encode(version), encode(""))
	}
}

func TestALaterVersionIsTheOnlyError(t *testing.T) {
	const later = "services: {s: {command: '${NO_SUCH?}', x-sim: {new: 1}}}\nx-sim: {new: 1, version: 2}"
	for _, c := range []struct {
		file  string
		files tree
	}{
		{"compose.yaml", tree{"compose.yaml": later}},
		{"compose.yaml", tree{"compose.yaml": later, SimFile: "x-sim: {version: 1}"}},
		{"compose.yaml", tree{"compose.yaml": later, SimFile: "x-sim: !reset null"}},
		{SimFile, services("x-sim: {new: 1}").with(SimFile, later)},
		{"more.yaml", services("include: [more.yaml]").with("more.yaml", later)},
		{"more.yaml", services("  t: {extends: {file: more.yaml, service: s}}").with("more.yaml", later)},
	} {
		_, err := Load(Request{Dir: c.files.write(t)})
		if err == nil {
			t.Fatalf("%v: got no error", c.files)
		}
		equal(t, "error", err.Error(), c.file+":2: x-sim.version is 2, but this simctl reads only up to version 1; use a newer simctl")
	}
}

func TestMistakesInTheVersion(t *testing.T) {
	for _, version := range []string{"0", "-1", "1.5", "one", "[1]", "null", "'${V:-1}'"} {
		_, err := Load(Request{Dir: services("x-sim: {version: " + version + "}").write(t)})
		wantError(t, err, "compose.yaml:3: x-sim.version: want a positive whole number")
	}
	_, err := Load(Request{Dir: services("  s: {command: s, x-sim: {version: 1}}").write(t)})
	wantError(t, err, "it belongs in the x-sim at the top level")
}
