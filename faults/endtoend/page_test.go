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
	"distsim/internal/dev/golden"
	"distsim/sim/simtest"
)

// docs/reference/faults.md is made from what the types say of themselves and from their golden
// stories, so that it cannot be out of date: go test ./faults/endtoend -update rewrites it.
func TestFaultsPage(t *testing.T) {
	page := faultsPage(t)
	if leak := goSpelling.Find(codeSpan.ReplaceAll(page, nil)); leak != nil {
		t.Errorf("docs/reference/faults.md has the Go spelling %q in its prose: extend inPlanTerms, or reword the comment", leak)
	}
	golden.File(t, "docs/reference/faults.md", page)
}

// A tilde stands for a backquote. faultsPage fills in {standard kinds} and {handlers}.
const pageHead = `# Faults

This page lists every kind of fault, with its fields.
[plans.md](plans.md#faults) explains when a fault is injected (~at:~, ~after:~, ~moment:~) and how long it lasts (~for:~).
~go test ./faults/endtoend -update~ generates the page.

## Choose the faults

~simtest.Standard~ and ~simctl test~ inject these kinds by default, where they apply:

{standard kinds}.

Clocks stay exact, and disks keep what was synced. Each scenario has its own kinds.

| to change them in | write |
|---|---|
| [a Go test](testing.md#choose-the-faults) | ~simtest.Standard().Without("flap")~, or add to ~cfg.Faults.Kinds~ |
| [a Compose file](compose-reference.md#x-sim) | ~x-sim: {faults: [default, sync_fail, -flap]}~ |
| [a Maelstrom test](maelstrom.md) | ~--nemesis partition,loss~ |

~simctl replay SCENARIO --seed N --trace~ prints the faults of a seed among its events, and ~simctl run~ with ~--out FILE~
saves them as a plan. Both also take [a Go test or a Compose project](simctl.md#selecting-a-run).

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
| [~recreate~](#recreate) | the same, but a node with [an image](images.md) keeps only its volumes, and a Compose service gets a new address |
| [~fire_timer~](#fire_timer) | fire a timer early; only in plans |
| [~kill_child~](#kill_child) | kill one process of a native node |
| [~wipe~](#wipe), [~upgrade~](#upgrade) | restart a node with an empty disk, or with another build |
| [~clock_drift~](#clock_drift), [~clock_slew~](#clock_slew), [~clock_freeze~](#clock_freeze) | both clocks of a node run fast or slow, shift gradually, or stop |
| [~clock_step~](#clock_step), [~clock_offset~](#clock_offset) | move the wall clock permanently, or temporarily |
| [~sync_fail~](#sync_fail), [~phantom_write~](#phantom_write), [~misdirect~](#misdirect), [~bit_rot~](#bit_rot) | a disk fails a sync, silently drops a write, writes to the wrong place, or corrupts stored data |
| [~read_error~](#read_error), [~disk_full~](#disk_full), [~disk_stall~](#disk_stall) | reads fail; writes fail; syncs do not complete |

For *clock skew*, use ~clock_offset~ (clocks show different times) and ~clock_drift~ (they run at different rates).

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

A *fault model* (~faults.Model~) lists the kinds that a system must tolerate, and their limits. Each seed generates faults within it, by a
*planner*. These are the main ones:

- The *timed* planner chooses faults before the run, at random times. Each seed has another mix of kinds.
- The *scenes* planner changes the faults every few steps of the servers. A scene is a short situation, such as "the leader is cut off".
- The *patterns* planner repeats a few related faults throughout a run, such as a crash during a sync, or many delayed messages.
- The *episodes* planner aims a fault at one kind of request, and waits for the service to recover before the next.

Hunts and ~simtest.Standard~ use the first three, and [episodes](guest-runs.md#episodes) for guests whose recovery they check. A test that has only a probe begins with a [fault matrix](guest-runs.md#the-fault-matrix).
A plain ~faults.Model~ has only the timed planner, unless it sets ~Scenes~ and ~Patterns~.
A seed that gets its faults from a script, or from a scenario's [~Outages~](testing.md#randomized-configuration), uses no planner.

A crashed server may restart within microseconds; set ~MinDowntime~ if the protocol relies on a longer outage.
Restarts are slow to simulate, so a run has a [budget](guest-runs.md#what-a-seed-costs) for them.

~go doc distsim/faults~ describes the planners.

### The table for handlers

Under ~simtest.Standard~, each seed of a test with handlers on several servers takes one row of this table. Its number alone decides which.
The shares are those of the work, and [follow from the CPU time to find known bugs](../testdata/results/search.md). No run learns from an earlier one; that record says what was tried.
Rows that do not apply are left out, and scenes stand in for a planner whose faults the test turns off.

{handlers}

- The *mixed* planner lets restarts, outages and stopped clients overlap. Meanwhile it drops up to 15% of the messages, and delays up to 60%, for at most 64 times the longest fault.
- The second share is for servers that send each other nothing in a run without faults. Mostly the clients then run the protocol.
- *A lagging server* misses one type of messages, or all, while the others go on and restart. Like rounds, it needs servers that talk to each other.
- Rows with clock faults or a fast network apply only if the test allows drift or offsets. The network is fast only with drift.
- With *spaced crashes*, only one minority crashes until an operation has succeeded again.

### Random schedules

A *schedule* chooses each step: which message arrives, which timer fires, which server restarts. Nodes that it leaves out are paused, so
few take part at a time, and no heartbeat repairs the damage. A seed tries one or more of a few hundred messages each, and checks their invariants and histories.
Their work is counted in records, and grows with the test's run without faults. So such a seed costs about three ordinary ones, and its row gets a third as many seeds.
Random values follow their distributions, so a schedule [adds no luck](debugging.md#what-a-shrunk-plan-keeps).

| style | what happens |
|---|---|
| bare quorums | Each broadcast reaches only some servers in time. The others get it late, or never. |
| changing leaders | Each leader is cut off soon, often within a broadcast. A new one gets requests at once. |
| stale leaders | A leader that was cut off gets new requests, along with old messages of its peers. |
| restarts | Servers restart, at times with a stalled disk, while one minority after the other is away. |

A seed with changing leaders then tries one more schedule, in which a message outlasts two changes of leader. The leader takes requests, and a rival
overwrites them. The first leader is then elected again, and gets the replies from its earlier term. This needs at least three servers that
elect a leader after a timeout, and links that are not FIFO.

A schedule that fails is written as a plan, with overrides, pauses and crashes. It counts only if that plan fails under the ordinary scheduler,
with all phases and within the fault model. That is then the seed's run; otherwise the row's planner makes it. The summary counts only that run.

So the function that builds the world runs several times for such a seed, and ~Judge~ also sees histories that end early. It should return errors, since a call of ~t.Error~ cannot be taken back. Code that hangs in a schedule stops the test with an error, and leaves no plan.
A test has no schedules and no lagging server if it sets ~Chaos~ or ~Faults.Most~, lacks ~partition~, or has the ~RoundMode~ ~RoundsWithinMost~ or ~RoundsOff~.

### Rounds

A protocol's own repairs hide many bugs of consensus: when a partition heals, a heartbeat deposes the stale leader. So under ~simtest.Standard~,
some seeds play *rounds*, if the servers are handlers that talk to each other. Rounds are scenes that act on types of messages. Each such seed has fast disks, and some of these:

| ingredient | fault | left out |
|---|---|---|
| Optional types of messages, such as heartbeats, are omitted throughout the run. One run without each type shows whether operations need it. | ~filter~ | as the next, or if a Go test sets ~Faults.Most~ |
| A round omits single types on single links. | ~filter~ | without ~filter~ or ~loss~, with a lower ~LossPPM~, or on FIFO links |
| A round cuts one link, or cuts a server off. | ~partition~ and others | without ~partition~ there are no rounds |
| A stale duplicate arrives just before a new message of its type. | ~straggler~ | without ~straggler~ or ~duplicate~, or on FIFO links |
| A server restarts right after a reply, and for a round nobody hears the receiver. | ~crash~, ~partition_one_way~ | without ~crash~, or with ~MinDowntime~ |

~RoundMode~ of the fault model turns rounds on or off. A scenario gets them in up to two of five seeds of a hunt with ~faults.RoundsOn~, which ~simtest.Standard().Faults~ has.
It keeps its own disks and phases, and finds its optional types once for each set of parameters. Their omission outlasts ~Most~: if the protocol relies on that bound, or each seed has other parameters, use ~faults.RoundsWithinMost~, as ~raft~ does.

Under ~Standard~, most seeds of handlers are also *short*, unless you set ~Chaos~. Their scenes and patterns end after 5,000 events, or twice as many as a run without faults has, if that is more.
The clients always finish their work. One in eight of the seeds without rounds is long, for snapshots and long leases.

### Themes

The seeds of [guests](guests.md) follow [another table](guest-runs.md#themes).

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
| ~crash~, ~terminate~, ~recreate~, ~wipe~, ~upgrade~, ~bit_rot~, ~fire_timer~ | it has a target |
`

