package stress

import (
	"context"
	"slices"

	"distsim/internal/golist"
)

// requiresCgo reports whether the tests have C code, and do not compile without it. Only an ordinary build can tell, so
// it is tried only if some package has no files to replace that code.
func (p *Package) requiresCgo(ctx context.Context) bool {
	const antithesis = "github.com/antithesishq/antithesis-sdk-go" // a Go guest disables its C code
	pure, tags := golist.In(ctx, p.from, "CGO_ENABLED=0"), "-tags="+p.Tags
	lacksReplacement := func(s golist.Package) bool {
		if len(s.CgoFiles) == 0 || s.Module.Path == antithesis {
			return false
		}
		without, _ := pure.First("GoFiles", "-buildvcs=false", tags, "-find", s.ImportPath) // it fails if there are none
		return !slices.ContainsFunc(without.GoFiles, func(file string) bool { return !slices.Contains(s.GoFiles, file) })
	}
	if !slices.ContainsFunc(p.tiers.sources, lacksReplacement) {
		return false
	}
	_, err := pure.List("ImportPath", "-buildvcs=false", tags, "-export", "-test", p.ImportPath)
	return err != nil
}
