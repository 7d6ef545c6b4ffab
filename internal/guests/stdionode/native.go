package stdionode

import (
	"fmt"
	"maps"
	"os"
	"path"
	"slices"

	"distsim/internal/guests/disk"
	"distsim/internal/guests/host"
	"distsim/internal/guests/mounts"
	"distsim/internal/guests/process"
	"distsim/internal/guests/stdio"
	"distsim/sim"
)

// Trace makes a Program that runs under the tracer, and returns a hash of its code. Without a Console it is an ordinary
// guest that may exit with status 0. The error matches errors.ErrUnsupported if this machine cannot trace.
func Trace(n stdio.Native) (stdio.Program, string, error) {
	if err := process.CanTrace(); err != nil {
		return nil, "", err
	}
	tree, err := resolve(n)
	if err == nil {
		err = checkFiles(n.Files, tree)
	}
	if err != nil {
		return nil, "", err
	}
	return func(args []string, open func(stdio.Terminal) stdio.Console) func() sim.Node {
		spec := host.Spec{Name: path.Base(n.Path), Limit: stdio.Hang, Console: open, Secrets: n.Secrets, Disk: disk.Options{Files: n.Files}}
		if open == nil {
			spec.MayReturn, spec.Expand = true, host.Expand
		}
		return host.New(spec.Native(tree, args, n.Env))
	}, host.NativeDigest(tree), nil
}

func resolve(n stdio.Native) (*mounts.Tree, error) {
	dir, err := os.Getwd()
	if err != nil {
		return nil, err
	}
	return mounts.Resolve(mounts.Request{Dir: dir, Program: n.Path, Interpreter: n.Interpreter, WorkDir: n.Dir, Mounts: n.Mounts})
}

func checkFiles(files map[string]string, tree *mounts.Tree) error {
	for _, name := range slices.Sorted(maps.Keys(files)) {
		err := disk.CheckFile(name, files)
		if err == nil {
			err = tree.CheckFile(name)
		}
		if err != nil {
			return fmt.Errorf("the node cannot have the file %q, %w; choose another path", name, err)
		}
	}
	return nil
}
