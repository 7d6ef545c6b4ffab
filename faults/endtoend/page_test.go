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

// A tilde stands for a backquote. faultsPage fills in {standard kinds}.
const pageHead = `# Faults

This page says what each kind of fault does, and how to write it in a [plan](plans.md#faults).
The special cases of a kind are in its Go documentation, such as ~go doc distsim/faults.ClockDrift~ for ~clock_drift~.
[testdata/faults](../../testdata/faults) has a transcript of each kind.

<!-- go test ./faults/endtoend -update generates this page. -->

| area | kinds |
|---|---|
| partitions | {partition partition_one_way isolate bridge majorities_ring flap} |
| messages | {loss delay duplicate reorder corrupt filter bandwidth hold clog swizzle_clog straggler} |
| nodes | {crash pause slow wipe upgrade fire_timer} |
| clocks | {clock_drift clock_step clock_offset clock_slew clock_freeze} |
| disks | {sync_fail phantom_write misdirect read_error disk_full disk_stall bit_rot} |
| [guests](../programs/guests.md), which are unmodified programs | {stall terminate kill_child freeze recreate hold_connection reset_connection drop_connection} |

For clock skew, use ~clock_offset~ (clocks show different times) and ~clock_drift~ (they run at different rates).

## Choose the faults

~simtest.Standard~ and ~simctl test~ inject these kinds by default, where they apply:

{standard kinds}.

So by default, clocks stay exact and disks keep what was synced. Each scenario has its own kinds.

| to change the kinds in | write |
|---|---|
| [a Go test](../testing.md) | ~simtest.Standard().Without("flap")~, or add to ~cfg.Faults.Kinds~ |
| [a Compose file](../programs/compose-reference.md) | ~x-sim: {faults: [default, sync_fail, -flap]}~ |
| [a Maelstrom test](../programs/maelstrom.md) | ~--nemesis partition,loss~ |

## Targets

The key ~target~ takes a node such as ~n1~, a list such as ~[n1, c2]~, or a symbol. A symbol is resolved when the fault is injected.

| symbol | target |
|---|---|
| ~any~ | a random server |
| ~leader~, ~candidate~, ~follower~ | a server whose [view](sim.md#views) shows that role; of several leaders, the one with the highest term |
| ~dirty~ | a server with unsynced writes |
| ~majority~, ~minority~ | a random majority or minority of the servers; add ~with: leader~ to include the leader |
| ~holder~ | a node that believes it holds a lock: its view has that role, or names the lock in the field ~section~ |

A fault is skipped if no node matches. For ~dirty~, ~candidate~ and ~holder~, it first waits up to 100ms.
A recorded plan also names the node that was chosen, as in ~{target: leader, was: n2}~. Delete ~was~ to resolve the symbol again.

Several kinds share these keys:

| key | meaning |
|---|---|
| ~target~, ~way~, ~peers~ | A network fault affects only the target's links, in the direction ~out~ or ~in~, and to these peers. |
| ~from~, ~to~, ~type~ | The fault affects only messages with this sender, receiver or type. |
| ~file~ | A disk fault affects only this file. |
| ~ppm~ | A probability or a rate, in parts per million: 10000 is 1%. |

A fault *heals* when its time is over. Links then work again, a crashed node restarts, and a paused node resumes.
Lost messages and lost data stay lost, and a clock keeps the time that it has gained.

## How a seed generates faults

A *fault model* (~faults.Model~) lists the kinds that a system must tolerate, and their limits. Each seed generates its own faults within the model.
Some seeds inject faults at random times. Others react to the run: they cut off the leader, or crash a node during a sync.
A model of your own uses only random times, unless it sets the fields ~Scenes~ and ~Patterns~, as ~simtest.Standard~ does. ~go doc distsim/faults~ describes these strategies.
[Guests have further strategies](../programs/guest-runs.md).

A crashed server may restart within microseconds. Set ~MinDowntime~ if your protocol relies on a longer outage.

### Random schedules

Under ~simtest.Standard~, some seeds of handlers first try *random schedules*. A schedule chooses which message arrives next, which timer
fires and which server restarts. If a schedule fails, distsim turns it into a plan, and reports the failure only if that plan reproduces it within the fault model.

Such a seed builds its world several times, and gives ~Judge~ histories that end early. So a ~Judge~ should return an error and not call ~t.Error~.
A test gets no schedules if it sets ~Chaos~ or ~Faults.Most~, lacks ~partition~, or uses ~RoundsWithinMost~ or ~RoundsOff~.

### Rounds

A protocol's own repairs hide many bugs. For example, a heartbeat deposes a stale leader as soon as a partition heals. So some seeds have *rounds*:
short periods that drop or repeat single types of messages between handlers. If operations succeed without some type of message, such as heartbeats, a seed may drop that type for the whole run.

~RoundMode~ in the fault model turns rounds on or off. ~simtest.Standard~ sets ~faults.RoundsOn~, and a scenario must set the mode itself.
~faults.RoundsWithinMost~ drops no type for the whole run. Use it if your protocol relies on ~Most~, the longest duration of a fault, or if each seed has other parameters.

## When a fault counts

Summaries and required coverage count only the faults that had an effect:

| fault | has an effect if |
|---|---|
| network faults | it drops, duplicates, corrupts or delays a message, or selects a connection |
| disk faults | it fails, drops, misdirects or delays a read, write or sync |
| ~pause~, ~slow~, ~freeze~, ~stall~ | some work has to wait |
| ~kill_child~ | it kills a process |
| ~clock_step~, ~clock_offset~ | the node reads its wall clock while that is wrong |
| ~clock_drift~, ~clock_slew~, ~clock_freeze~ | a timer runs during the fault, or the node reads a clock during or after it |
| ~crash~, ~terminate~, ~recreate~, ~wipe~, ~upgrade~, ~bit_rot~, ~fire_timer~ | it has a target |

In the sections below, "Needs" lists the fields of ~faults.Model~, and the number of servers, that a seed needs to generate the kind.
A *held send* is a message that waits for its sender's syncs. A *FIFO link* is [an ordered stream](sim.md#messages).
`

