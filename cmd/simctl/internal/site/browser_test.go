package site_test

import (
	"bufio"
	"flag"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"distsim/cmd/simctl/internal/lesson"
	"distsim/faults"
	"distsim/internal/dev/browsertest"
	"distsim/internal/dev/buildtest"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/scenarios"
)

var picture = flag.String("picture", "", "write the picture of docs/teaching.md to this `file`")

const markup = `</script><img src=x onerror=alert(1)>`

const square = `<svg xmlns="http://www.w3.org/2000/svg" width="30" height="30"/>`

const lists = "Steps:\n1. **split**\n   * [Raft](raft.html)\n   * [no](javascript:alert(1))\n1. wait\n\n> Note: X\n\n<!-- hidden -->\n\n"

// The site is written by the real command, and served from a subfolder by a plain file server.
func TestSweepSite(t *testing.T) {
	sweep.Only(t)
	tab, dir := browsertest.Tab(t, 1440, 1100), t.TempDir()
	simctl, err := buildtest.Simctl(".", dir)
	if err != nil {
		t.Fatal(err)
	}
	own := filepath.Join(dir, "own.md")
	text := strings.ReplaceAll("# X\n> scenario: split-brain · teaches: X\n## X\n"+lists+"![a square](square.svg)\n\nX\n- [ ] X — X\n- [ ] two\n\n`leaders at 1s`\n", "X", markup)
	if err := os.WriteFile(own, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "square.svg"), []byte(square), 0o644); err != nil {
		t.Fatal(err)
	}
	if out, err := exec.Command(simctl, "site", filepath.Join(dir, "course"), "--lesson", own).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	server := httptest.NewServer(http.FileServer(http.Dir(dir)))
	defer server.Close()
	run := visitor{t, tab, server.URL + "/course/"}.run
	run("heartbeat", heartbeat)
	run("changes", changes)
	run("steps", namedSteps)
	run("exhibits", func(v visitor) { exhibits(served(v, simctl, own)) })
	run("texts", texts)
	run("hands", func(v visitor) { handsOn(v, simctl) })
	run("hashes", hashes)
	run("lessons", func(v visitor) {
		if testlevel.Pick(v, false, false, true) {
			v.open("")
		} else { // WebAssembly is several times slower
			v = served(v, simctl, own)
			v.open("")
			v.eval("%s", measureOneSeed)
		}
		lessons(v)
	})
	run("serve", func(v visitor) { serve(served(v, simctl, own)) })
}

// A student predicts, leaves and comes back, drops the heartbeat, and sees the verdict turn.
func heartbeat(v visitor) {
	v.open("")
	v.clicks(".card", "The network splits")
	v.sees("figure .steps", "red")
	v.clicks(".choice button", "one")
	v.sees("[data-right=false]", "Wrong.")
	if v.eval(`document.querySelectorAll('figure').length`) != "1" {
		v.Error("the run is shown before the question is answered")
	}
	v.clicks(".choice button", "two")
	v.clicks("figure .steps button", "n3 acknowledges the write of blue")
	v.sees("[data-node=n1].paint-red", "x=red")
	v.sees("[data-node=n3].paint-blue", "x=blue")
	v.clicks("figure .steps button", "violation")
	if marked := v.eval(`[...document.querySelectorAll('.conflict span')].map(e => e.textContent)`); marked != `put(x,"blue") → ok` {
		v.Errorf("marked as lost: %s, want only the write of blue", marked)
	}

	v.open("#/lesson?name=split-brain")
	v.clicks(".choice button", "lasted a tenth of a second")
	v.sees("figure", "just in time")
	v.clicks("a", "Change this run")
	v.types("cursor in seconds", "0.650")
	student{visitor: v}.acts("n1", "to n3: Heartbeat", "Drop")
	v.changed("drop n1>n3", "PASS → FAIL. Now violated: one-primary. The runs diverge at 0.650 s.")
	v.sees(".pane[data-verdict=holds] .verdict", "PASS")
	v.sees(".pane[data-verdict=holds] + .pane h2", "n1 and n3 both believe they are the primary")
	if *picture != "" {
		v.types("cursor in seconds", "0.7")
		png, err := chromedp.Run(v.tab, chromedp.CaptureScreenshot())
		if err != nil || os.WriteFile(*picture, png, 0o644) != nil {
			v.Errorf("no picture in %s: %v", *picture, err)
		}
	}
	v.clicks("a", "Back to the lesson")
	v.clicks(".choice button", "n1 and n3")
	v.sees(".lesson > p", "drop the heartbeat from n1 to n3")
	v.sees(".recording figcaption", "Recording of Redis")
	v.sees(".recording .steps .bad", "are lost")
	v.sees(".end", "2 of 3")
	state, err := lesson.ReadState([]byte(v.eval(`localStorage.getItem('distsim.progress.1')`)))
	if err != nil || state.Lessons["split-brain"] != (lesson.Result{Questions: 3, Right: 2, Done: true, Answers: "bc,a,b"}) {
		v.Errorf("simctl reads the progress as %+v, %v", state, err)
	}
	if foreign := v.eval(`performance.getEntriesByType('resource').map(r => r.name).filter(n => !n.startsWith(%q))`, v.site); foreign != "" {
		v.Errorf("the site has asked for %s", foreign)
	}
}

