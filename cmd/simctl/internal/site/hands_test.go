package site_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"distsim/internal/dev/browsertest"
	"distsim/internal/dev/motiontest"
)

// student works the page with real input events, of the mouse or of the keyboard alone.
type student struct {
	visitor
	keyboard bool
}

// solutions follow the hints.
var solutions = []struct {
	challenge, verdict string
	solve              func(student)
}{
	{"figure-8", "violated", func(s student) {
		s.acts("n1", "Send a request", "put")
		s.advancesUntil(".pictures", "x=red")
		s.presses(labelled("next change"), "") // the entry is on disk
		s.drops("n1", "n2")
		s.drops("n1", "n3")
		s.acts("n1", "Crash")
		s.advancesUntil("[data-node=n3]", "★")
		s.presses(labelled("next change"), "")
		s.drops("n3", "n1")
		s.drops("n3", "n2")
		s.acts("n3", "Crash")
		s.acts("n1", "Restart")
		s.acts("n1", "Fire its election timer")
		s.advancesUntil(".pictures", "✓x=red")
		s.drops("n1", "n2")
		s.acts("n1", "Crash")
		s.acts("n3", "Restart")
	}},
	{"split-brain", "violated", func(s student) {
		s.acts("n1", "Cut off")
		s.shows(".status", "Not yet.This run reaches: two primaries. Missing")
		s.acts("c1", "Move to the side of n1")
		s.advancesUntil("[data-node=n2]", "★")
		s.acts("n2", "Send a request", "red")
		s.shows(".changes", "request c2 to n2")
		s.advancesUntil(".pictures", "→ ok")
		s.acts("n3", "Heal")
	}},
	{"livelock", "holds", func(s student) {
		s.acts("n1", "Crash")
		s.advancesUntil("[data-node=n2]", "term 3")
		s.acts("n1", "Restart")
		s.shows(".status", "Now cure it")
		s.presses(".status button", "Go to")
		s.acts("n2", "Skew", "0.5×")
		s.acts("n3", "Skew", "0.5×")
	}},
	{"blocked-commit", "violated", func(s student) {
		s.acts("n1", "Send a request", "transfer")
		s.advancesUntil(".pictures", "yes →")
		s.acts("n1", "Crash")
	}},
	{"two-holders", "violated", func(s student) {
		s.acts("c1", "Skew", "0.5×")
		s.acts("c1", "Send a request", "acquire")
		s.advancesUntil("[data-node=c1]", "holds l1")
		s.acts("c1", "Cut off")
		s.acts("c2", "Send a request", "acquire")
	}},
}

// controls lists what a visitor can operate on the whole page, besides the nodes.
const controls = `[...document.querySelectorAll('a[href], button, input, select, summary, [tabindex="0"]')]
	.filter(e => e.checkVisibility() && !e.matches('[data-node]')).map(e => e.ariaLabel ?? e.textContent)`

func handsOn(v visitor, simctl string) {
	browsertest.Do(v.T, v.tab, chromedp.EmulateViewport(1280, 720))
	defer browsertest.Do(v.T, v.tab, chromedp.EmulateViewport(1440, 1100))
	v.open("#/scenarios")
	for i, solution := range append(solutions, solutions[0]) {
		keyboard := i == len(solutions)
		v.run(fmt.Sprintf("%s,keyboard=%t", solution.challenge, keyboard), func(v visitor) {
			s := student{v, keyboard}
			s.visit("#/")
			s.clicks(".challenges a", solution.challenge)
			s.sees(".status", "Not yet")
			s.drawn()
			if all := browsertest.Ask[[]string](s.T, s.tab, controls); len(all) > 16 {
				s.Errorf("the challenge opens with %d controls, want at most 16: %q", len(all), all)
			}
			s.presses(".task button", "Hint 1")
			s.sees(".task", "Hint 1 of")
			solution.solve(s)
			s.shows(".status", "Solved")
			if strings.Contains(s.text(".changes"), "outside") {
				s.Error("a hinted move has a warning")
			}
			s.replays(simctl, solution.verdict)
			s.presses("header button", "Same faults")
			s.sees(".pictures > :nth-child(2)", "With")
			s.shows(".status", "→ PASS")
			s.drawn()
			s.hasOnScreen(".panels > :nth-child(1 of :not(.crashes))")
		})
	}
	v.run("front page", func(v visitor) { frontPage(student{visitor: v}) })
	v.run("reduced motion", stillFrontPage)
	v.run("free play", func(v visitor) { freePlay(student{visitor: v}) })
	v.run("links", func(v visitor) { links(student{visitor: v}) })
}

