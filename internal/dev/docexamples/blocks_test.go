package docexamples

import (
	"go/ast"
	"go/doc/comment"
	"go/parser"
	"go/scanner"
	"go/token"
	"io/fs"
	"path"
	"regexp"
	"strings"
)

var (
	private = regexp.MustCompile(`(^|/)(internal|testdata)(/|$)`)

	// runByManual is the tests that the commands of the pages in docs/programs run.
	runByManual = regexp.MustCompile(`^testdata/guest(tutorial|postgres|property)/`)

	// goLike also finds code that does not parse, such as a call with an ellipsis.
	goLike = regexp.MustCompile(`(?m):= |^(func|type|var) |\w\.[A-Z]\w*[({]|^\w+\.[A-Z]\w* = |^\w+\([^=\n]*\)$|^\{\{`)
)

// block is Go code in a doc comment.
type block struct{ file, code string }

// sources is what a tree shows in go doc, and its tests by folder.
type sources struct {
	blocks []block
	tests  map[string][]string
}

func readSources(tree fs.FS) (sources, error) {
	s := sources{tests: map[string][]string{}}
	err := fs.WalkDir(tree, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && name != "." && strings.HasPrefix(entry.Name(), "."):
			return fs.SkipDir
		case strings.HasSuffix(name, "_test.go") && (!strings.Contains(name, "testdata/") || runByManual.MatchString(name)):
			s.tests[path.Dir(name)] = append(s.tests[path.Dir(name)], name)
		case strings.HasSuffix(name, ".go") && !private.MatchString(name):
			return s.addBlocks(tree, name)
		}
		return nil
	})
	return s, err
}

func parse(tree fs.FS, name string) (*ast.File, []byte, error) {
	text, err := fs.ReadFile(tree, name)
	if err != nil {
		return nil, nil, err
	}
	file, err := parser.ParseFile(token.NewFileSet(), name, text, parser.ParseComments|parser.SkipObjectResolution)
	return file, text, err
}

func (s *sources) addBlocks(tree fs.FS, name string) error {
	file, _, err := parse(tree, name)
	if err != nil || file.Name.Name == "main" {
		return err
	}
	ast.FileExports(file)
	for node := range ast.Preorder(file) {
		group, ok := node.(*ast.CommentGroup)
		if !ok {
			continue
		}
		for _, part := range new(comment.Parser).Parse(group.Text()).Content {
			if code, ok := part.(*comment.Code); ok && goLike.MatchString(code.Text) {
				s.blocks = append(s.blocks, block{name, code.Text})
			}
		}
	}
	return nil
}

// tokens is code without its comments and layout.
func tokens(code []byte) string {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(code)), code, nil, 0)
	var out strings.Builder
	for {
		_, kind, literal := s.Scan()
		switch kind {
		case token.EOF:
			return out.String()
		case token.SEMICOLON:
		default:
			out.WriteString("\x00" + kind.String() + literal + "\x00")
		}
	}
}
