package stress

import (
	"context"
	"fmt"
	"go/parser"
	"go/token"
	"path/filepath"
	"runtime"
	"strings"

	"distsim/internal/child"
)

// checkSyntax refuses source code that simctl cannot parse, if a verdict depends on that. The go command may be newer
// than simctl and compile it. The tests would then run without the check of safety, with old executables of their
// peers, or without the stalls that a replay names.
func (p *Package) checkSyntax(ctx context.Context) error {
	if !p.isLab() && !p.namesServer() && len(p.State) == 0 && !p.NamesSites {
		return nil
	}
	for _, src := range p.tiers.sources {
		if !isNearby(src.Module) || src.ImportPath == p.ImportPath+".test" {
			continue
		}
		for _, name := range src.GoFiles {
			if _, err := parser.ParseFile(token.NewFileSet(), filepath.Join(src.Dir, name), nil, parser.SkipObjectResolution); err != nil {
				return fmt.Errorf("cannot build the tests of %s: %w; %s", p.Name(), err, p.syntaxRemedy(ctx))
			}
		}
	}
	return nil
}

func (p *Package) syntaxRemedy(ctx context.Context) string {
	out, err := child.Go(ctx, p.from, nil, "env", "GOVERSION")
	if version := strings.TrimSpace(out); err == nil && version != runtime.Version() {
		return fmt.Sprintf("if %s compiles that file, build simctl with it too, because this simctl parses only what %s does", version, runtime.Version())
	}
	return "correct that file"
}
