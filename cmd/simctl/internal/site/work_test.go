package site_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"distsim/internal/dev/browsertest"
	"distsim/internal/dev/buildtest"
	"distsim/internal/dev/sweep"
)

const (
	// lostWrite violates two properties.
	lostWrite = "#/run?scenario=split-brain&set=clients=2&given=quiet&given=split+n1,n2,c1+at+500ms&given=request+c1+put:+{key:+x,+value:+red}+at+900ms" +
		"&given=request+c2+put:+{key:+x,+value:+blue}+at+1s&given=heal+at+2s&about=acknowledged-writes-kept"
	shortRun = "#/run?scenario=split-brain&set=ops=20"
	twoRuns  = shortRun + "&if=fault+1+for+400ms"
	quietRun = "#/run?scenario=split-brain&set=ops=2&given=quiet"
)

// shortLesson has two questions, and three runs with one title. A ' stands for a backtick.
const shortLesson = `# Short
> scenario: split-brain, set: ops=2

How many primaries are there at first?

- [ ] none
- [ ] one

'leaders at 400ms'

And in the partition?

- [ ] two
- [ ] three

'leaders at 800ms'

'story'

'story with fault 1 for 400ms'

'story with fault 1 for 600ms'
`

// shownState is all that a link, a reload, Back or Undo must restore.
const shownState = `[...document.querySelectorAll('.pane, .picture, .picture .caption, .status, .changes code, .steps .other, .steps [aria-current=true], [role=tab][aria-selected=true]')]
	.map(e => e.dataset.hash ?? e.dataset.record ?? e.textContent).join(' | ') + ' | ' + document.querySelector('[aria-label="cursor in seconds"]').value`

func TestSweepThePageLosesNoWork(t *testing.T) {
	sweep.Only(t)
	tab := browsertest.Tab(t, 1280, 720)
	simctl, err := buildtest.Simctl(".", t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "short.md")
	if err := os.WriteFile(file, []byte(strings.ReplaceAll(shortLesson, "'", "`")), 0o644); err != nil {
		t.Fatal(err)
	}
	v := visitor{t, tab, startServer(t, simctl, "--lesson", file)}
	for _, test := range []struct {
		name string
		run  func(student)
	}{
		{"link", linkHasThePlace},
		{"released link", releasedLinkOpens},
		{"undo", undoRestoresTheState},
		{"front page", frontPageKeepsMoves},
		{"lesson", lessonKeepsFirstAnswers},
		{"released progress", releasedProgressOpens},
		{"other progress", otherProgressReplacesNoAnswer},
		{"present", slidesShareTheCursor},
		{"phone", phoneKeepsControlsInView},
		{"keys", arrowsNeedNoClick},
		{"file names", runsHaveTheirOwnFileNames},
	} {
		v.run(test.name, func(v visitor) { test.run(student{visitor: v}) })
	}
}

func linkHasThePlace(s student) {
	s.open(lostWrite)
	s.clicks("[role=tab]", "one-primary")
	s.clicks(".steps button", "takes over")
	s.eval("%s.focus()", s.sees(".player .toggle", ""))
	s.keys(kb.ArrowLeft)
	s.opensAlikeElsewhere()

	s.open(twoRuns)
	s.clicks(".picture:nth-child(2) .steps li:nth-child(2) button", "")
	want := s.state()
	s.clicks("nav a", "Scenarios")
	s.sees("h1", "Scenarios")
	s.eval("history.back()")
	s.has(want, "Back")
}

func (s student) opensAlikeElsewhere() {
	s.Helper()
	want := s.state()
	s.clicks("button", "Copy link")
	s.open(s.eval("location.hash"))
	s.has(want, "the link")
}

