//go:build unix

package fleet_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/nats-io/nats.go/jetstream"
)

// A hunt in the format of the first release, whose stores have no version. This build has neither its
// scenario nor its parameter. Later builds must read these texts as they are.
const (
	oldRecord = `{"id":"old","build":"exe-0123456789ab","begun":"2026-12-01T10:00:00Z","scenario":"retired",
		"params":[{"Name":"gone","Text":"5"}],"from":1,"to":3,"for_ns":0,"keep_going":true,"declared":10,"drawn":true,"budget":0,
		"round":1,"state":"done","ran":3,"failures":1,"spent_ns":7000000000,"watched":"2026-12-01T10:00:07Z"}`
	oldResult = `{"Worker":"w:1","Took":1000,"Data":{"from":1,"hashes":[11,12,13],"hangs":0,"parts":[{"report":{"scenario":"retired",
		"from":1,"to":3,"ran":3,"failures":[{"seed":2,"property":"lucky","detail":"threw 0","artifact":""}],"declared":1,
		"declared_runs":[{"seed":3,"property":"fair","detail":"threw 6","artifact":""}],"first_declared":3,"undecided":0,"missing":0,
		"covered":"","events":300,"virtual_ns":3000000000,"wall_ns":0,
		"coverage":{"runs":3,"faults":[{"kind":"crash","planned":5,"struck":4,"during":2}],"operations":60,"overlapped":20,
		"marks":[{"name":"rolled","times":0}]}},"promise":2,
		"replay":[["replay","retired","--seed","2"],["replay","retired","--seed","3"]]}],"PlanObjects":{"2":"old/plan-2.yaml"}}}`
	oldPlan = "version: 1\nscenario: retired\nparams: {gone: 5}\nseed: 2\nfaults: []\nworkload: drawn\n" +
		"expect: {verdict: violated, properties: {lucky: violated}, build: sha256-0123}\n"
)

// oldStore starts a server with that hunt, after replacing some of its text.
func (h *harness) oldStore(oldnew ...string) (ledger jetstream.KeyValue, url string) {
	_, url = h.server("s", -1, "", "max_payload: 4MB")
	js := h.jetStream(url)
	ledger, err := js.CreateKeyValue(h.ctx, jetstream.KeyValueConfig{Bucket: "SIMFLEET"})
	h.ok(err)
	objects, err := js.CreateObjectStore(h.ctx, jetstream.ObjectStoreConfig{Bucket: "SIMFLEET"})
	h.ok(err)
	_, err = objects.PutString(h.ctx, "old/plan-2.yaml", oldPlan)
	h.ok(err)
	for key, value := range map[string]string{"hunts.old": oldRecord, "hunt.old.result.1": oldResult, "hunt.old.over.1": `"done"`} {
		h.put(ledger, key, strings.NewReplacer(oldnew...).Replace(value))
	}
	return ledger, url
}

func (h *harness) put(ledger jetstream.KeyValue, key, value string) {
	_, err := ledger.PutString(h.ctx, key, value)
	h.ok(err)
}

func TestResultsOfFirstRelease(t *testing.T) {
	h := newHarness(t)
	_, url := h.oldStore()
	p := h.start("simfleet results old --nats %s", url).exits(1, `(?s)threw 0 \(lucky\).*1-3.*gone=5.*replay failures/retired-2.yaml`)
	p.says("(?s)was run by build exe-0123456789ab.*does not say whether.*3 seeds in 7")

	r := h.start("simfleet results old --json --nats %s", url).report()
	if plan := r["failures"].([]any)[0].(map[string]any)["artifact"]; plan != oldPlan || r["events"] != 300.0 || r["declared"] != 1.0 {
		t.Errorf("got %v", r)
	}
	// That release counted neither outcomes nor faults without an effect, so no number may stand for them.
	counts := regexp.MustCompile(`\b(ok|failed|unknown|no effect)\b`)
	if text := p.stdout.String(); counts.MatchString(text) || !strings.Contains(text, "operations  60, ") || strings.Contains(fmt.Sprint(r), "outcomes") {
		t.Errorf("got %s\nand %v", text, r["coverage"])
	}
	h.start("simfleet results old --shrink --nats %s", url).exits(2, "^$").says(`--shrink has to run scenario "retired"`)
	h.start("simfleet resume old --nats %s", url).exits(2, "^$").says("was started by build exe-0123456789ab.* results old")
}

