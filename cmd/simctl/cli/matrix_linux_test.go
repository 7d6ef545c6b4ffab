package cli_test

import (
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"distsim/internal/hunt/engine"
	"distsim/internal/plan/matrix"
)

// relayProject has a probe that passes for as long as the worker answers. With BUG, the worker gives up after one error of a GET.
const relayProject = `x-sim: {faults: [reset_connection], public: [BUG]}
services:
  redis:
    image: redis
    command: redis-server --hz 1
  worker:
    command: sh worker.sh
    environment: {BUG: "${BUG:-}"}
    depends_on: [redis]
  probe:
    command: sh probe.sh
    depends_on: [redis]
    x-sim: {role: probe}
`

const (
	relayWorker = `while :; do
	[ -n "$(redis-cli -h redis brpop 'asked<b>' 0)" ] || continue
	redis-cli -h redis get price || [ -z "$BUG" ] || exec sleep 1000000
	redis-cli -h redis lpush answered yes
done >/dev/null 2>&1
`
	relayProbe = `redis-cli -h redis del answered
redis-cli -h redis lpush 'asked<b>' now
redis-cli -h redis brpop answered 2 | grep -q yes || { echo no answer; exit 1; }
`
)

func inRelayProject(t *testing.T) *invocation {
	in := inProject(t, "")
	in.write("compose.yaml", relayProject)
	in.write("worker.sh", relayWorker)
	in.write("probe.sh", relayProbe)
	return in
}

// cellsAndCauses is what a report in JSON says of those.
func cellsAndCauses(t *testing.T, text string) (all []string) {
	t.Helper()
	var rep engine.HuntReport
	if err := json.Unmarshal([]byte(text), &rep); err != nil || rep.Coverage.Matrix == nil {
		t.Fatalf("got no matrix, and the error %v:\n%s", err, text)
	}
	if left := rep.Coverage.Matrix.With(matrix.Left); len(left) > 0 || len(rep.Causes) == 0 {
		t.Errorf("got the causes %v, and these cells are left: %v", rep.Causes, left)
	}
	for _, e := range rep.Coverage.Matrix.Cells {
		all = append(all, fmt.Sprint(e.Name(), " ", e.Seed, " ", e.Result, " ", e.Cause, " ", e.Plan))
	}
	for _, c := range rep.Causes {
		all = append(all, fmt.Sprint(c.NarrowName, c.Seeds))
	}
	return all
}

// interruptAndResume sends Ctrl-C after the failure of seed 1, which ends the next seed between two cells. It returns the
// report of --resume, which must run that seed again.
func interruptAndResume(t *testing.T, in *invocation, command ...string) string {
	t.Helper()
	stopped := result{code: 1}
	for try := 0; try < 5 && stopped.code == 1; try++ { // on a busy machine, the command can end before the signal
		u := startCommand(t, in.command(command...))
		for line := u.first; !strings.Contains(line, "seed 1 fails"); {
			line = u.line()
		}
		u.signal(os.Interrupt)
		stopped = u.wait()
	}
	if stopped.code != 130 {
		t.Errorf("after Ctrl-C: exit %d, want 130:\n%s", stopped.code, stopped.stdout)
	}
	resumed := in.run(append(command, "--resume")...)
	if strings.Contains(resumed.stderr, "no journal") {
		t.Errorf("the command starts over:\n%s", resumed.stderr)
	}
	return resumed.stdout
}

func TestTwoShardsGiveTheCellsAndCausesOfOneCommand(t *testing.T) {
	in := inRelayProject(t).with("BUG=1")
	whole := in.run("test", "--shard", "1/1", "--keep-going", "--json")
	in.write("1.json", interruptAndResume(t, in, "test", "--shard", "1/2", "-j", "1", "--keep-going", "--json", "--html", "pages"))
	in.write("2.json", "\ufeff"+in.run("test", "--shard", "2/2", "--keep-going", "--json").stdout)
	merged := in.run("merge", "2.json", "1.json", "--json", "--html", "pages")
	if got, want := cellsAndCauses(t, merged.stdout), cellsAndCauses(t, whole.stdout); !slices.Equal(got, want) || merged.code != 1 || whole.code != 1 {
		t.Errorf("the shards exit with %d and give\n%s\none command exits with %d and gives\n%s", merged.code, strings.Join(got, "\n"), whole.code, strings.Join(want, "\n"))
	}
	if !strings.Contains(whole.stderr, "seed 1 fails (recovers: ") {
		t.Errorf("no note has the failure before the report:\n%s", whole.stderr)
	}
	index := in.read("pages/index.html")
	link := regexp.MustCompile(`<a href="\./([^"]+)">failed</a>`).FindStringSubmatch(index)
	if link == nil || in.read("pages/"+link[1]) == "" || !strings.Contains(index, "asked&lt;b&gt;") {
		t.Errorf("the matrix has no link to a failure, or a request is not escaped:\n%s", index)
	}
	in.prints("merge 1.json 2.json", 1, "failed: reset at worker → redis:6379 ", "none is left, which is no proof", "replay: simctl replay failures/compose-1.yaml")
	in.says(2, "merge 1.json 1.json", "1.json: an earlier report is of shard 1/2 too")
	in.says(2, "merge 1.json compose.yaml", "compose.yaml: it is no report")
	in.write("3.json", whole.stdout)
	in.says(2, "merge 1.json 3.json", "3.json: it is of shard 1/1")
	in.write("2.json", strings.ReplaceAll(in.read("2.json"), "price", "tax"))
	in.says(2, "merge 1.json 2.json", "2.json: it has other servers or cells")
}

func TestALimitEndsTheMatrixAfterOneCell(t *testing.T) {
	in := inRelayProject(t)
	for _, limit := range []string{"--cpu-time", "--for"} {
		in.prints("test -j 1 "+limit+" 1ms", 0, "PASS, no violations in seed 1, 1 of ", "seed 1 was stopped early", "left, in seeds 1-")
	}
	in.write("idle.json", in.run("test", "--shard", "99/99", "--json").stdout)
	in.prints("merge idle.json", 3, "INCONCLUSIVE")
	in.says(2, "test --shard 3/2", "want K/N")
	in.says(2, "test --shard 2/4 --seed 1", "--shard 2/4 has none of seed 1")
}