func releasedLinkOpens(s student) {
	links, err := os.ReadFile("../../../../testdata/compat/files/0.7.0/links.txt")
	if err != nil {
		s.Fatal(err)
	}
	s.open(strings.Fields(string(links))[1])
	s.shows(".changes li:nth-child(3)", "heal at 3s")
	s.shows("h1", "Lose an acknowledged write")
	if cursor := s.eval("%s.valueAsNumber", s.sees(labelled("cursor in seconds"), "")); cursor != "3" {
		s.Errorf("the link opens at %s s, want 3", cursor)
	}
}

func undoRestoresTheState(s student) {
	s.open(quietRun + "&if=pause+n2+at+1s&if=pause+n3+at+1.1s&if=pause+n4+at+1.2s&if=pause+n5+at+1.3s")
	s.undoes("a removed move", func() { s.clicks(labelled("remove pause n4 at 1.2s"), "") })
	s.undoes("a typed seed", func() { s.types("seed", "2") })
	s.open(twoRuns)
	s.clicks(".picture:nth-child(2) .steps li:nth-child(2) button", "")
	s.undoes("a comparison and a reload", func() {
		s.redraws(func() { s.clicks("button", "Compare with") })
		s.reloads()
	})
}

func (s student) undoes(what string, change func()) {
	s.Helper()
	want := s.state()
	s.redraws(change)
	s.redraws(func() { s.clicks("[data-key=Undo][aria-disabled=false]", "") })
	s.has(want, "Undo of "+what)
}

func frontPageKeepsMoves(s student) {
	s.open("")
	if !s.isOnScreen(`.card[href$="name=split-brain"]:not([href*=challenge])`) {
		s.Error("the lessons begin below the first screen")
	}
	s.acts("n1", "Crash")
	s.reloads()
	s.shows(".changes", "crash n1")
	s.clicks("nav a", "Lessons")
	s.sees("h1", "Lessons")
	s.eval("history.back()")
	s.shows(".changes", "crash n1")
}

func lessonKeepsFirstAnswers(s student) {
	s.open("#/lesson?name=short")
	s.clicks(".choice button", "none")
	wrong := s.text("[data-right=false]")
	s.reloads()
	s.sees(".choice[data-right]", "")
	if got := s.all(".choice[data-right]"); !slices.Equal(got, []string{wrong}) {
		s.Fatalf("after a reload the judged answers are %q, want only %q", got, wrong)
	}
	s.clicks(".choice button", "one")
	s.clicks(".choice button", "two")
	s.shows(".end", "1 of 2")
	const answers = ".choice.chosen, .choice[data-right]"
	want := s.all(answers)
	s.reloads()
	s.shows(".end", "1 of 2")
	if got := s.all(answers); !slices.Equal(got, want) {
		s.Errorf("after a reload the answers are %q, want %q", got, want)
	}
	s.clicks("button", "Take it again")
	s.clicks(".choice button", "one")
	s.clicks(".choice button", "two")
	s.shows(".end", "1 of 2")
}

func releasedProgressOpens(s student) {
	s.open("#/scenarios")
	s.eval(`localStorage.setItem('distsim.progress.1', %q)`,
		`{"version":1,"lessons":{"short":{"questions":2,"right":1,"done":true},"fencing":{"questions":1,"right":0,"done":false}}}`)
	defer s.eval("localStorage.clear()")
	s.open("#/lesson?name=short")
	s.shows(".end", "1 of 2")
	if page := s.text(".lesson"); strings.Contains(page, "Right.") || strings.Count(page, "This is the answer.") != 2 {
		s.Error("the page must give both answers, and must not say that the student chose them")
	}
	s.clicks("nav a", "Lessons")
	s.shows(".card[href$='name=short']", "1 of 2 right")
	s.shows(".card[href$='name=fencing']", "started")
}

