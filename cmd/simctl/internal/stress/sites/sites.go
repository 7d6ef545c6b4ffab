// Package sites names the lines of a Go file by their text, so that an added line renames no other line with another text.
package sites

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"strings"

	"distsim/internal/lazyregexp"
)

// A name has at most so many words of its line, and so many characters before its number.
const maxWords, maxLength = 4, 100

// Names returns the name of each line in a declaration, by its number. "kvd.Store.Put:s.mu.Lock+2" is the second line
// that begins with those words in that method and its closures. It returns nil for a file with a syntax error.
func Names(src []byte) []string {
	set := token.NewFileSet()
	file, err := parser.ParseFile(set, "", src, parser.SkipObjectResolution)
	if err != nil {
		return nil
	}
	lineOf := func(pos token.Pos) int { return set.PositionFor(pos, false).Line }
	words := wordsByLine(src)
	for node := range ast.Preorder(file) {
		switch node.(type) {
		case *ast.FuncDecl, *ast.FuncLit: // deferred calls run at its last brace, which must differ from that of a new block
			if last := lineOf(node.End()); words[last] == nil {
				words[last] = []string{"end"}
			}
		}
	}
	names := make([]string, lineOf(file.End())+1)
	seen := map[string]int{}
	for _, decl := range file.Decls {
		owner := file.Name.Name + "." + nameOf(decl)
		for line := lineOf(decl.Pos()); line <= lineOf(decl.End()); line++ {
			text := cmp.Or(strings.Join(words[line], "."), "line")
			name := fmt.Sprintf("%.*s:%.*s", maxLength/2, owner, maxLength/2, text)
			seen[name]++
			names[line] = fmt.Sprintf("%s+%d", name, seen[name])
		}
	}
	return names
}

var form = lazyregexp.New(`^[^ /]+:[^ /]+\+\d`)

// IsName reports whether a line of a stall is one of those names.
func IsName(line string) bool { return form.MatchString(line) }

// wordsByLine returns the first identifiers and keywords of each line.
func wordsByLine(src []byte) map[int][]string {
	file := token.NewFileSet().AddFile("", -1, len(src))
	var s scanner.Scanner
	s.Init(file, src, nil, 0)
	words := map[int][]string{}
	for {
		pos, kind, text := s.Scan()
		if kind == token.EOF {
			return words
		}
		line := file.PositionFor(pos, false).Line
		if (kind == token.IDENT || kind.IsKeyword()) && len(words[line]) < maxWords {
			words[line] = append(words[line], text)
		}
	}
}

// nameOf is Function, Type.Method, or the first name that another declaration has.
func nameOf(decl ast.Decl) string {
	if f, ok := decl.(*ast.FuncDecl); ok && f.Recv.NumFields() > 0 {
		return firstName(f.Recv.List[0].Type) + "." + f.Name.Name
	}
	return firstName(decl)
}

func firstName(root ast.Node) string {
	for node := range ast.Preorder(root) {
		if id, ok := node.(*ast.Ident); ok {
			return id.Name
		}
	}
	return ""
}
