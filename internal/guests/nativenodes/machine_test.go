package nativenodes

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/guests"
	"distsim/internal/plan/planfile"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/guest"
)

// under runs a server for five seconds without faults, under some semantics.
func under(t *testing.T, version int, node func() sim.Node) *run.Result {
	t.Helper()
	return replay(t, node, faults.Plan{Version: faults.Version, Scenario: "test", Seed: 1, Semantics: version, Faults: []faults.Entry{}})
}

func TestAReplayNamesAnotherProcessorOnlyIfItsRunDiffers(t *testing.T) {
	r := under(t, faults.Semantics, guest.Native(t, "sh").Node("-c", ":"+stay))
	text, err := planfile.Encode(r.Recorded())
	if err != nil {
		t.Fatal(err)
	}
	plan, err := planfile.Decode("plan", text)
	if err != nil {
		t.Fatal(err)
	}
	e := plan.Expect
	here := e.Files[guests.ProcessorFile]
	wantParts(t, here, ", family ", ", features ")
	check := func(want string, differences int) {
		t.Helper()
		list, compared := r.Differences(e)
		if got := r.ChangedFiles(e); got != want || compared != (want == "") || len(list) != differences {
			t.Errorf("changed: %q, want %q; hashes compared: %t; %v", got, want, compared, list)
		}
	}
	e.Files[guests.ProcessorFile] = "Other"
	check("", 0)
	e.Hash = "0123456789abcdef"
	check("changed since the plan was recorded: the processor (it was Other; it is "+here+")", 0)
	e.Files[guests.ProcessorFile] = here
	check("", 1)
}

func TestABackslashEscapesAPlaceholder(t *testing.T) {
	sh := guest.Native(t, "sh")
	sh.Env, sh.Files = []string{`V=\{node}`}, map[string]string{"/f": `\{ip}{ip}` + "\n"}
	node := sh.Node("-c", `printf '%s\n' "$0 $V"; cat /f`+stay, `\{n} {{n}} \{x}`)
	const expanded, escaped = `\1 {1} \{x} \n1|\10.0.0.110.0.0.1`, `{n} {1} \{x} {node}|{ip}10.0.0.1`
	semanticstest.Sides(t, semantics.EscapedPlaceholders, expanded, escaped, outcomeOf(t, node))
}

func TestAFloodOfOutputTakesTime(t *testing.T) {
	node := guest.Native(t, "sh").Node("-c", "seq 50000; date +%-N"+stay)
	for version, want := range map[int][2]time.Duration{
		semantics.OutputCost.Before(): {0, 5 * time.Millisecond},
		semantics.OutputCost.Since():  {30 * time.Millisecond, 60 * time.Millisecond},
	} {
		var last sim.Record
		for _, x := range under(t, version, node).Trace.Records() {
			if x.Kind == sim.KindLog {
				last = x
			}
		}
		if took := time.Duration(last.At); took < want[0] || took > want[1] {
			t.Errorf("semantics %d: 50,000 lines take %v, want %v to %v", version, took, want[0], want[1])
		}
	}
}

func TestMaxOpenFilesIsTheLimitOfEveryProcess(t *testing.T) {
	sh := guest.Native(t, "sh")
	sh.MaxOpenFiles = 20
	got := outcome(under(t, faults.Semantics, sh.Node("-c", "ulimit -n; ulimit -n 21; paste $(yes /dev/null | head -30)"+stay)))
	wantParts(t, got, "20|", "Operation not permitted", "Too many open files")
	sh.MaxOpenFiles = -1
	wantParts(t, refusal(sh.Node), "Program.MaxOpenFiles is -1; it must be from 4 to 65536")
}

// The environment is in the test's folder, and is made from a Python outside the system's folders, which here is a shell.
func TestScriptsOfAMountedVirtualEnvironmentRun(t *testing.T) {
	base := t.TempDir()
	here, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	venv := filepath.Join(t.TempDir(), "venv")
	relative, _ := filepath.Rel(here, venv) // so it appears below /opt/guest
	for _, err := range []error{
		os.MkdirAll(base+"/bin", 0o755), os.MkdirAll(base+"/lib", 0o755), os.MkdirAll(venv+"/bin", 0o755),
		os.Symlink("/bin/sh", base+"/bin/python"), os.Symlink(base+"/bin/python", venv+"/bin/python"),
		os.WriteFile(venv+"/pyvenv.cfg", fmt.Appendf(nil, "home = %s/bin\n", base), 0o644),
		os.WriteFile(venv+"/bin/tool", fmt.Appendf(nil, "#!%s/bin/python\necho runs\n", venv), 0o755),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
	t.Setenv("PATH", venv+"/bin:"+os.Getenv("PATH"))
	sh := guest.Native(t, "sh")
	wantParts(t, outcome(under(t, faults.Semantics, sh.Node("-c", "tool"))), "so mount "+venv+", and add "+venv+"/bin to the node's PATH")

	sh.Mounts, sh.Env = []string{relative}, []string{"PATH=" + filepath.Join("/opt/guest", filepath.Join("/", relative)) + "/bin:/usr/bin"}
	semanticstest.Sides(t, semantics.VirtualEnvironments, "fails", "runs", outcomeOf(t, sh.Node("-c", "tool 2>&- || echo fails"+stay)))
}

func TestProcessIDsOfANativeProgramGoOnAfterAnExit(t *testing.T) {
	sh := guest.Native(t, "sh")
	sh.Restart = 3 * time.Second
	node := sh.Node("-c", `echo $$; sh -c 'echo $$'; [ -e again ] || { : >again; exit 1; }`+stay)
	semanticstest.Sides(t, semantics.FreshPIDs, "100|101|100|101", "100|101|10100|10101", outcomeOf(t, node))
}
