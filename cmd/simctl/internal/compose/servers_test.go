//go:build linux && amd64

package compose

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/faults"
	"distsim/sim"
)

// clientLines are those of the client called user.
func clientLines(log string) (lines string) {
	for line := range strings.Lines(log) {
		if text, ok := strings.CutPrefix(line, "user: "); ok {
			lines += text
		}
	}
	return lines
}

func TestPostgresIsInitializedAsItsImageIs(t *testing.T) {
	dir := folder(t, map[string]string{
		"init/1.sql": "CREATE TABLE t (text text);",
		"init/2.sh":  "#!/bin/sh\npsql -U \"$POSTGRES_USER\" -d \"$POSTGRES_DB\" -c \"INSERT INTO t VALUES ('{n} $GREETING')\"\n",
	})
	db := project.Service{
		Name: "db", Image: project.Postgres, Command: []string{"-c", "work_mem=5MB"},
		Env:   []string{"GREETING=hello", "POSTGRES_DB=my-shop", "POSTGRES_USER_FILE=/run/secrets/user"},
		Files: map[string]string{"/run/secrets/user": "Ann\n"},
		Binds: []project.Bind{{Source: dir + "/init", Target: initFolder}},
	}
	user := script("user", project.Client, `psql -At postgres://Ann:any@db/my-shop -c "SELECT text, current_setting('work_mem') FROM t"`, after("db", project.Started))
	o := runOf(t, projectOf(dir, db, user))
	if got := clientLines(logOf(o)); o.Failed() || got != "{n} hello|5MB\n" {
		t.Errorf("the client prints %q, and the findings are %v", got, o.Findings)
	}
}

func TestRedisTakesAFileAndOptions(t *testing.T) {
	dir := folder(t, map[string]string{"redis.conf": "maxclients 77\n"})
	const file = "/usr/local/etc/redis/redis.conf"
	cache := project.Service{
		Name: "cache", Image: project.Redis, Command: []string{file, "--timeout", "88"},
		Binds: []project.Bind{{Source: dir + "/redis.conf", Target: file}},
	}
	user := script("user", project.Client, "for key in maxclients timeout; do redis-cli -h cache config get $key; done", after("cache", project.Healthy))
	o := runOf(t, projectOf(dir, cache, user))
	if got := clientLines(logOf(o)); o.Failed() || got != "maxclients\n77\ntimeout\n88\n" {
		t.Errorf("the client prints %q, and the findings are %v", got, o.Findings)
	}
}

func TestAnotherMajorVersionIsRefused(t *testing.T) {
	for _, image := range []string{project.Postgres, project.Redis} {
		major, err := Installed(image)
		if err != nil {
			t.Fatal(err)
		}
		_, err = Open(t.Context(), projectOf(folder(t, nil), project.Service{Name: "db", Image: image, Version: project.Version(fmt.Sprint(major + 1))}), t.Logf)
		if r, ok := errors.AsType[*project.Refusal](err); !ok || r.Add != fmt.Sprint("image: ", image, ":", major) {
			t.Errorf("%s: the error is %v", image, err)
		}
	}
}

func TestTagChoosesAmongTheServersInPath(t *testing.T) {
	prints := func(version string) string { return "#!/bin/sh\necho Redis server v=" + version + " bits=64\n" }
	dir := folder(t, map[string]string{"a/redis-server": prints("7.2.11"), "b/redis-server": prints("7.2.1"), "c/redis-server": prints("6.2.6")})
	t.Setenv("PATH", fmt.Sprintf("%s/a:%[1]s/none:%[1]s/b:%[1]s/c", dir))
	for tag, want := range map[project.Version]string{"": "a", "7": "a", "7.2": "a", "7.2.1": "b", "6": "c", "7.4": "a", "6.0": "c"} {
		got, err := executableOf(&project.Service{Image: project.Redis, Version: tag})
		if got != dir+"/"+want+"/redis-server" {
			t.Errorf("the tag %q gives %s and the error %v, want the server in %s", tag, got, err, want)
		}
	}
}

func TestTheAuditWaitsForADatabaseThatRecovers(t *testing.T) {
	cache := project.Service{Name: "cache", Image: project.Redis,
		Command: strings.Fields("--appendonly no --key-load-delay 500000 --loading-process-events-interval-bytes 1024 --rdbcompression no")}
	user := script("user", project.Client, "for key in 1 2 3 4 5 6 7 8; do echo setrange $key 2000 x; done | redis-cli -h cache; redis-cli -h cache save; sleep 4", after("cache", project.Started))
	audit := script("audit", project.Audit, "redis-cli -e -h cache strlen 8")
	crash := faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, At: sim.Time(3 * time.Second), For: time.Second}
	o := runOf(t, projectOf(folder(t, nil), audit, cache, user), crash)
	if log := logOf(o); o.Failed() || strings.Count(log, "Ready to accept") != 2 || !strings.Contains(log, "audit: 2001\n") {
		t.Errorf("the findings are %v, and the log is\n%s", o.Findings, log)
	}
}

func TestRefusalsOfAProgramHaveNoTermsOfGo(t *testing.T) {
	for want, s := range map[string]project.Service{
		`services.s: a secret or a config has the target "/tmp"`: {Files: map[string]string{"/tmp": "x"}},
		`services.s.environment: the environment has "=x"`:       {Env: []string{"=x"}},
	} {
		s.Name, s.Command = "s", []string{"sh"}
		if _, err := Open(t.Context(), projectOf(folder(t, nil), s), t.Logf); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestNativeProgramsHaveThreadsThatStall(t *testing.T) {
	stall := faults.Entry{Fault: faults.Stall{Target: faults.On(sim.Server(1)), OneIn: 1_000_000}, For: time.Second}
	o := runOf(t, projectOf(folder(t, nil), script("s", project.Server, "sleep 1000"), script("user", project.Client, "sleep 2")), stall)
	if got, want := fmt.Sprint(o.Result.Trace.Struck), "threads of n1 begin to stall at random system calls"; !strings.Contains(got, want) {
		t.Errorf("got %s, want %s", got, want)
	}
}
