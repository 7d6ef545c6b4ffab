//go:build linux && amd64

package compose

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"distsim/cmd/simctl/internal/compose/project"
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
		_, err = Open(projectOf(folder(t, nil), project.Service{Name: "db", Image: image, Major: major + 1}))
		if r, ok := errors.AsType[*project.Refusal](err); !ok || r.Add != fmt.Sprint("image: ", image, ":", major) {
			t.Errorf("%s: the error is %v", image, err)
		}
	}
}
