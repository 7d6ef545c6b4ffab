package export_test

import (
	"archive/tar"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"distsim/internal/dev/browsertest"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
)

func TestMain(m *testing.M) { browsertest.Main(m) }

func open(t *testing.T, ctx context.Context, file string) {
	t.Helper()
	if err := chromedp.Do(ctx, chromedp.Navigate("file://"+filepath.ToSlash(file))); err != nil {
		t.Fatal(err)
	}
}

// picture saves what the page shows, if PICTURES names a folder.
func picture(t *testing.T, ctx context.Context, name string) {
	t.Helper()
	folder := os.Getenv("PICTURES")
	if folder == "" {
		return
	}
	data, err := chromedp.Run(ctx, chromedp.FullScreenshot(90))
	if err == nil {
		err = os.WriteFile(filepath.Join(folder, name), data, 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// TestPorcupinePage opens the page, moves the mouse over every operation, and wants all texts as
// they are: none of them may run.
func TestPorcupinePage(t *testing.T) {
	ctx := browsertest.Tab(t, 1600, 1000)
	r := nastyRun(t)
	open(t, ctx, saved(t, "history.html", written(t, "porcupine", r)))
	texts := strings.Join(browsertest.Ask[[]string](t, ctx, `[...document.querySelectorAll('#canvas .history-text')].map(x => x.textContent)`), "\n")
	if boxes := strings.Count(texts, "\n") + 1; boxes != len(r.Result.Operations)+1 {
		t.Errorf("the page shows %d boxes, want %d operations and the violation", boxes, len(r.Result.Operations))
	}
	if !strings.Contains(texts, "</script><script>document.title") {
		t.Errorf("the page has changed a text:\n%s", texts)
	}
	tips := browsertest.Ask[string](t, ctx, `(() => { let all = ''
		for (const x of document.querySelectorAll('#canvas rect')) {
			x.dispatchEvent(new MouseEvent('mouseover', {bubbles: true})); x.dispatchEvent(new MouseEvent('mousemove', {bubbles: true}))
			for (const tip of document.querySelectorAll('div.tooltip, #canvas div')) all += tip.textContent + '\n'
		}
		return all })()`)
	if !strings.Contains(tips, "onerror=") {
		t.Errorf("no tooltip shows the state with the text that would run:\n%.2000s", tips)
	}
	if title := browsertest.Ask[string](t, ctx, `new Promise(done => setTimeout(() => done(document.title), 50))`); title != "Porcupine" || browsertest.Ask[int](t, ctx, `document.querySelectorAll('img').length`) != 0 {
		t.Errorf("a text has run: the title is %q", title)
	}
	picture(t, ctx, "porcupine.png")
}

// mermaidVersion is the parser that diagrams are tested with.
const mermaidVersion = "11.12.0"

// mermaidScript is Mermaid for a browser, from the package registry of npm or what an earlier test has
// kept.
func mermaidScript(t *testing.T) string {
	t.Helper()
	cache, err := os.UserCacheDir()
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(cache, "distsim", "mermaid-"+mermaidVersion+".js")
	if _, err := os.Stat(file); err == nil {
		return file
	}
	dir := t.TempDir()
	cmd := exec.Command("npm", "pack", "--silent", "--pack-destination", dir, "mermaid@"+mermaidVersion)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		testlevel.Missing(t, fmt.Errorf("npm cannot fetch mermaid: %w\n%s", err, out))
	}
	script, err := unpacked(filepath.Join(dir, "mermaid-"+mermaidVersion+".tgz"), "package/dist/mermaid.min.js")
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, script, 0o644)); err != nil {
		t.Fatal(err)
	}
	return file
}

// unpacked is a file of an archive.
func unpacked(archive, name string) ([]byte, error) {
	f, err := os.Open(archive)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	z, err := gzip.NewReader(f)
	if err != nil {
		return nil, err
	}
	for files := tar.NewReader(z); ; {
		h, err := files.Next()
		if err != nil {
			return nil, fmt.Errorf("%s in %s: %w", name, archive, err)
		}
		if h.Name == name {
			return io.ReadAll(files)
		}
	}
}

// TestMermaidDiagramSweep has Mermaid itself draw runs.
func TestMermaidDiagramSweep(t *testing.T) {
	sweep.Only(t)
	script := mermaidScript(t)
	ctx := browsertest.Tab(t, 1600, 1000)
	open(t, ctx, saved(t, "diagram.html", []byte(`<!doctype html><meta charset="utf-8"><title>diagram</title><body><script src="file://`+filepath.ToSlash(script)+`"></script>`)))
	for _, c := range []struct {
		name  string
		run   func() string
		shows []string
	}{
		{"nasty", func() string { return string(written(t, "mermaid", nastyRun(t))) },
			[]string{`</script><script>document.title="ran"`, `--> -->> ->> -x end; %% #35; # ; :`}},
		{"all of nasty", func() string {
			r := nastyRun(t)
			r.Stories = nil
			return string(written(t, "mermaid", r))
		}, []string{`not UTF-8: \xff\xfe`, `[k v] #inst "x" ${x} {{x}} $$x$$ <!--`, `two\nlines\r\n\tand \x00 \x1b[31m \u2028 \u202e`}},
		{"split-brain", func() string { return string(written(t, "mermaid", ofScenario(t, "split-brain", 1))) },
			[]string{`c1#21 get(k1) -> "c1#19c2#21"`, "✗ linearizable violated", "primary.Heartbeat (cut)"}},
		{"raft", func() string { return string(written(t, "mermaid", ofScenario(t, "raft", 1))) },
			[]string{"the first 100 of ", "raft.Vote"}},
	} {
		diagram := c.run()
		shown := browsertest.Ask[string](t, ctx, fmt.Sprintf(`(async () => {
			mermaid.initialize({startOnLoad: false, securityLevel: 'strict'})
			await mermaid.parse(%q)
			const {svg} = await mermaid.render('d' + Date.now(), %[1]q)
			document.body.innerHTML = svg
			await new Promise(done => setTimeout(done, 50))
			return document.title + '\n' + [...document.querySelectorAll('text')].map(x => x.textContent).join('\n') })()`, diagram))
		if !strings.HasPrefix(shown, "diagram\n") {
			t.Errorf("%s: a text has run: %.100s", c.name, shown)
		}
		for _, want := range c.shows {
			if !strings.Contains(shown, want) {
				t.Errorf("%s: the diagram does not show %q:\n%.3000s", c.name, want, shown)
			}
		}
		picture(t, ctx, "mermaid-"+c.name+".png")
	}
}
