package stress

import (
	"context"
	"slices"
	"strings"

	"distsim/internal/child"
)

// requiresCgo reports whether the tests have C code, and do not compile without it. Only an ordinary build can tell, so
// it is tried only if some package has no files to replace that code.
func (p *Package) requiresCgo(ctx context.Context) bool {
	const antithesis = "github.com/antithesishq/antithesis-sdk-go" // a Go guest disables its C code
	list := func(args ...string) (string, error) {
		return child.Go(ctx, p.from, []string{"CGO_ENABLED=0"}, slices.Concat([]string{"list", "-buildvcs=false", "-tags=" + p.Tags}, args)...)
	}
	lacksReplacement := func(s source) bool {
		if len(s.CgoFiles) == 0 || s.Module.Path == antithesis {
			return false
		}
		files, _ := list("-find", "-f", `{{join .GoFiles " "}}`, s.ImportPath) // it fails if there are none
		return !slices.ContainsFunc(strings.Fields(files), func(file string) bool { return !slices.Contains(s.GoFiles, file) })
	}
	if !slices.ContainsFunc(p.tiers.sources, lacksReplacement) {
		return false
	}
	_, err := list("-export", "-test", p.ImportPath)
	return err != nil
}
