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

Every kind of fault with its fields: what it does to messages in flight, timers and disks, how overlapping faults combine, and
what healing does. [plans.md](plans.md#faults) explains when a fault is injected (~at:~, ~after:~, ~moment:~) and how long it
lasts (~for:~). [testing.md](testing.md#choose-the-faults) shows how to choose the faults of a test.

This page is generated: ~go test ./faults -update~ writes it from the comments on the fault types.

## Kinds

| kinds | effect |
|---|---|
| [~partition~](#partition), [~partition_one_way~](#partition_one_way), [~isolate~](#isolate) | cut the links between groups, in one direction, or around a node |
| [~bridge~](#bridge), [~majorities_ring~](#majorities_ring) | partial partitions: one node reaches both sides; each node reaches a different majority |
| [~flap~](#flap), [~filter~](#filter) | cut and restore links repeatedly; drop one type of message |
| [~loss~](#loss), [~delay~](#delay), [~duplicate~](#duplicate), [~reorder~](#reorder), [~corrupt~](#corrupt) | affect individual messages, on all links or some |
| [~bandwidth~](#bandwidth) | limits the rate of links, so that messages queue |
| [~hold~](#hold), [~clog~](#clog), [~swizzle_clog~](#swizzle_clog) | hold messages back and deliver them later |
| [~straggler~](#straggler) | holds single messages back, while later ones overtake them |
| [~hold_connection~](#hold_connection), [~reset_connection~](#reset_connection), [~drop_connection~](#drop_connection) | delay, reset or silently drop one TCP connection of a [guest](guests.md), while the others work |
| [~freeze~](#freeze) | stop the process of a guest, while its sockets still answer |
| [~crash~](#crash), [~pause~](#pause), [~slow~](#slow) | restart a process from its disk; suspend it; make its steps take time |
| [~stall~](#stall) | delays goroutines of a [guest](guests.md) at some source lines |
| [~terminate~](#terminate) | send SIGTERM, kill after a grace period, and restart |
| [~kill_child~](#kill_child) | kill one process of a native node |
| [~wipe~](#wipe), [~upgrade~](#upgrade) | restart a node with an empty disk, or with another build |
| [~clock_drift~](#clock_drift), [~clock_slew~](#clock_slew), [~clock_freeze~](#clock_freeze) | both clocks of a node run fast or slow, shift gradually, or stop |
| [~clock_step~](#clock_step), [~clock_offset~](#clock_offset) | move the wall clock permanently, or temporarily |
| [~sync_fail~](#sync_fail), [~phantom_write~](#phantom_write), [~misdirect~](#misdirect), [~bit_rot~](#bit_rot) | a disk fails a sync, silently drops a write, writes to the wrong place, or corrupts stored data |
| [~read_error~](#read_error), [~disk_full~](#disk_full), [~disk_stall~](#disk_stall) | reads fail; writes fail; syncs do not complete |

## Targets

A target is a node, ~n1~, a list, ~[n1, c2]~, or a symbol, which is resolved when the fault is injected:

| symbol | target |
|---|---|
| ~any~ | a random server |
| ~leader~ | the server whose [view](sim.md#views) has the ~role~ leader, primary, master or coordinator; of several, the one with the highest term |
| ~candidate~ | a server with that role |
| ~follower~ | a server with the role follower, backup, replica, secondary or participant |
| ~dirty~ | a server with unsynced writes |
| ~majority~, ~minority~ | a random majority or minority of the servers; ~with:~ takes a symbol (not ~holder~) for a server that must be included |
| ~holder~ | a server or client that believes it holds a lock: its view names the lock in the field ~section~, or has the role holder or owner |

- A fault waits up to 100ms for a ~dirty~, ~candidate~ or ~holder~ target ([transcript](../testdata/faults/holder.txt)). A fault
  without a target is skipped.
- A recorded plan also names the node that a symbol resolved to: ~{target: leader, was: n2}~. ~was~ takes precedence, even after
  you edit the plan. Delete it to resolve the symbol again.
- Most network faults have the fields ~target~, ~way~ and ~peers~. They restrict the fault to the target's links, to one
  direction as seen from the target, and to the links with those peers.

## How a seed generates faults

A *fault model* (~faults.Model~) lists the kinds that a system must tolerate, and their limits. Each seed generates faults within it, by one of
three planners. A run is a function of its seed, and ~simctl run --out FILE~ saves its faults as a plan that replays exactly.

The model decides what share of the seeds each planner gets:

| fault model | timed | scenes | patterns |
|---|---|---|---|
| a plain ~faults.Model~ | 100% | | |
| with ~Scenes~ | 30% | 70% | |
| with ~Scenes~ and ~Patterns~, as in ~simtest.Standard~ | 14% | 55% | 31% |
| the same with a single server | 3% | 12% | 85% |
| the same with guests that talk over TCP, if ~Messages~ is set | see the [themes](#themes) | | |
| the same with other guests | 5% | 18% | 77% |
| with ~Scenes~, ~Patterns~ and ~OnlyPatterns~ | | | 100% |
| in a hunt of a scenario whose model lacks ~Patterns~ | 26% | 61% | one seed in eight |

Hunts set ~Scenes~. If the model allows no pattern, the other two planners get its seeds, and if it allows no scene, the timed one does. A seed that gets its faults from a script,
or from a scenario's [~Outages~](testing.md#randomized-configuration), uses no planner.

The **timed planner** chooses faults before the run, at random times:

- Each kind is disabled in half of the runs, so that runs have different mixes of faults (swarm testing).
- In half of the runs a *nemesis* adds faults that target roles and [moments](plans.md#faults), such as a crash during a sync.
- Clients are targets only for the kinds in ~ClientKinds~.
- If ~Model.Busy~ says for how long the clients work, three seeds of four have their faults within that time.

The **scenes planner** chooses them during the run. A *scene* is a short situation, such as "the leader is cut off", that ends after
2 to 150 steps of servers. So the situation changes while the protocol is busy, whatever its timeouts are. In each scene:

- The faults of the last scene heal, or sometimes last for up to three scenes.
- Servers may crash and restart within microseconds. Set ~MinDowntime~ if the protocol relies on a longer one.
- A minority, often with the leader, is partitioned, crashed or paused, or its messages or syncs are held. If no
  [view](sim.md#views) names a leader, the server that received most of the latest messages counts as one. If the servers never talk to
  each other, any number of them is cut off from some clients instead.
- Single messages may be held for several scenes (~straggler~), and the clocks of the two sides may drift apart.

The seed chooses how likely each of these is. A quarter of these runs also have timed faults that put no server out of reach, such as
loss. Upgrades and disk errors come only from the timed planner.

The **patterns planner** repeats one or two small *patterns* of faults throughout a run.
Each repetition follows a step of a node at once, so the faults fall where there is work. A rare kind of step, such as one with a sync or an
unusual number of log lines, is chosen more often. A timeout here is a quarter of ~Model.Most~.

| pattern | faults |
|---|---|
| restart | a server crashes during its sync, when that ends, soon after its reply, or after a disk stall; in some runs all servers do |
| client | a client is paused for longer than a timeout, or crashes, as far as ~ClientKinds~ allows |
| outage | a server is cut off, stopped or stalled for longer than a timeout |
| offset | a wall clock is set back or ahead, and then the server restarts or is cut off |
| drift | a server is cut off while its clock runs slow and the others fast, or the reverse |

Half of the repetitions of *drift* aim the clients at a failover, when the old server and its successor may both hold a lease.
This needs several clients, and a model that allows partitions and pauses of clients:

1. Some clients are cut off from the server, so that they look for another.
2. The server is cut off from the other servers, its clock runs slow, and the clients are paused.
3. Another server takes a rare step, which may be its takeover. The clients of step 1 then resume, and the others a few round trips later.

A *dense* pattern takes the place of those. It injects one mild fault many times, without waiting for the last to heal: races between two requests need a system that works, and many chances.
Each kind of message gets about as many faults as any other, so pollers and heartbeats do not take them all. A kind is a type and, for TCP, the first words of the request. ~COMMIT~ and ~EXEC~ get ten times their share.
The counts hold for a run with ~Model.Messages~ messages, which a standard test measures. A run halves or doubles them at times, and no message is hit with a chance above one half.

Handlers get dense holds (~straggler~) in about one seed of eight: 150 messages of any type or, mostly, every second copy of a broadcast. Quorums then form
without some receivers, and the late copies of competing proposers cross.

In half of the runs with patterns, pauses and outages can last for up to ~Model.Long~, and the fault phase goes on until they have healed.

A real boot reads the whole log, so many restarts make a run slow. With ~Model.Patterns~, each run therefore has a budget of 256 KB to 8 MB for its scenes and patterns.
A restart costs the size of the node's files, or 32 KB for a guest. Once the budget is spent, they crash no more nodes.
The guests of a standard test have a [measured budget](guest-reference.md#what-a-seed-costs) instead, which binds all planners.

In a world with guests, all planners also generate stalls in half of the runs. Each stall selects a sample of source lines, from one in 64 to all of them, and
its delays range from none to ~Model.Stall~. These runs have more crashes, so that some fall between two statements.

### Themes

A test of guests has few seeds. If its run without faults has 16 or more TCP segments with data (~Model.Messages~), they take twelve *themes* in turn. Seed 13 has the theme of seed 1. T is a timeout.

| seed | faults |
|---|---|
| 1 | 30 connections are held for 1 to 4 T, and some for up to 16 T |
| 2, 6, 11 | the pattern *restart*, and at times another pattern. In seed 2, the native servers that other servers have asked during an operation also crash right after it succeeds, up to twice, unless three servers run the same program |
| 3 | 15 resets, at a request or a reply; a quarter of them take all connections of two nodes |
| 4 | a server on which others depend is down for ~Model.Long~, or for 8 T or more. That outlasts the retries of clients, and periodic tasks run into it |
| 5 | 70 connections are held for 0.05 to 1 T |
| 7 | 20 pauses or freezes of a packet's receiver, before it arrives: 1 to 4 T, and some for up to ~Model.Long~. The batch of requests that a node sends when it resumes may be held for 4 to 31 T |
| 8 | 30 short holds, 5 cut links and 8 clock offsets |
| 9 | 15 long holds, 5 resets and 8 restarts at packets, a third of them by SIGTERM |
| 10 | 30 disk stalls of 0.1 to 2 T, each at a sync, and 8 long holds |
| 12 | the scenes planner, or less often the timed one |

In three runs of ten, no connection is held while one from an earlier step still is. A theme has only the faults that the model allows. If its first one is not allowed, the seed chooses as for other guests. With ~drop_connection~, themes 1 and 3 also drop
a few connections. If three servers run the same program, seed 4 is like seed 12.
With several servers, and as far as the model allows, one server's clock runs slow and the others fast throughout half of the dense runs, and one wall clock is off throughout half.

Seeds also take in turn the kinds that a test has added and no theme plays, such as ~sync_fail~ or ~clock_step~: two short faults each. If a test of guests allows six kinds or fewer, that holds for all of them. A power loss comes with those of disks that would otherwise go unseen. If the model limits how many servers are down, no fault that can stop one is added in this way.
The summary of a PASS of several seeds names each allowed kind that never took effect. A seed's theme, age, settling and first boot are independent of each other.

### Your own runner

Hunts and go tests call the planners for you. To run a world with generated faults yourself, use these:

| Go API | what it does |
|---|---|
| ~faults.Generate(model, w, phase)~ | installs the faults of the world's seed for a fault phase of that length, and returns an ~*Installed~ |
| ~Installed.RunWhile(until, goOn)~ | runs the fault phase. Use it instead of ~w.RunUntil~, under which no scenes are played |
| ~Installed.RunLongFaults(model)~ | then runs until the faults that outlast ~Model.Most~ have healed |
| ~Installed.Scenes()~ | returns when each scene began; the list is empty under the timed planner |
| ~faults.Excerpt{Seed, Scenes}~ | its ~Generate~ plays only the listed scenes of a seed, numbered from 1. Shrinking uses it |

## When a fault counts

Coverage reports and required coverage count only the faults that had an effect:

| fault | has an effect if |
|---|---|
| network faults | it drops, duplicates, corrupts or delays a message |
| disk faults | it fails, drops, misdirects or stalls a read, write or sync |
| ~pause~, ~slow~ | a message, timer or send has to wait; a step takes time |
| ~hold_connection~, ~reset_connection~, ~drop_connection~ | it takes a connection |
| ~freeze~ | the process would have run |
| ~stall~ | it delays a goroutine or a thread |
| ~kill_child~ | it kills a process |
| ~clock_step~, ~clock_offset~ | the node reads its wall clock while that is wrong |
| ~clock_drift~, ~clock_slew~, ~clock_freeze~ | a timer runs during the fault, or the node reads a clock during or after it |
| ~crash~, ~terminate~, ~wipe~, ~upgrade~, ~bit_rot~ | it has a target |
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
			fmt.Fprintf(&page, "\n%s", fieldTable(parsed(t, example)))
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
