package subject

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"distsim/internal/child"
	"distsim/internal/golist"
	"distsim/scenarios"
)

// FleetTest is cli.Kit.GoTest.
func (e *Env) FleetTest(ctx context.Context, name string, parallel int) (_ *scenarios.Scenario, digest string, err error) {
	if e.fleetTest == nil || e.fleetTest.s.Scenario.Name != TestPrefix+name {
		if _, err := e.Open(ctx, Ref{Name: TestPrefix + name, Needs: Fleet}); err != nil {
			return nil, "", err
		}
	}
	k := e.fleetTest
	k.pool.SetLimit(parallel)
	if digest, err = k.digest(ctx); err != nil || digest != k.sources {
		return nil, "", cmp.Or(err, errors.New("the sources of the test changed while it was built; run the command again"))
	}
	return k.s.Scenario, digest, nil
}

// digest identifies the test, the toolchain and all files that are compiled into it. The hash of its executable
// would not do, because that contains the paths of the files.
func (k *goTest) digest(ctx context.Context) (string, error) {
	toolchain, err := child.Go(ctx, k.from, nil, "env", "GOVERSION", "GOEXPERIMENT")
	if err != nil {
		return "", err
	}
	const fields = "ImportPath,Dir,DefaultGODEBUG,Standard,Module,GoFiles,CgoFiles,CFiles,CXXFiles,HFiles,SFiles,SysoFiles,EmbedFiles"
	list, err := golist.In(ctx, k.from).List(fields, "-e", "-deps", "-test", k.pkg)
	if err != nil {
		return "", err
	}
	lines := []string{toolchain, k.path + "." + k.test}
	for _, p := range list {
		if p.Standard {
			continue
		}
		lines = append(lines, fmt.Sprintln(p.ImportPath, p.Module.GoVersion, p.DefaultGODEBUG))
		if p.ImportPath == k.path+".test" { // go generates it
			continue
		}
		for _, name := range slices.Concat(p.GoFiles, p.CgoFiles, p.CFiles, p.CXXFiles, p.HFiles, p.SFiles, p.SysoFiles, p.EmbedFiles) {
			data, err := os.ReadFile(filepath.Join(p.Dir, name))
			if err != nil {
				return "", err
			}
			lines = append(lines, fmt.Sprintf("%s %s %x", p.ImportPath, name, sha256.Sum256(data)))
		}
	}
	slices.Sort(lines)
	return fmt.Sprintf("%.6x", sha256.Sum256(fmt.Appendf(nil, "%q", lines))), nil
}