func otherProgressReplacesNoAnswer(s student) {
	const stored = `JSON.parse(localStorage.getItem('distsim.progress.1')).lessons.short`
	store := func(result string) {
		s.eval(`localStorage.setItem('distsim.progress.1', %q)`, `{"version":2,"lessons":{"short":`+result+`}}`)
	}
	s.open("#/scenarios")
	s.eval("localStorage.clear()")
	defer s.eval("localStorage.clear()")
	s.open("#/lesson?name=short")
	s.sees(".choice button", "one")
	store(`{"questions":1,"right":0,"done":false,"answers":"a"}`) // as another tab does
	s.clicks(".choice button", "one")
	s.sees(".choice button", "two")
	if got := s.eval("%s.answers", stored); got != "a" {
		s.Errorf("the stored answers are %q, want the other tab's", got)
	}

	store(`{"questions":2,"right":1,"done":true}`)
	s.open("#/lessons")
	s.shows(".card[href$='name=short']", "1 of 2 right")
	s.eval(`(chooser => {
		const chosen = new DataTransfer();
		chosen.items.add(new File([%q], 'progress.json'));
		chooser.files = chosen.files;
		chooser.dispatchEvent(new Event('change'));
	})(document.querySelector('input[type=file][accept=".json"]'))`,
		`{"version":2,"lessons":{"short":{"questions":1,"right":1,"done":true},"fencing":{"questions":1,"right":0,"done":false}}}`)
	s.sees(".card[href$='name=fencing']", "started")
	s.shows(".card[href$='name=short']", "1 of 2 right")
}

func slidesShareTheCursor(s student) {
	const right = ".picture:nth-child(2) "
	s.open(twoRuns)
	s.clicks(".picture:first-child .steps li:last-child button", "")
	s.clicks(right+".steps li:first-child button", "")
	s.clicks(labelled("present"), "")
	s.shows(".presenting", "What if")
	s.shows(".presenting", "step 1 of")
	s.keys(kb.ArrowRight, kb.Escape)
	browsertest.Eventually(s.T, s.tab, `!document.querySelector('.presenting')`)
	if s.eval("%s.ariaCurrent", s.sees(right+".steps li:nth-child(2) button", "")) != "true" {
		s.Error("the page has not followed the slides to step 2")
	}

	s.visit(lostWrite)
	s.sees(".status", "discards")
	s.clicks(".steps li:nth-child(2) button", "")
	s.clicks(labelled("next change"), "")
	want := s.state()
	s.clicks(labelled("present"), "")
	s.shows(".presenting", fmt.Sprintf("%.5s s", s.text(".caption")))
	s.has(want, "presenting")
	s.eval("history.back()")
	s.sees(right, "What if")
	s.painted()
	if len(s.all(".presenting[open]")) > 0 {
		s.Error("Back leaves the presentation open")
	}
}

func phoneKeepsControlsInView(s student) {
	browsertest.Do(s.T, s.tab, chromedp.EmulateViewport(390, 844))
	defer browsertest.Do(s.T, s.tab, chromedp.EmulateViewport(1280, 720))
	s.open(twoRuns)
	s.presses(".save summary", "")
	if !s.isOnScreen(".save div") {
		s.Error("the menu is outside the window")
	}
	s.keys(kb.Escape)
	if len(s.all(".save[open]")) > 0 {
		s.Error("the menu stays open after Escape")
	}
	for _, picture := range []string{".picture:nth-child(1) ", ".picture:nth-child(2) "} {
		step := picture + ".steps li:nth-child(2) button"
		s.eval("%s.scrollIntoView({block: 'end'})", s.sees(step, ""))
		s.presses(step, "")
		for _, part := range []string{step, picture + ".caption", picture + "[data-node=n1]"} {
			if !s.isOnScreen(part) {
				s.Errorf("after a tap on a step, %s is outside the window", part)
			}
		}
	}
}

func arrowsNeedNoClick(s student) {
	s.open(lostWrite)
	s.shows(".steps [aria-current=true] .num", "1")
	s.keys(kb.ArrowRight)
	s.shows(".steps [aria-current=true] .num", "2")
}

