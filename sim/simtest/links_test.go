package simtest

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"distsim/internal/dev/testlevel"
)

var (
	fencedCode   = regexp.MustCompile("(?ms)^ *````.*?^ *````|^ *```.*?^ *```")
	inlineCode   = regexp.MustCompile("`[^`\n]*`")
	linkTarget   = regexp.MustCompile(`\]\(([^)\s]+)(?: "[^"]*")?\)`)
	headingLine  = regexp.MustCompile(`(?m)^#{1,6} +(.*?) *$`)
	notInAnchors = regexp.MustCompile(`\]\([^)]*\)|[^\pL\pN _-]`)
)

// Every relative link in the manual leads to a file, and every anchor to a heading.
func TestLinksOfTheManual(t *testing.T) {
	repo := os.DirFS("../..")
	pages := filesOf(t, repo, ".md")
	for _, problem := range brokenLinks(repo, append(pages, ".ci/README.md")...) {
		t.Error(problem)
	}
}

func TestBrokenLinksAreFound(t *testing.T) {
	repo := fstest.MapFS{
		"README.md": {Data: []byte("# Top\n## Run `it`, twice\n## Top\n```sh\n# comment\n```\n")},
		"docs/a.md": {Data: []byte("# A\n[ok](../README.md#run-it-twice) [ok](../README.md#top-1) [ok](#a) [ok](https://example.com/x) `f[T](x)`\n" +
			"[bad](b.md) [bad](../README.md#comment) [bad](#b)\n")},
	}
	want := []string{"docs/a.md: b.md: no such file", "docs/a.md: ../README.md#comment: no such heading", "docs/a.md: #b: no such heading"}
	if got := brokenLinks(repo, "docs/a.md"); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// brokenLinks describes each inline link of some pages that does not resolve. URLs are not checked.
func brokenLinks(repo fs.FS, pages ...string) (problems []string) {
	anchors := map[string][]string{} // by page
	for _, page := range pages {
		text, err := fs.ReadFile(repo, page)
		if err != nil {
			return []string{err.Error()}
		}
		prose := inlineCode.ReplaceAllString(fencedCode.ReplaceAllString(string(text), ""), "")
		for _, link := range linkTarget.FindAllStringSubmatch(prose, -1) {
			if strings.Contains(link[1], "://") {
				continue
			}
			file, anchor, _ := strings.Cut(link[1], "#")
			target := page
			if file != "" {
				target = path.Join(path.Dir(page), file)
			}
			if anchor != "" && anchors[target] == nil {
				anchors[target] = anchorsOf(repo, target)
			}
			if _, err := fs.Stat(repo, target); err != nil {
				problems = append(problems, page+": "+link[1]+": no such file")
			} else if anchor != "" && !slices.Contains(anchors[target], anchor) {
				problems = append(problems, page+": "+link[1]+": no such heading")
			}
		}
	}
	return problems
}

// anchorsOf lists the anchors that GitHub gives to the headings of a page.
func anchorsOf(repo fs.FS, page string) (anchors []string) {
	text, _ := fs.ReadFile(repo, page) // a directory has no headings
	seen := map[string]int{}
	for _, heading := range headingLine.FindAllStringSubmatch(fencedCode.ReplaceAllString(string(text), ""), -1) {
		anchor := strings.ReplaceAll(notInAnchors.ReplaceAllString(strings.ToLower(heading[1]), ""), " ", "-")
		if seen[anchor]++; seen[anchor] > 1 {
			anchor = fmt.Sprintf("%s-%d", anchor, seen[anchor]-1)
		}
		anchors = append(anchors, anchor)
	}
	return anchors
}

// functionLink matches a link from the name of a function or method to its file.
var functionLink = regexp.MustCompile("\\[`(?:(\\w+)\\.)?(\\w+)`\\]\\((?:\\.\\./)?([^)]+\\.go)\\)")

func TestDesignNamesFunctionsThatExist(t *testing.T) {
	links := functionLink.FindAllStringSubmatch(pageText(t, "docs/design.md")+pageText(t, "CONTRIBUTING.md"), -1)
	if len(links) < 25 {
		t.Errorf("the pages name %d functions, want 25 or more", len(links))
	}
	for _, link := range links {
		receiver, name, file := link[1], link[2], link[3]
		if receiver != "" {
			receiver = `\(\w+ \*?` + receiver + `(\[\w+\])?\) `
		}
		if !regexp.MustCompile(`(?m)^func ` + receiver + name + `\(`).MatchString(pageText(t, file)) {
			t.Errorf("%s: that file has no such function", link[0])
		}
	}
}

var pageInCode = regexp.MustCompile(`\bdocs/[\w/-]+\.md(#[\w-]+)?`)

// Every page and heading that a comment or a message names exists.
func TestLinksInGoSources(t *testing.T) {
	testlevel.Costly(t)
	repo := os.DirFS("../..")
	for _, name := range filesOf(t, repo, ".go") {
		text, _ := fs.ReadFile(repo, name)
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		for _, link := range pageInCode.FindAllString(string(text), -1) {
			page, anchor, _ := strings.Cut(link, "#")
			if anchors := anchorsOf(repo, page); anchors == nil || anchor != "" && !slices.Contains(anchors, anchor) {
				t.Errorf("%s names %s, which does not exist", name, link)
			}
		}
	}
}

// filesOf lists those with an extension, outside hidden folders and installed packages.
func filesOf(t *testing.T, repo fs.FS, extension string) (names []string) {
	err := fs.WalkDir(repo, ".", func(name string, e fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case e.IsDir() && name != "." && (e.Name()[0] == '.' || e.Name() == "node_modules"):
			return fs.SkipDir
		case path.Ext(name) == extension:
			names = append(names, name)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return names
}
