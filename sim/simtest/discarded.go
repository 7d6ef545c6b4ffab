package simtest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"runtime"
	"slices"

	"distsim/internal/doubt"
)

// discardedOptions has a doubt for each statement of a function that calls a method such as Config.WithClockSkew, and
// drops the result. Neither the compiler nor vet objects to that. Without the source file it finds nothing.
func discardedOptions(caller runtime.Frame) (all doubt.List) {
	name, positions := path.Base(caller.File), token.NewFileSet()
	file, err := parser.ParseFile(positions, name, nil, parser.SkipObjectResolution)
	if err != nil {
		return nil
	}
	line := func(p token.Pos) int { return positions.Position(p).Line }
	for _, decl := range file.Decls {
		if line(decl.Pos()) > caller.Line || line(decl.End()) < caller.Line {
			continue
		}
		for n := range ast.Preorder(decl) {
			if option := discardedOption(n); option != "" {
				all.Add(doubt.New(doubt.UnusedSetting, "assign the result, as in cfg = cfg."+option+"(…)",
					"Config.%s has no effect, since its result is discarded (%s:%d)", option, name, line(n.Pos())))
			}
		}
	}
	return all
}

// discardedOption is the name of the method, if n is such a statement.
func discardedOption(n ast.Node) string {
	statement, ok := n.(*ast.ExprStmt)
	if !ok {
		return ""
	}
	call, ok := statement.X.(*ast.CallExpr)
	if !ok {
		return ""
	}
	if method, ok := call.Fun.(*ast.SelectorExpr); ok && slices.Contains(addingOptions, method.Sel.Name) {
		return method.Sel.Name
	}
	return ""
}

// addingOptions are the methods that return a Config with more faults.
var addingOptions = []string{"WithClientCrashes", "WithClockFaults", "WithClockSkew", "WithDroppedConnections"}
