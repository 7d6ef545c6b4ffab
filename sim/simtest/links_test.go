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
	pages := []string{"README.md", "CONTRIBUTING.md", "CHANGELOG.md"}
	err := fs.WalkDir(repo, "docs", func(name string, _ fs.DirEntry, err error) error {
		if path.Ext(name) == ".md" {
			pages = append(pages, name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, problem := range brokenLinks(repo, pages...) {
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