// A lesson lists the steps that it names, and a click shows one.
func namedSteps(v visitor) {
	v.open("#/lesson?name=fencing")
	v.clicks(".choice button", "no")
	v.clicks("figure .steps button", "lease expires")
	v.sees("figure [data-node=c1]", "paused")
	v.sees("figure .steps .bad", "violation")
}

// A lesson's player opens before the first step, ends after the first rounds, and has the control beside the livelock.
func exhibits(v visitor) {
	v.open("#/lesson?name=livelock")
	v.clicks(".choice button", "none")
	v.sees("figure .steps li", "election in term 1")
	cursor := v.sees(labelled("cursor in seconds"), "")
	opens := v.eval("%s.valueAsNumber", cursor)
	v.types("cursor in seconds", "40")
	if ends := v.eval("%s.valueAsNumber", cursor); opens != "0.1" || ends != "0.5" {
		v.Errorf("the player runs from %s to %s seconds, want 0.1 to 0.5", opens, ends)
	}
	v.clicks(".choice button", "random length")
	v.sees(".end", "2 of 2")
	v.clicks("figure .steps button", "Term 3: again")
	v.sees(".pictures > :first-child .caption", "Term 3: again")
	v.sees(".pictures > :nth-child(2) [data-node=n1]", "leader")
	v.sees(".lesson a[href*='challenge=livelock']", "")
}

func changes(v visitor) {
	v.open("#/run?scenario=split-brain")
	v.sees(".player", "the fault (!) is enough")
	v.types("ops", "20")
	v.changed("turn ops=20", "Still FAIL")
	v.types("fault 1 for", "200 ms")
	v.changed("fault 1 for 200ms", "Still FAIL")
	v.types("cursor in seconds", "0.650")
	student{visitor: v}.acts("n1", "to n3: Heartbeat", "Deliver")
	v.changed("deliver n1>n3", "FAIL → PASS")
	student{visitor: v}.acts("n1", "to n3: Heartbeat", "Delay")
	v.changed("by 100ms", "Still FAIL")
	v.clicks("button", "Find the cause")
	v.sees(".causes", "takes over as primary")
	v.eval("history.back()")
	v.sees(".turn", "FAIL → PASS")

	hash := func() string { return v.eval("%s.dataset.hash", v.sees(".pane", "What if")) }
	before := hash()
	v.clicks("button", "Reseed")
	v.changed("reseed at 650ms salt 1", "")
	anew := hash()
	v.types("nodes", "many")
	v.sees(".complaint", "want a whole number")
	v.open(v.eval("location.hash"))
	if linked := hash(); anew == before || linked != anew {
		v.Errorf("hash %s, reseeded %s, from its link %s", before, anew, linked)
	}
}