// listOfKinds matches a cell of the first table, whose kinds become links.
var listOfKinds = regexp.MustCompile(`\| \{[a-z_ ]+\}`)

func faultsPage(t *testing.T) []byte {
	docs := typeDocs(t)
	var page bytes.Buffer
	head := listOfKinds.ReplaceAllStringFunc(pageHead, func(cell string) string {
		var links []string
		for kind := range strings.FieldsSeq(strings.Trim(cell, "|{ }")) {
			links = append(links, fmt.Sprintf("[~%s~](#%[1]s)", kind))
		}
		return "| " + strings.Join(links, ", ")
	})
	page.WriteString(strings.NewReplacer("~", "`", "{standard kinds}", standardKinds()).Replace(head))
	for _, f := range append(faults.All(), faults.FireTimer{}) {
		name := reflect.TypeOf(f).Name()
		doc := docs[name]
		if doc == "" {
			t.Errorf("docs/reference/faults.md has nothing to say of %s: write a comment on the type %s", f.Kind(), name)
		}
		fmt.Fprintf(&page, "\n## %s\n\n%s\n\n", f.Kind(), essentials(f, inPlanTerms(f, doc)))
		stories := storiesOf(t, f.Kind())
		if len(stories) == 0 {
			t.Logf("docs/reference/faults.md has no section on %s: go test ./faults/endtoend -update writes it, from the comment on the type %s and a story of one that is drawn; read both", f.Kind(), name)
			tellDrawn(t, f.Kind())
			stories = storiesOf(t, f.Kind())
		}
		if example := plainExample(t, stories, f.Kind()); example != "" {
			fmt.Fprintf(&page, "- Keys: %s\n", fieldList(parsed(t, example)))
			fmt.Fprintf(&page, "- Example: `%s`\n", strings.ReplaceAll(example, "faults_test.number", "raft.Append")) // a type that readers know
		}
		page.WriteString(conditions(f.Kind()))
	}
	return page.Bytes()
}

// essentials keeps the first paragraph of a comment, and each later one that is the first to name a field of this kind.
func essentials(f faults.Fault, doc string) string {
	var l lister
	faults.Visit(f, &l)
	var kept string
	for paragraph := range strings.SplitSeq(doc, "\n\n") {
		introduces := func(x field) bool {
			key := "`" + x.name
			return !slices.Contains(sharedFields, x.name) && strings.Contains(paragraph, key) && !strings.Contains(kept, key)
		}
		if kept == "" || slices.ContainsFunc(l.fields, introduces) {
			kept += paragraph + "\n\n"
		}
	}
	return strings.TrimSpace(kept)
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
	var all []string
	if needs := needsOf(k); needs != "" {
		all = append(all, boundsInWords(needs))
	}
	m, servers := faults.Model{Kinds: []faults.Kind{k}}, 0
	for m.CheckWorld(servers) != nil {
		servers++
	}
	if servers > 1 {
		all = append(all, fmt.Sprintf("at least %d servers", servers))
	}
	if all == nil {
		return ""
	}
	return "- Needs: " + strings.Join(all, "; ") + "\n"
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
	line := regexp.MustCompile(`(?m)fault: (` + string(kind) + `: \{.*\}).*? ━`).FindSubmatch(text)
	if line == nil {
		t.Errorf("no %s strikes in %s", kind, story)
		return ""
	}
	return string(line[1])
}
