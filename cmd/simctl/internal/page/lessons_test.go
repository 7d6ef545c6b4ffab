package page_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"distsim/cmd/simctl/internal/lesson"
	"distsim/cmd/simctl/internal/whatif"
	"distsim/internal/describe/story"
	"distsim/internal/dev/testlevel"
	"distsim/internal/report/page"
	"distsim/scenarios"
)

// lessonRun returns the nth run that a lesson shows, counted from 1, with the lesson's steps.
func lessonRun(t *testing.T, name string, n int) page.Run {
	t.Helper()
	all := lessons(t)
	return runsOf(t, all[slices.IndexFunc(all, func(l *lesson.Lesson) bool { return l.Name == name })])[n-1]
}

func lessons(t *testing.T) []*lesson.Lesson {
	t.Helper()
	testlevel.Costly(t)
	all, err := lesson.All()
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// runsOf returns all runs that a lesson shows in a player.
func runsOf(t *testing.T, l *lesson.Lesson) (runs []page.Run) {
	t.Helper()
	session, err := l.Open(scenarios.All())
	if err != nil {
		t.Fatal(err)
	}
	for _, item := range l.Items() {
		show, ok := item.(lesson.Show)
		if !ok || !strings.HasPrefix(show.What, "story") && !strings.HasPrefix(show.What, "run ") {
			continue
		}
		x, err := session.Show(show)
		if err != nil {
			t.Fatal(err)
		}
		for ; x != nil; x = x.Beside {
			runs = append(runs, replay(t, x))
		}
	}
	return runs
}

func replay(t *testing.T, x *lesson.Exhibit) page.Run {
	t.Helper()
	b, err := whatif.StartDisplayed(scenarios.All(), x.Run.Origin)
	for _, change := range x.Run.Changes {
		if err == nil {
			b, err = b.With(change)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	run, err := b.Run()
	if err != nil {
		t.Fatal(err)
	}
	return page.Run{Result: run.Result, Stories: []*story.Story{x.Story}}
}

// step goes to the step whose caption has a text.
func (p player) step(text string) {
	p.Helper()
	ask[chromedp.Void](p, `probe.all(".steps button").find(e => e.textContent.includes(%q)).click()`, text)
}

func TestOnlyTheBrokenPrimaryStillAnswers(t *testing.T) {
	broken := openPlayer(t, 1280, lessonRun(t, "split-brain", 2))
	broken.step("takes over")
	broken.shows(0, ".tile", "still answers")
	broken.step("acknowledges the write of blue")
	broken.shows(1, ".tile", "no majoritystill answers")

	fixed := openPlayer(t, 1280, lessonRun(t, "split-brain", 4))
	fixed.step("acknowledges the write of blue")
	fixed.shows(1, "[data-node=n1]", "no majority")
	fixed.shows(0, ".tile", "still answers")
}

func TestLabelsStandBesideTheirOwnMessages(t *testing.T) {
	r := lessonRun(t, "split-brain", 3)
	for _, width := range []int{1280, 800} {
		p := openPlayer(t, width, r)
		p.step("almost 0.2 seconds")
		p.shows(1, "[data-node=n3]", "waits for n1 50ms")
		p.step("just in time")
		p.shows(1, "[data-node=n3]", "waits for n1 245ms")
		p.seek(656 * ms)
		if got, want := ask[string](p, "probe.nearestMessage(/dropped$/)"), "n2 → n3 Heartbeat (lost)"; got != want {
			t.Errorf("%d pixels wide: the label of the loss is nearest to %q, want %q", width, got, want)
		}
	}
}

func TestLivelockDrawsAllItsRefusals(t *testing.T) {
	p := openPlayer(t, 1280, lessonRun(t, "livelock", 1))
	p.step("19 more")
	p.shows(20, ".message", "no vote for you")
	p.shows(1, ".tag", "Vote refused")
	p.step("The state is the same")
	p.shows(1, ".tag", "Refused: no leader")
}

func TestAResumedClientStillBelievesInItsLock(t *testing.T) {
	p := openPlayer(t, 1280, lessonRun(t, "fencing", 1))
	p.step("c1 resumes")
	p.shows(1, "[data-node=c1]", "holds l1, token 9lease expired")
	p.shows(1, "[data-node=n1]", "lock servicel1: c2, token 14")
	p.shows(1, "[data-node=n4]", "file server")
	p.shows(1, ".message", "c1 → n4 Write")
	p.shows(1, ".message", "")
}

func TestLockNamesItsWaitAndShowsItsLease(t *testing.T) {
	p := openPlayer(t, 1280, page.Run{Result: recorded(t, "lock-skew")})
	p.seek(1000 * ms)
	p.shows(3, ".operations p", "acquire(l1, wait 30s)")
	p.shows(1, ".leases .countdown", "c2 believes: c2 holds l1, token 1 1.0s")
}