// listsAllSteps needs a run so short that it has all its steps beside its outline.
func listsAllSteps(s student) {
	buttonIsLegibleInTheDark(s)
	s.clicks(".steps .other", "all steps")
	s.clicks(".steps li:nth-child(3) button", "")
	s.opensAlikeElsewhere()
	s.clicks(".steps .other", "outline")
}

func buttonIsLegibleInTheDark(s student) {
	button := s.sees(".steps .other", "all steps")
	s.prefers("dark")
	defer s.prefers("")
	contrast := browsertest.Ask[float64](s.T, s.tab, `(({color, backgroundColor}) => {
		const linear = x => x <= 0.04045 ? x / 12.92 : ((x + 0.055) / 1.055) ** 2.4;
		const luminance = rgb => [0.2126, 0.7152, 0.0722].reduce((sum, weight, i) => sum + weight * linear(rgb.match(/\d+/g)[i] / 255), 0);
		return (luminance(color) + 0.05) / (luminance(backgroundColor) + 0.05);
	})(getComputedStyle(`+button+`))`)
	if contrast < 4.5 {
		s.Errorf("the contrast is %.1f to 1, want at least 4.5", contrast)
	}
}

func (s student) prefers(scheme string) {
	browsertest.Do(s.T, s.tab, func(ctx context.Context, target *chromedp.Target) (none chromedp.Void, err error) {
		features := []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: scheme}}
		_, err = cdp.Call(ctx, target, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: features})
		return none, err
	})
}

func runsHaveTheirOwnFileNames(s student) {
	s.open("#/scenarios")
	s.eval(`localStorage.setItem('distsim.progress.1', '{"version":1,"lessons":{"short":{"questions":2,"right":0,"done":true}}}')`)
	defer s.eval("localStorage.clear()")
	s.visit("#/lesson?name=short")
	s.sees(".end", "")
	names := browsertest.Ask[[]string](s.T, s.tab, `(() => {
		const names = [];
		HTMLAnchorElement.prototype.click = function () { names.push(this.download) };
		for (const player of document.querySelectorAll('.player')) {
			player.querySelector('.steps li button').click();
			player.querySelector('.save button').click();
		}
		return names.sort();
	})()`)
	if len(names) < 3 || len(slices.Compact(slices.Clone(names))) != len(names) {
		s.Errorf("the runs of a lesson save their first steps as %q", names)
	}
}

func (s student) keys(keys ...string) {
	s.Helper()
	for _, key := range keys {
		browsertest.Do(s.T, s.tab, chromedp.KeyEvent(key))
	}
}

func (s student) reloads() { browsertest.Do(s.T, s.tab, chromedp.Reload()) }

// redraws waits until an action has replaced the player.
func (s student) redraws(action func()) {
	s.Helper()
	s.eval("%s.dataset.old = 'yes'", s.sees(".player", ""))
	action()
	s.sees(".player:not([data-old])", "")
}

func (s student) painted() {
	browsertest.Ask[bool](s.T, s.tab, `new Promise(done => requestAnimationFrame(() => setTimeout(done, 0, true)))`)
}

func (s student) state() string {
	s.Helper()
	s.sees(".picture[data-record]", "")
	s.painted()
	return s.eval("%s", shownState)
}

func (s student) has(want, after string) {
	s.Helper()
	if got := s.state(); got != want {
		s.Errorf("%s gives\n%s\nwant\n%s", after, got, want)
	}
}

func (s student) all(selector string) []string {
	return browsertest.Ask[[]string](s.T, s.tab, fmt.Sprintf(`[...document.querySelectorAll(%q)].map(e => e.textContent)`, selector))
}

func (s student) isOnScreen(selector string) bool {
	s.Helper()
	element := s.sees(selector, "")
	s.painted()
	return s.eval(`(b => b.left > -1 && b.top > -1 && b.right < innerWidth + 1 && b.bottom < innerHeight + 1)(%s.getBoundingClientRect())`, element) == "true"
}
