package build

import (
	"errors"
	"fmt"
	"os/exec"
	"slices"
	"strings"
)

// raceTags keep the standard library in pure Go, although the race detector needs cgo.
var raceTags = []string{"netgo", "osusergo"}

// enableCgo prepares a build with the race detector. It refuses any other C code, which would bypass the simulation.
func (j *job) enableCgo() error {
	j.env = append(slices.Clip(j.env), "CGO_ENABLED=1")
	out, err := j.run("env", "CC")
	if err != nil {
		return err
	}
	if words := strings.Fields(string(out)); len(words) == 0 || !installed(words[0]) {
		return errors.New("the race detector needs a C compiler, and " + strings.Join(words, " ") + " is not found; install gcc, or set CC")
	}
	if packages := j.cgoPackages(); len(packages) > 0 {
		return fmt.Errorf("the race detector needs cgo, with which %s would use C code (in %s) that a Go guest cannot run; "+
			"select pure Go there with a build tag, or do without the detector", j.Package, strings.Join(packages, ", "))
	}
	return nil
}

func installed(program string) bool {
	_, err := exec.LookPath(program)
	return err == nil
}
