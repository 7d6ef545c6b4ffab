package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestCheck(t *testing.T) {
	for _, c := range []struct {
		name, block string
		failed      int
	}{
		{"wildcards", "$ seq 10 14\n10\n…\n…4", 0},
		{"other output", "$ echo a\nb", 1},
		{"more output", "$ seq 2\n1", 1},
		{"other exit", "$ exit 3\n$ false", 2},
		{"cd", "$ cd /tmp/\n$ ls\npage.md\n$ ls $CHECKOUT/main.go\n…/main.go", 0},
		{"progress", "$ echo 'simtest: TestKV: no violations in seeds 1-4 so far (15s)'; echo PASS\nPASS", 0},
		{"slow build", "$ echo 'guest: still compiling kvd; a first build takes minutes'; echo PASS\nPASS", 0},
		{"own tmp", "$ ls /tmp/\npage.md\n$ ls /tmp/*.md\n/tmp/page.md", 0},
		{"program in own tmp", "$ echo echo ran > /tmp/x; chmod +x /tmp/x\n$ /tmp/x\nran", 0},
		{"program in own tmp after cd", "$ cd /tmp/\n$ echo echo ran > y; chmod +x y\n$ /tmp/y\nran", 0},
		{"with go", "$ go env GOCACHE >/dev/null", 0},
		{"without go", "$ ! command -v go\n$ command -v gofmt >/dev/null # " + noGo, 0},
		{"own bin", "$ cd \"$GOBIN\"; echo echo installed >ls; chmod +x ls\n$ ls\ninstalled", 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			sh := shell{bin: t.TempDir(), tmp: t.TempDir()}
			page := filepath.Join(sh.tmp, "page.md")
			write(t, page, console(c.block))
			var log strings.Builder
			if failed, err := check(&log, sh, page, false); err != nil || failed != c.failed {
				t.Errorf("%d commands failed, want %d; error %v\n%s", failed, c.failed, err, &log)
			}
		})
	}
}

func TestCommentsBeforeABlock(t *testing.T) {
	for text, want := range map[string]int{
		"<!-- exit 0 3 -->\n" + console("$ true\n$ exit 3"):                                0,
		"<!-- exit 3 0 -->\n" + console("$ true\n$ exit 3"):                                2,
		"<!-- exit 1 -->\n" + console("$ false") + console("$ false"):                      1,
		"<!-- in /tmp/ -->\n<!-- run echo a | tee x -->\n" + console("$ cat x\na"):         0,
		"<!-- run false -->\n" + console("$ true"):                                         1,
		"<!-- in /tmp/ -->\n" + console("$ ls page.md\npage.md") + console("$ ls page.md"): 1,
		"<!-- in /tmp/none -->\n" + console("$ true"):                                      1,
	} {
		sh := shell{tmp: t.TempDir()}
		page := filepath.Join(sh.tmp, "page.md")
		write(t, page, text)
		var log strings.Builder
		if failed, err := check(&log, sh, page, true); err != nil || failed != want {
			t.Errorf("%s%d commands failed, want %d; error %v\n%s", text, failed, want, err, &log)
		}
		if got, err := os.ReadFile(page); err != nil || string(got) != text {
			t.Errorf("an update has changed\n%sto\n%serror %v", text, got, err)
		}
	}
	for _, comment := range []string{"<!-- exit 1 1 -->", "<!-- exit one -->"} {
		if _, err := parse(comment + "\n" + console("$ false")); err == nil {
			t.Errorf("%s is accepted before one command", comment)
		}
	}
}

func TestAMisplacedCommentIsAnError(t *testing.T) {
	for _, after := range []string{"", "\n", "\n\n" + console("$ true"), "\nText.\n" + console("$ true"), "\n```sh\ntrue\n```\n"} {
		if _, err := parse("<!-- in /tmp/ -->\n<!-- exit 1 -->" + after); err == nil {
			t.Errorf("comments are accepted before %q", after)
		}
	}
	if _, err := parse("```text\n<!-- exit 1 -->\n```\n"); err != nil {
		t.Errorf("a comment that a block shows: %v", err)
	}
}

// The gate gives this command only the pages that have a console block.
func TestNoPageHasAMisplacedComment(t *testing.T) {
	for _, pattern := range []string{"*.md", "docs/*.md", "docs/*/*.md", "adapters/*/README.md"} {
		pages, _ := filepath.Glob("../../" + pattern)
		if len(pages) == 0 {
			t.Errorf("no page matches %s", pattern)
		}
		for _, page := range pages {
			text, err := os.ReadFile(page)
			if err != nil {
				t.Fatal(err)
			}
			if _, err := parse(string(text)); err != nil {
				t.Errorf("%s:%v", page, err)
			}
		}
	}
}

func TestOnlyTheGateLeavesOutAReleaseCheck(t *testing.T) {
	marked := "<!-- release check -->\n```console\n$ false\n```\n"
	page := filepath.Join(t.TempDir(), "page.md")
	write(t, page, marked+console("$ exit 2"))
	for gate, want := range map[bool]int{true: 1, false: 2} {
		var log strings.Builder
		failed, err := check(&log, shell{gate: gate}, page, false)
		if listed := strings.Contains(log.String(), "left to the release checks"); err != nil || failed != want || listed != gate {
			t.Errorf("gate %t: %d commands failed, want %d; error %v\n%s", gate, failed, want, err, &log)
		}
	}
	write(t, page, marked)
	if _, err := check(new(strings.Builder), shell{gate: true}, page, false); err == nil {
		t.Error("a page passes although the gate runs none of its commands")
	}
}

func TestUpdate(t *testing.T) {
	const output = "seed 7\nn1 logs a write\n0.5s n1 crashes\n0.6s n1 restarts\nc1 reads nil\ntook 3s\n"
	for _, c := range []struct {
		name, before, after string
		failed              int
	}{
		{"no output yet", "$ seq 2\n$ echo a\nb\nc", "$ seq 2\n1\n2\n$ echo a\na", 0},
		{"still true", "$ cat /tmp/out\nseed …\n…", "$ cat /tmp/out\nseed …\n…", 0},
		{"other values", "$ cat /tmp/out\nseed 3\n…\n0.1s n2 crashes\n…\ntook …", "$ cat /tmp/out\nseed 7\n…\n0.5s n1 crashes\n…\ntook …", 0},
		{"a new line", "$ cat /tmp/out\n…\n0.5s n1 crashes\nc1 reads nil\n…", "$ cat /tmp/out\n…\n0.5s n1 crashes\n0.6s n1 restarts\nc1 reads nil\n…", 0},
		{"a line is gone", "$ cat /tmp/out\n…\nthe disk stalls\n…\ntook …", "$ cat /tmp/out\n…\ntook …", 0},
		{"other exit", "$ echo error; false\nresult", "$ echo error; false\nresult", 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			sh := shell{bin: t.TempDir(), tmp: t.TempDir()}
			page := filepath.Join(sh.tmp, "page.md")
			write(t, filepath.Join(sh.tmp, "out"), output)
			write(t, page, console(c.before))
			var log strings.Builder
			if failed, err := check(&log, sh, page, true); err != nil || failed != c.failed {
				t.Errorf("%d commands failed, want %d; error %v\n%s", failed, c.failed, err, &log)
			}
			if got, err := os.ReadFile(page); err != nil || string(got) != console(c.after) {
				t.Errorf("the page is\n%s\nwant\n%s\nerror %v", got, console(c.after), err)
			}
		})
	}
}

func console(block string) string { return "```console\n" + block + "\n```\n" }

func write(t *testing.T, path, text string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}
