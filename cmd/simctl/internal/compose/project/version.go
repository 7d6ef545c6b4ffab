package project

import (
	"strconv"

	"go.yaml.in/yaml/v4"
)

// xSimVersion is the latest version of x-sim, and the one that Init writes. A file without a version has version 1.
const xSimVersion = 1

// checkVersions refuses files whose x-sim this build cannot read. Each document has a version of its own, which merging
// does not override. Call it before any other key is read, as a later version may have unknown ones.
func (r *reader) checkVersions(files []string) error {
	for _, file := range files {
		documents, err := r.documents(file)
		if err != nil {
			return err
		}
		for _, document := range documents {
			if err := (parser{file: r.show(file)}).checkVersion(document); err != nil {
				return err
			}
		}
	}
	return nil
}

func (p parser) checkVersion(document *yaml.Node) error {
	n := child(child(document, "x-sim"), "version")
	if n == nil || n.Tag == resetTag {
		return nil
	}
	version, err := strconv.Atoi(n.Value)
	switch {
	case err != nil || version < 1:
		return p.errorAt(n, "x-sim.version: want a positive whole number, such as %d", xSimVersion)
	case version > xSimVersion:
		return p.errorAt(n, "x-sim.version is %d, but this simctl reads only up to version %d; use a newer simctl", version, xSimVersion)
	}
	return nil
}

// hasOnlyVersion reports whether an x-sim sets nothing else. An included file may have such a one.
func hasOnlyVersion(xSim *yaml.Node) bool {
	return child(xSim, "version") != nil && len(xSim.Content) == 2
}
