package faults_test

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/sim/simtest/golden"
)

// docs/faults.md is made from what the types say of themselves and from their golden
// stories, so that it cannot be out of date: go test ./faults -update rewrites it.
func TestFaultsPage(t *testing.T) {
	page := faultsPage(t)
	if leak := goSpelling.Find(codeSpan.ReplaceAll(page, nil)); leak != nil {
		t.Errorf("docs/faults.md has the Go spelling %q in its prose: extend inPlanTerms, or reword the comment", leak)
	}
	golden.File(t, "docs/faults.md", page)
}

// A tilde stands for a backquote.
const pageHead = `# Faults

All kinds of faults, with their fields: what a fault does, what happens to messages in flight, timers and disks, how
overlapping faults combine, and what healing does. Each kind links to the transcript of a run in which it is injected.
[plans.md](plans.md#faults) explains when a fault is injected (~at:~, ~after:~, ~moment:~) and how long it lasts (~for:~).

This page is generated: ~go test ./faults -update~ writes it from the comments on the fault types.

## Targets

A target is a node, ~n1~, a list, ~[n1, c2]~, or a symbol, which is resolved when the fault strikes:

| symbol | target |
|---|---|
| ~any~ | a drawn server |
| ~leader~ | the server whose view has the ~role~ leader, primary, master or coordinator; of several, the one with the highest term |
| ~candidate~ | a server with that role |
| ~follower~ | a server with the role follower, backup, replica, secondary or participant |
| ~dirty~ | a server with unsynced writes |
| ~majority~, ~minority~ | more than half of the servers, or fewer, drawn; ~with:~ names one that must be among them by a symbol (not ~holder~) |
| ~holder~ | a server or client that believes it holds a lock: its view names the lock in the field ~section~, or has the role holder or owner |

A recorded plan also has ~was:~, the nodes that the symbol meant. In the transcripts [moment.txt](../testdata/faults/moment.txt)
and [holder.txt](../testdata/faults/holder.txt) a fault waits for its moment or its target.

Most network faults have the fields ~target~, ~way~ and ~peers~, which limit them to some links: those of the target, in one
direction as seen from it, to these peers.
`

func faultsPage(t *testing.T) []byte {
	docs := typeDocs(t)
	var page bytes.Buffer
	page.WriteString(strings.ReplaceAll(pageHead, "~", "`"))
	for _, f := range faults.All() {
		name := reflect.TypeOf(f).Name()
		doc := docs[name]
		if doc == "" {
			t.Errorf("docs/faults.md has nothing to say of %s: write a comment on the type %s", f.Kind(), name)
		}
		fmt.Fprintf(&page, "\n## %s\n\n%s\n%s", f.Kind(), inPlanTerms(f, doc), conditions(f.Kind()))
		stories := storiesOf(t, f.Kind())
		if len(stories) == 0 {
			t.Logf("docs/faults.md has no section on %s: go test ./faults -update writes it, from the comment on the type %s and a story of one that is drawn; read both", f.Kind(), name)
			tellDrawn(t, f.Kind())
			stories = storiesOf(t, f.Kind())
		}
		if example := plainExample(t, stories, f.Kind()); example != "" {
			fmt.Fprintf(&page, "\n%s", strings.ReplaceAll(fieldTable(parsed(t, example)), "h0m0s", "h"))
		}
		page.WriteString("\n")
		for _, s := range stories {
			example := strings.ReplaceAll(exampleIn(t, s, f.Kind()), "faults_test.number", "raft.Append") // a type that readers know
			fmt.Fprintf(&page, "- `%s` ([transcript](../testdata/faults/%s))\n", example, s)
		}
	}
	return page.Bytes()
}

// conditions says which bounds of a model a kind needs, and how many servers.
func conditions(k faults.Kind) string {
	var out string
	if needs := faults.Needs(k); needs != "" {
		out += "\nSeeds generate it only if the fault model (`faults.Model`) has " + boundsInWords(needs) + ".\n"
	}
	m, servers := faults.Model{Kinds: []faults.Kind{k}}, 0
	for m.CheckWorld(servers) != nil {
		servers++
	}
	if servers > 1 {
		out += fmt.Sprintf("\nIt needs at least %d servers.\n", servers)
	}
	return out
}

// typeDocs are the comments on the package's types.
func typeDocs(t *testing.T) map[string]string {
	t.Helper()
	docs := map[string]string{}
	files, err := filepath.Glob("*.go")
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range files {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ParseComments)
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range file.Decls {
			if d, ok := d.(*ast.GenDecl); ok && d.Tok == token.TYPE && len(d.Specs) == 1 {
				docs[d.Specs[0].(*ast.TypeSpec).Name.Name] = d.Doc.Text()
			}
		}
	}
	return docs
}

// storiesOf lists a kind's stories: kind.txt, or kind-variant.txt.
func storiesOf(t *testing.T, kind faults.Kind) []string {
	t.Helper()
	files, err := os.ReadDir(filepath.Join("..", "testdata", "faults"))
	if err != nil {
		t.Fatal(err)
	}
	var out []string
	for _, f := range files {
		if name := f.Name(); name == string(kind)+".txt" || strings.HasPrefix(name, string(kind)+"-") {
			out = append(out, name)
		}
	}
	slices.Sort(out)
	return out
}

// plainExample is the first example that stands without an after.
func plainExample(t *testing.T, stories []string, kind faults.Kind) string {
	t.Helper()
	for _, s := range stories {
		if example := exampleIn(t, s, kind); !strings.Contains(example, "before_effect") {
			return example
		}
	}
	return ""
}

// exampleIn is how a story's plan writes the fault.
func exampleIn(t *testing.T, story string, kind faults.Kind) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("..", "testdata", "faults", story))
	if err != nil {
		t.Fatal(err)
	}
	line := regexp.MustCompile(`(?m)fault: (` + string(kind) + `: \{.*\}.*?) ━`).FindSubmatch(text)
	if line == nil {
		t.Errorf("no %s strikes in %s", kind, story)
		return ""
	}
	return string(line[1])
}
