package simtest

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distsim/internal/self"
)

// simctl is the command that starts simctl in the module's root.
func (s site) simctl() string { return simctlCommand(self.Module, s.root, workspaceOf(s.root)) }

// simctlCommand is the command that starts the simctl of a module, from the root of a module that depends on it.
// A test does not import simctl, so its go.mod may lack what simctl requires. workspace is the folder of go.work, or "".
func simctlCommand(module, root, workspace string) string {
	pkg := module + "/cmd/simctl"
	plain := "go run " + pkg
	uses := usageOf(module, root)
	switch {
	case workspace != "" && vendorLacksSimctl(workspace, module):
		return "go get -tool " + pkg + " && go work vendor && " + plain
	case workspace != "" || root == "" || uses.complete: // a workspace needs no -mod=mod, and forbids it
		return plain
	case uses.published != "":
		return plain + "@" + uses.published
	case vendorLacksSimctl(root, module): // after -mod=mod the folder would no longer match go.mod
		return "go get -tool " + pkg + " && go mod vendor && " + plain
	}
	return "go run -mod=mod " + pkg
}

// usage is what a go.mod says about distsim.
type usage struct {
	complete  bool   // it is distsim's own, or has simctl as a tool
	published string // the version that it requires, unless it replaces that
}

func usageOf(module, root string) (u usage) {
	text, _ := os.ReadFile(filepath.Join(root, "go.mod")) // without one, nothing is known
	replaced, verb := false, ""
	for line := range strings.Lines(string(text)) {
		line, _, _ = strings.Cut(line, "//")
		words := strings.Fields(strings.ReplaceAll(line, `"`, ""))
		if len(words) > 0 && slices.Contains([]string{"module", "tool", "require", "replace", "exclude"}, words[0]) {
			verb, words = words[0], words[1:] // it also applies to the lines of a block
		}
		switch {
		case len(words) == 0:
		case verb == "module" && words[0] == module, verb == "tool" && words[0] == module+"/cmd/simctl":
			u.complete = true
		case verb == "replace" && words[0] == module:
			replaced = true
		case verb == "require" && words[0] == module && len(words) > 1:
			u.published = words[1]
		}
	}
	if replaced {
		u.published = ""
	}
	return u
}

// vendorLacksSimctl reports whether distsim is vendored without its command. A member of a workspace is never vendored.
func vendorLacksSimctl(root, module string) bool {
	dir := filepath.Join(root, "vendor", module)
	return exists(filepath.Join(dir, "sim", "simtest")) && !exists(filepath.Join(dir, "cmd", "simctl", "main.go"))
}

// workspaceOf is the folder of the go.work that the go command uses in a directory, or "".
func workspaceOf(dir string) string {
	switch file := os.Getenv("GOWORK"); file {
	case "off":
		return ""
	case "", "auto":
		return nearestWith("go.work", dir)
	default:
		return filepath.Dir(file)
	}
}
