package cli_test

import (
	"regexp"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
)

func TestSweepStressReplaysWithItsServers(t *testing.T) {
	sweep.Only(t)
	const servers = "--with redis --with postgres://app@localhost/shop --with postgres://app@localhost/other --schema services --locale C"
	out, _ := stressWith(t, "", "./services -run Seats --seed 2 --json "+servers)
	m := regexp.MustCompile(`(?s)"hash": "(\w+)".*?"replay": "\S+ stress ([^"]+)".*"server": "postgres".*"server_errors"`).FindStringSubmatch(out)
	if m == nil {
		t.Fatalf("no failure with statements and errors in\n%s", out)
	}
	if !strings.Contains(m[2], "--locale C") {
		t.Errorf("the replay %s lacks the locale", m[2])
	}
	out, code := stressWith(t, "", strings.ReplaceAll(m[2], "'", ""))
	if code != 1 || !strings.Contains(out, "trace hash: "+m[1]) || !strings.Contains(out, "postgres: ERROR:  duplicate key") {
		t.Errorf("%s: exit code %d, want 1, the hash %s and the server's error\n%s", m[2], code, m[1], out)
	}
}