// The front page has a cluster on the first screen of a phone, and each move acts on one node.
func frontPage(s student) {
	browsertest.Do(s.T, s.tab, chromedp.EmulateViewport(390, 844))
	defer browsertest.Do(s.T, s.tab, chromedp.EmulateViewport(1280, 720))
	s.visit("#/")
	s.sees(".tile.leads", "")
	s.shows(".player .toggle", "pause") // it plays by itself
	s.acts("n1", "Cut off")
	s.shows(".status", "Not tested: nothing was read or written after the partition")
	s.sees(".tile.minority", "no majority")
	s.acts("n2", "Crash")
	s.shows(".changes li:last-child", "crash n2 at")
	s.presses("header a", "timeline")
	s.sees(".pane", "")
	s.sees("[data-node=n2]", "down")
	s.drawn()
}

// The front page does not play by itself for a visitor who prefers reduced motion.
func stillFrontPage(v visitor) {
	motiontest.Reduce(v.T, v.tab)
	v.visit("#/")
	v.sees(".tile.leads", "")
	v.drawn()
	if label := v.eval("%s.ariaLabel", v.sees(".player .toggle", "")); label != "play" {
		v.Errorf("the player's button is %q, want play", label)
	}
}

func freePlay(s student) {
	s.visit("#/run?scenario=split-brain&set=ops=20")
	s.sees("h1", "split-brain")
	s.chooses("n1", "Send a request", "quiet cluster")
	s.sees(".status", "PASS")
	quiet := s.hash()
	s.presses("header button", "Undo")
	s.sees(".status", "FAIL")
	s.presses("header button", "Quiet cluster")
	s.sees(".status", "PASS")
	s.acts("n1", "Crash")
	s.shows(":focus", "n1")
	crashed := s.hash()
	s.presses("header button", "Undo")
	s.sees(fmt.Sprintf("[data-hash=%q]", quiet), "")
	s.eval("history.back()")
	s.sees(fmt.Sprintf("[data-hash=%q]", crashed), "")

	s.types("cursor in seconds", "100")
	s.acts("n1", "Keep going")
	s.acts("n1", "Restart")
	s.shows(".changes .outside", "does not allow crash")
	s.shows(".changes li:last-child", "restart n1 at 4.")
	s.chooses("c1", "Send a request")
	s.sees(".menu button", "put:")
	s.types("request", fmt.Sprintf("put: {key: x, value: %q}", markup))
	s.moves(func() { s.presses(".menu form button", "Send") })
	s.types("cursor in seconds", "5")
	s.shows(".changes li:last-child", markup)
	if s.eval(`document.querySelectorAll('img, .outside').length`) != "1" {
		s.Error("a text has become an element, or a tolerated move is labelled")
	}
	s.eval("%s.scrollIntoView()", s.sees(".pane", ""))
	s.sees(".pane .tracks", "")
	s.drawn()
}

func links(s student) {
	const released = "#/run?scenario=split-brain&seed=1&set=ops%3D20&if=fault+1+for+200ms&about=one-primary"
	s.visit(released)
	s.changed("fault 1 for 200ms", "Still FAIL")
	s.types("cursor in seconds", "0.55")
	s.acts("n1", "Heal")
	s.presses("button", "Copy link")
	link, hash := s.eval("location.hash"), s.hash()
	for damaged, want := range map[string]string{
		link[:strings.LastIndex(link, "&if=")]: "This link is damaged",
		link[:len(link)-1]:                     "This link is damaged",
		link[:9]:                               "This link is damaged",
		link[:4]:                               "This link is damaged",
		strings.Replace(link, "200ms", "300ms", 1):     "This link is damaged",
		strings.Replace(link, "check=2", "check=3", 1): "has version 3",
		released + "&if=explode+n1+at+1s":              "unknown change",
		released + "&if=crash+n9+at+1s":                "there is no node n9",
		released + "&challenge=%3Cimg+src%3Dx%3E":      `there is no challenge "<img src=x>"`,
		released + "&challenge=split-brain":            "does not begin as the challenge",
	} {
		s.visit("#/")
		s.visit(damaged)
		s.sees(".complaint", want)
	}
	s.open(link)
	cursor := s.eval("%s.valueAsNumber", s.sees(labelled("cursor in seconds"), ""))
	if s.hash() != hash || cursor != "0.55" {
		s.Errorf("the link opens run %s at %s s, want %s at 0.55 s", s.hash(), cursor, hash)
	}
}

func (s student) hash() string { return s.eval("%s.dataset.hash", s.sees(".pane", "")) }

func (s student) text(selector string) string { return s.eval("%s.textContent", s.sees(selector, "")) }

// shows checks a text without waiting for it.
func (s student) shows(selector, want string) {
	s.Helper()
	if got := s.text(selector); !strings.Contains(got, want) {
		s.Fatalf("%s shows %q, want %q; the moves: %s", selector, got, want, s.text(".changes"))
	}
}