// A teacher's words stay text, and a simulator that was stopped starts again.
func texts(v visitor) {
	v.open("#/lesson?name=own")
	v.sees("legend", markup)
	v.sees(".lesson > ol > li[value='1'] > strong", "split")
	v.sees(".lesson > ol > li > ul > li > a[href='raft.html']", "Raft")
	v.sees(".lesson > ol > li[value='2']", "wait")
	v.sees("blockquote", "Note: "+markup)
	if v.eval(`document.querySelector('a[href^=javascript]')`) != "null" || v.eval(`document.body.innerText.includes('hidden')`) != "false" {
		v.Error("a script has become a link, or a comment is shown")
	}
	v.clicks(".busy button", "Stop")
	v.clicks(".choice button", markup)
	v.sees(".choice p", markup)
	if v.eval(`document.querySelector('img:not([alt="a square"])')`) != "null" {
		v.Error("a text has become an element")
	}
	image := v.sees(`.lesson img[alt="a square"]`, "")
	browsertest.Eventually(v.T, v.tab, image+".complete")
	if width := v.eval("%s.naturalWidth", image); width != "30" {
		v.Errorf("the lesson's image is %s px wide, want 30", width)
	}
}

// Each scenario is drawn, and has the same trace in the browser as here.
func hashes(v visitor) {
	v.open("")
	v.sees("nav a", "Scenarios")
	for _, s := range scenarios.All() {
		v.run(s.Name, func(v visitor) {
			v.visit("#/scenarios")
			v.clicks(fmt.Sprintf(`.scenarios a[href$="=%s"]`, s.Name), "")
			run, err := s.Run(faults.Plan{Version: faults.Version, Seed: 1}, scenarios.Options{})
			if err != nil {
				v.Fatal(err)
			}
			if got, want := v.eval("%s.dataset.hash", v.sees(".pane", "")), fmt.Sprintf("%016x", run.Result.Hash); got != want {
				v.Errorf("hash %s, want %s", got, want)
			}
			v.drawn()
		})
	}
}

// measureOneSeed shrinks the tables of lessons, on which no answer depends. The sweeps of package lesson compute them in full.
const measureOneSeed = `(post => Worker.prototype.postMessage = function (request) {
	post.call(this, request.replace(/(\x60measure [^\x60]* over )\d+/g, (_, start) => start + 1));
})(Worker.prototype.postMessage)`

// A student who tries the answers from the top gets through every lesson.
func lessons(v visitor) {
	all, err := lesson.All()
	before, after, errTests := lesson.Tests()
	if err != nil || errTests != nil {
		v.Fatal(err, errTests)
	}
	v.sees("nav a", "Lessons")
	v.eval(`setInterval(() => document.querySelector('.question:last-child .choice:not([data-right]) button')?.click(), 50)`)
	for _, l := range append(all, before, after) {
		v.run(l.Name, func(v visitor) {
			v.visit("#/lesson?name=" + l.Name)
			v.sees("h1", l.Title)
			v.sees(".end", "answers were right")
			want := v.eval(`document.querySelectorAll('.question').length`)
			if l.Mode == lesson.Pretest {
				want = "0"
			}
			if got := v.eval(`document.querySelectorAll('[data-right=true]').length`); got != want {
				v.Errorf("%s answers are shown as right, want %s", got, want)
			}
			v.drawn()
		})
	}
}

// served is a visitor of simctl serve.
func served(v visitor, simctl, own string) visitor {
	v.site = startServer(v.T, simctl, "--lesson", own)
	return v
}

// startServer runs simctl serve until the test ends, and returns its address.
func startServer(t testing.TB, simctl string, flags ...string) string {
	cmd := exec.CommandContext(t.Context(), simctl, append([]string{"serve", "--port", "0"}, flags...)...)
	out, err := cmd.StdoutPipe()
	if err != nil || cmd.Start() != nil {
		t.Fatalf("simctl serve does not start: %v", err)
	}
	t.Cleanup(func() { _ = cmd.Wait() }) // the context has ended it
	line, err := bufio.NewReader(out).ReadString(' ')
	if !strings.HasPrefix(line, "http://127.0.0.1:") {
		t.Fatalf("it listens on %q, %v", line, err)
	}
	return strings.TrimSpace(line)
}

// The same pages work with the engine in the server.
func serve(v visitor) {
	v.open("#/run?scenario=split-brain")
	v.sees(".pane h2", "c1 reads an old value of k1")
	changes(v)
	links(student{visitor: v})
	texts(v)
}