// The plan of a declared violation is not stored. A seed that now runs differently must not stand in for it.
func TestResultsRefusesChangedSeed(t *testing.T) {
	h := newHarness(t)
	_, url := h.oldStore("retired", "split-brain", `{"Name":"gone","Text":"5"}`, "", `"fair"`, `"one-primary"`)
	h.start("simfleet results old --declared 1 --nats %s", url).exits(2, "lucky").says("seed 3 runs differently in this build")
	if _, err := os.Stat(filepath.Join(h.dir, "failures", "split-brain-3.yaml")); err == nil {
		t.Error("a plan was written for seed 3")
	}
}

// ofAnotherBuild changes the build in the record of a hunt.
func (h *harness) ofAnotherBuild(url, id string) {
	ledger, err := h.jetStream(url).KeyValue(h.ctx, "SIMFLEET")
	h.ok(err)
	entry, err := ledger.Get(h.ctx, "hunts."+id)
	h.ok(err)
	h.put(ledger, "hunts."+id, strings.Replace(string(entry.Value()), `"build":"`, `"build":"another-`, 1))
}

func TestResultsOfAnotherBuildEqualItsReport(t *testing.T) {
	h := newHarness(t)
	_, url := h.server("s", -1, "", "")
	for _, tt := range []struct {
		hunt, output string
		exit         int
	}{
		{"dice --seeds 340-650 --keep-going", "", 1},
		{"split-brain --seeds 1-2 --shape default", "--declared 2", 0},
	} {
		p := h.start("simfleet hunt %s %s --json -j 1 --nats %s", tt.hunt, tt.output, url).exits(tt.exit, `\.yaml`)
		want := p.withPlans()
		h.ofAnotherBuild(url, p.id())
		if got := h.start("simfleet results %s %s --json --nats %s", p.id(), tt.output, url).exits(tt.exit, "").withPlans(); !reflect.DeepEqual(got, want) {
			t.Errorf("got\n%v\nwant\n%v", got, want)
		}
	}
}

// withPlans is the JSON report and the plans, which it removes from the disk.
func (p *process) withPlans() (r map[string]any) {
	p.h.ok(json.Unmarshal([]byte(p.stdout.String()), &r))
	delete(r, "wall_ns")
	files, err := filepath.Glob(filepath.Join(p.Dir, "failures", "*"))
	p.h.ok(err)
	for _, file := range files {
		plan, err := os.ReadFile(file)
		p.h.ok(err)
		r[file] = string(plan)
		p.h.ok(os.Remove(file))
	}
	return r
}

// Seed 1 has another trace in each process, which only the build that ran it can find out.
func TestResultsOfAnotherBuildKeepNondeterminism(t *testing.T) {
	h := newHarness(t)
	_, url := h.server("s", -1, "", "")
	h.start(worker, url).says("build")
	id := h.start("simfleet hunt dice --seeds 1-30 --set leak=1 --nats %s", url).exits(1, "seed 1 is not deterministic").id()
	h.ofAnotherBuild(url, id)
	h.start("simfleet results %s --nats %s", id, url).exits(1, "seed 1 is not deterministic")
}

