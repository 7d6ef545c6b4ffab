//go:build unix

package fleet_test

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/text/english"
)

const allSeeds = "hunt dice --seeds 1-6000 --keep-going --json"

func TestTheLowestFailingSeed(t *testing.T) {
	const hunt = "hunt dice --seeds 1-100000 --json"
	h := newHarness(t)
	p := h.start("simfleet %s -j 4", hunt)
	p.equals(hunt)
	h.start("simfleet results %s --json --out again", strings.ToUpper(p.id())).equals(hunt)
	h.start("simfleet forget %s", p.id()).exits(0, "is forgotten")
	h.start("simfleet status").exits(0, "no hunts")
}

func TestKnownCauses(t *testing.T) {
	const hunt = "simfleet hunt dice --seeds 1-1500 --known known.txt -j 1"
	h := newHarness(t)
	h.write("known.txt", "version: 1\ncause: lucky: threw …\nreason: later\n")
	h.start(hunt).exits(2, "^$").says("--known needs --keep-going")
	p := h.start(hunt + " --keep-going")
	p.exits(0, `PASS, only known failures[^$]* in \d+ of 1,500 seeds`)
	h.start("simfleet results %s --known known.txt", p.id()).exits(0, "reason: later")
	h.start("simfleet results %s", p.id()).exits(1, "cause: lucky: threw …")
}

// Workers run a black-box hunt without the scenario's script, which has no isolate.
func TestBlackBox(t *testing.T) {
	newHarness(t).start("simfleet hunt split-brain --seeds 1-20 --black-box --json -j 1").exits(0, `"kind": "isolate"`)
}

func TestBadUsage(t *testing.T) {
	h := newHarness(t)
	h.write("file", "")
	for line, want := range map[string]string{
		"hunt dise":                          `did you mean "dice"`,
		"hunt dice --seeds 1,3":              "a count or one range",
		"hunt dice --resume":                 "simfleet resume ID",
		"hunt dice --lease 1s":               "at least 3s",
		"hunt dice --nats=":                  "want a URL",
		"hunt dice --nats nats://a:secret@[": `want a URL such as nats://host:4222\n$`,
		"hunt dice --creds file":             "name one with --nats",
		"hunt dice --tls-ca file":            "--tls-ca needs a server",
		"hunt dice --store file":             "--store file: .*not a directory",
		"worker":                             "needs a server",
		"status":                             "no hunt has run",
		"stop":                               "needs one hunt's ID",
	} {
		h.start("simfleet %s", line).exits(2, "^$").says("^simfleet: .*" + want)
	}
}

// One hunt is killed, interrupted and stopped from outside, and ends as if nothing had happened.
func TestSweepResume(t *testing.T) {
	sweep.Only(t)
	h := newHarness(t)
	g := h.gate("3000")
	id := h.start("simfleet %s", allSeeds).id()
	p, _ := g.next()
	h.start("simfleet status").exits(0, id+" +dice +running")
	h.start("simfleet hunt dice").exits(2, "").says("another simfleet is using it")
	h.start("simfleet forget %s", id).exits(2, "").says("stop it first")
	p.kill()
	h.start("simfleet status %s", id).exits(0, "abandoned")
	h.start("simfleet results %s", id).exits(130, `seeds +1-\d+`)

	h.start("simfleet resume %s", id)
	p, _ = g.next()
	h.ok(p.Process.Signal(os.Interrupt))
	p.exits(130, "INTERRUPTED").says("resume with: .* resume " + id)

	h.start("simfleet resume %s", id)
	p, _ = g.next()
	h.start("simfleet stop %s", id).exits(0, "is stopped")
	p.exits(130, "INTERRUPTED")

	g.Close()
	h.start("simfleet resume %s --json", id).equals(allSeeds)
}

func TestSweepTimeLimit(t *testing.T) {
	sweep.Only(t)
	h := newHarness(t)
	p := h.start("simfleet hunt figure-8-own-term --for 3s -j 4").exits(0, "PASS, no violations in seeds? 1")
	for _, command := range []string{"results", "resume"} {
		h.start("simfleet %s %s", command, p.id()).exits(0, regexp.QuoteMeta(p.stdout.String()))
	}
}

func TestSweepTheFirstSeedRunsAlthoughTimeIsUp(t *testing.T) {
	sweep.Only(t)
	newHarness(t).start("simfleet hunt figure-8-own-term --for 1ms -j 1").exits(0, "PASS, no violations in seed 1\\b")
}

func TestSweepMillionSeeds(t *testing.T) {
	sweep.Only(t)
	seeds := testlevel.Pick(t, 0, 100_000, 1_000_000)
	want := fmt.Sprintf(`(?s) of %s seeds\n.*seeds +1-%d\n`, english.Thousands(seeds), seeds)
	newHarness(t).start("simfleet hunt dice --seeds 1-%d --keep-going --no-explain", seeds).exits(1, want)
}
