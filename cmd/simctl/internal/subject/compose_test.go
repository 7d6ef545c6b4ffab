//go:build !js

package subject

import (
	"io"
	"os"
	"path/filepath"
	"testing"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/faults"
	"distsim/internal/semantics"
)

// pinnedProject has keys that c163ccf7 honours, and some that only later semantics do.
const pinnedProject = `name: shop
x-sim: {check: at-least-once, faults: [default, -flap], recovery: 5m}
services:
  db:
    image: postgres
    restart: "no"
    healthcheck: {test: pg_isready, interval: 2s}
  migrate: {command: sh migrate.sh, restart: "on-failure:2", depends_on: {db: {condition: service_healthy}}}
  web:
    command: sh web.sh
    scale: 2
    restart: on-failure
    stop_signal: SIGINT
    stop_grace_period: 1m
    mem_limit: 1g
    environment: {MODE: test}
    volumes: [".:/opt/guest", "./conf:/conf:ro", /data]
    secrets: [key]
    depends_on: {migrate: {condition: service_completed_successfully}}
    x-sim: {role: server}
  user: {command: sh user.sh, x-sim: {role: client}}
secrets:
  key: {file: conf/key}
`

// With another digest, a replay would say that the Compose files of a saved plan have changed.
func TestAProjectKeepsTheDigestOfEarlierPlans(t *testing.T) {
	const released = "3ead6e36a7cafcd1" // as c163ccf7 computes it
	dir := t.TempDir()
	if err := os.Mkdir(filepath.Join(dir, "conf"), 0o755); err != nil {
		t.Fatal(err)
	}
	for name, text := range map[string]string{"compose.yaml": pinnedProject, "conf/key": "secret"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	p, err := project.Load(project.Request{Dir: dir})
	if err != nil {
		t.Fatal(err)
	}
	if got := formerDigests(p).under(semantics.Of(2)); got != released {
		t.Errorf("the digest is %s, want %s; put new settings into project.Since4", got, released)
	}
}

// The digest of such a plan is that of settings in which no value was masked.
func TestAPlanWithTheFormerDigestMatchesItsProject(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("TOKEN", "hunter2")
	const text = "name: shop\nservices:\n  user: {command: 'true', environment: [TOKEN], x-sim: {role: client}}\n"
	if err := os.WriteFile("compose.yaml", []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	env, rules := Env{Notes: io.Discard}, semantics.Of(7)
	k := env.composeOf(source{})
	if _, err := k.load(func(*project.Project) bool { return true }); err != nil {
		t.Fatal(err)
	}
	former, current := k.former.under(rules), k.digests.under(rules)
	if former == current {
		t.Fatal("the masks do not change the digest")
	}
	for stored, want := range map[string]string{former: current, "of another project": "of another project"} {
		e := &faults.Expect{Files: map[string]string{projectFile: stored}}
		if k.upgrade(e, rules); e.Files[projectFile] != want {
			t.Errorf("the digest %s becomes %s, want %s", stored, e.Files[projectFile], want)
		}
	}
}

func TestTheElementsOfAListDoNotChangeTheDigest(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("KEYS", "hunter1a,hunter2b,eu-west")
	t.Setenv("MAIN_KEY", "hunter2b")
	t.Setenv("REGION", "eu-west")
	const text = "name: shop\nx-sim: {public: [REGION]}\nservices:\n  user: {command: 'true', environment: [KEYS, MAIN_KEY, REGION], x-sim: {role: client}}\n"
	if err := os.WriteFile("compose.yaml", []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	p, err := project.Load(project.Request{Dir: "."})
	if err != nil {
		t.Fatal(err)
	}
	const released = "60c647755d89a9f4" // as 0.11.0 computes it
	if got := digestsOf(p).under(semantics.Of(8)); got != released {
		t.Errorf("the digest is %s, want %s", got, released)
	}
}

func TestAComposePlanByHandGetsTheCurrentSemantics(t *testing.T) {
	const head = "version: 1\nscenario: compose\nseed: 1\nfaults: []\n"
	for rest, want := range map[string]int{
		"":                           semantics.Current,
		"expect: {verdict: holds}\n": semantics.Current,
		"semantics: 2\n":             2,
		"expect: {verdict: holds, hash: 7c5b343d357fdcca}\n": semantics.First,
	} {
		p := &Plan{Path: "plan.yaml", data: []byte(head + rest)}
		if err := new(Env).read(p); err != nil {
			t.Fatal(err)
		}
		if got := p.Plan.Rules().Version(); got != want {
			t.Errorf("a plan with %q has semantics %d, want %d", rest, got, want)
		}
	}
}
