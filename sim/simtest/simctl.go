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
	case workspace != "" && isVendoredWithout(workspace, pkg):
		return "go run -mod=readonly " + pkg // a workspace forbids -mod=mod
	case workspace != "" || root == "" || uses.complete:
		return plain
	case uses.published != "":
		return plain + "@" + uses.published
	case isVendoredWithout(root, pkg): // after -mod=mod the folder would no longer match go.mod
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
	replaced := false
	for line := range strings.Lines(string(text)) {
		line, _, _ = strings.Cut(line, "//")
		words := strings.Fields(strings.ReplaceAll(line, `"`, ""))
		i := slices.Index(words, module)
		switch {
		case slices.Contains(words, module+"/cmd/simctl"), i == 1 && words[0] == "module":
			u.complete = true
		case i >= 0 && slices.Contains(words, "=>"):
			replaced = true
		case i >= 0 && i+1 < len(words):
			u.published = words[i+1]
		}
	}
	if replaced {
		u.published = ""
	}
	return u
}

func isVendoredWithout(root, pkg string) bool {
	vendor := filepath.Join(root, "vendor")
	return exists(filepath.Join(vendor, "modules.txt")) && !exists(filepath.Join(vendor, pkg, "main.go"))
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