// presses clicks the middle of an element without scrolling, or tabs to it and presses Enter.
func (s student) presses(selector, text string) {
	s.Helper()
	element := s.sees(selector, text)
	if s.keyboard {
		s.tabsTo(element)
		browsertest.Do(s.T, s.tab, chromedp.KeyEvent(kb.Enter))
		return
	}
	s.clicksOn(element)
}

func (s student) clicksOn(element string) {
	s.Helper()
	at := browsertest.Ask[[]float64](s.T, s.tab, `new Promise(drawn => requestAnimationFrame(() => setTimeout(drawn))).then(() => {
		const element = `+element+`, box = element.getBoundingClientRect();
		const middle = [box.x + box.width / 2, box.y + box.height / 2];
		return (element.ownerSVGElement ?? element).contains(document.elementFromPoint(...middle)) ? middle : [];
	})`)
	if len(at) == 0 {
		s.Fatalf("%s is covered, or outside the window", element)
	}
	browsertest.Do(s.T, s.tab, chromedp.MouseClickXY(at[0], at[1]))
}

func (s student) tabsTo(element string) {
	s.Helper()
	const preceding = 2 // Node.DOCUMENT_POSITION_PRECEDING
	for range 60 {
		position := browsertest.Ask[int](s.T, s.tab, "document.activeElement.compareDocumentPosition("+element+")")
		switch {
		case position == 0:
			return
		case position&preceding != 0:
			browsertest.Do(s.T, s.tab, chromedp.KeyEvent(kb.Tab, chromedp.KeyModifiers(chromedp.ModifierShift)))
		default:
			browsertest.Do(s.T, s.tab, chromedp.KeyEvent(kb.Tab))
		}
	}
	s.Fatalf("Tab does not reach %s", element)
}

// chooses opens the menu of a node, and presses entries in turn.
func (s student) chooses(node string, entries ...string) {
	s.Helper()
	s.presses(".movable [data-node="+node+"]", "")
	for _, entry := range entries {
		s.presses(".menu:popover-open button", entry)
	}
}

// acts makes a move in the menu of a node.
func (s student) acts(node string, entries ...string) {
	s.Helper()
	s.moves(func() { s.chooses(node, entries...) })
}

// drops the latest message on a link. The mouse finds it in the picture, and the keyboard in its sender's menu.
func (s student) drops(from, to string) {
	s.Helper()
	if s.keyboard {
		s.chooses(from, "to "+to+":")
	} else {
		s.clicksOn(s.sees(".movable .message", from+" → "+to) + ".querySelector('.marker')")
	}
	s.shows(".menu:popover-open", from+" → "+to)
	s.moves(func() { s.presses(".menu button", "Drop") })
}

// moves makes a move in a challenge that is not solved yet, and waits for its run.
func (s student) moves(move func()) {
	s.Helper()
	if strings.Contains(s.text(".hands"), "✓ Solved") {
		s.Errorf("already solved by %s", s.text(".changes"))
	}
	made := browsertest.Ask[int](s.T, s.tab, `document.querySelectorAll('.changes li').length`)
	move()
	s.sees(".changes li:nth-child("+strconv.Itoa(made+1)+")", "")
}

func (s student) advancesUntil(selector, text string) {
	s.Helper()
	for range 25 {
		s.presses(labelled("next change"), "")
		if strings.Contains(s.text(selector), text) {
			return
		}
	}
	s.shows(selector, text)
}

// replays saves the plan, and gives it to the real command.
func (s student) replays(simctl, verdict string) {
	s.Helper()
	s.eval(`URL.createObjectURL = blob => { window.saved = blob; return 'data:,' }, HTMLAnchorElement.prototype.click = () => {}`)
	s.presses("header button", "Save the plan")
	s.eval(`delete HTMLAnchorElement.prototype.click`)
	file := filepath.Join(s.TempDir(), "plan.yaml")
	if err := os.WriteFile(file, []byte(browsertest.Ask[string](s.T, s.tab, "saved.text()")), 0o644); err != nil {
		s.Fatal(err)
	}
	out, exit := exec.Command(simctl, "replay", file, "--json").Output()
	var replay struct {
		Hash    string `json:"trace_hash"`
		Verdict string
	}
	if err := json.Unmarshal(out, &replay); err != nil {
		s.Fatalf("simctl replay: %v, %v\n%s", exit, err, out)
	}
	shown := s.eval("%s.dataset.verdict", s.sees(".pane", ""))
	if replay.Hash != s.hash() || replay.Verdict != verdict || shown != verdict {
		s.Errorf("simctl replays %+v; the page has %s and %s; want %s", replay, s.hash(), shown, verdict)
	}
}