func TestNewerStoreIsRefused(t *testing.T) {
	const refusal = "the store has version 2, and this simfleet reads up to version 1"
	h := newHarness(t)
	ledger, url := h.oldStore()
	h.put(ledger, "version", "2")
	js := h.jetStream(url)
	before := h.stream(js, "KV_SIMFLEET").State
	for _, command := range []string{"hunt dice", "worker", "status", "results old", "resume old", "stop old", "forget old"} {
		h.start("simfleet %s --nats %s", command, url).exits(2, "^$").says(refusal)
	}
	account, err := js.AccountInfo(h.ctx)
	h.ok(err)
	if after := h.stream(js, "KV_SIMFLEET").State; !reflect.DeepEqual(after, before) || account.Streams != 2 {
		t.Errorf("the ledger was %+v and is %+v; there are %d streams, want 2", before, after, account.Streams)
	}

	h.ok(os.Mkdir(filepath.Join(h.dir, "newer"), 0o700))
	h.write("newer/simfleet.version", "2\n")
	h.start("simfleet hunt dice --store newer").exits(2, "^$").says(refusal)
	if _, err := os.Stat(filepath.Join(h.dir, "newer", "jetstream")); err == nil {
		t.Error("a server was started in the folder")
	}
}

func TestNewStoreHasVersion(t *testing.T) {
	h := newHarness(t)
	_, url := h.server("s", -1, "", "")
	h.findsTwoFailures(url)
	ledger, err := h.jetStream(url).KeyValue(h.ctx, "SIMFLEET")
	h.ok(err)
	entry, err := ledger.Get(h.ctx, "version")
	h.ok(err)
	h.start("simfleet hunt dice --seeds 1").exits(0, "")
	file, err := os.ReadFile(filepath.Join(h.dir, ".simfleet", "simfleet.version"))
	if string(entry.Value()) != "1" || string(file) != "1\n" {
		t.Errorf("the key is %q and the file %q (%v), want version 1", entry.Value(), file, err)
	}
}

func TestDamagedStoreIsRefused(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct{ old, new, want string }{
		"large value":     {"threw 0", strings.Repeat("x", 1<<20), "more than the limit of 1 MiB"},
		"deep value":      {`"hangs":0`, `"x":` + strings.Repeat("[", 100_000), "is damaged"},
		"wildcard as ID":  {`"id":"old"`, `"id":"*"`, "record of hunt old is damaged"},
		"too many runs":   {`"to":3,"ran":3`, `"to":3,"ran":4`, "seeds from 1 on: the stored result is damaged"},
		"too few runs":    {`[11,12,13]`, `[11,12,13,14]`, "is damaged"},
		"too many finds":  {`"failures":[`, `"failures":[{},{},{},`, "is damaged"},
		"foreign seed":    {`"seed":3`, `"seed":9`, "is damaged"},
		"short command":   {`"replay","retired","--seed","3"`, `"replay"`, "is damaged"},
		"no missing seed": {`"missing":0`, `"missing":1`, "is damaged"},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHarness(t)
			_, url := h.oldStore(tt.old, tt.new)
			h.start("simfleet results old --nats %s", url).exits(2, "^$").says(tt.want)
		})
	}
}

func TestStoredTextIsEscaped(t *testing.T) {
	h := newHarness(t)
	var oldnew []string
	for _, word := range []string{"retired", "gone", "lucky", "fair", "threw", "crash", "rolled", "exe-", "--seed"} {
		oldnew = append(oldnew, word, word+`\u001b[2J\u009b\u202e\nFORGED`)
	}
	oldnew = append(oldnew, `"events":300`, `"events":300,"measures":[{"name":"m\u001b\nFORGED","unit":"\u001b","runs":3}]`,
		`"promise":2`, `"promise":2,"pools":[{"count":[1,3]}]`)
	_, url := h.oldStore(oldnew...)
	for command, exit := range map[string]int{"results old": 1, "results old --json": 1, "resume old": 2, "status": 0, "status --json": 0} {
		p := h.start("simfleet %s --nats %s", command, url).exits(exit, "")
		if text := p.stdout.String() + p.stderr; strings.ContainsAny(text, "\x1b\u009b\u202e") || strings.Contains(text, "\nFORGED") || !strings.Contains(text, "[2J") {
			t.Errorf("%s prints %q", command, text)
		}
	}
}