func faultsPage(t *testing.T) []byte {
	docs := typeDocs(t)
	var page bytes.Buffer
	head := strings.NewReplacer("~", "`", "{standard kinds}", standardKinds(), "{handlers}", handlerTable())
	page.WriteString(head.Replace(pageHead))
	for _, f := range append(faults.All(), faults.FireTimer{}) {
		name := reflect.TypeOf(f).Name()
		doc := docs[name]
		if doc == "" {
			t.Errorf("docs/reference/faults.md has nothing to say of %s: write a comment on the type %s", f.Kind(), name)
		}
		fmt.Fprintf(&page, "\n## %s\n\n%s\n%s", f.Kind(), inPlanTerms(f, doc), conditions(f.Kind()))
		stories := storiesOf(t, f.Kind())
		if len(stories) == 0 {
			t.Logf("docs/reference/faults.md has no section on %s: go test ./faults/endtoend -update writes it, from the comment on the type %s and a story of one that is drawn; read both", f.Kind(), name)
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

// standardKinds lists those of simtest.Standard.
func standardKinds() string {
	var names []string
	for _, k := range simtest.Standard().Faults.Kinds {
		names = append(names, "`"+string(k)+"`")
	}
	return strings.Join(names, ", ")
}

// conditions says which bounds of a model a kind needs, and how many servers.
func conditions(k faults.Kind) string {
	var out string
	if needs := needsOf(k); needs != "" {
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
	files, err := filepath.Glob("../*.go")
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
	files, err := os.ReadDir(filepath.Join("..", "..", "testdata", "faults"))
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
	text, err := os.ReadFile(filepath.Join("..", "..", "testdata", "faults", story))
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
