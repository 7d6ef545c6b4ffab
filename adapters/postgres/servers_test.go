package postgres

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/guest/servers"
)

// A cluster is a world that a test drives step by step.
type cluster struct {
	*sim.World
	t  *testing.T
	sh guest.Program
}

func newCluster(t *testing.T) cluster {
	sh := guest.Native(t, "sh")
	c := cluster{sim.New(world(nil)), t, sh}
	t.Cleanup(c.Close)
	return c
}

// expect gives a server two seconds to become ready in a role.
func (c cluster) expect(id sim.NodeID, role string) {
	c.t.Helper()
	if c.RunUntil(c.Now() + sim.Time(2*time.Second)); !servers.Ready(c.World, id) || c.PeekAt(id, "role").Text != role {
		c.t.Fatalf("%v shows %v, want a ready %s; violations: %v", id, c.ViewOf(id), role, c.Violations())
	}
}

// query runs a statement with the psql of Debian's package.
func (c cluster) query(id sim.NodeID, sql, want string) {
	c.t.Helper()
	const script = `for psql in /usr/lib/postgresql/*/bin/psql; do :; done; got=$($psql -U postgres -h $0 -Atc "$1"); echo "$got"; [ "$got" = "$2" ]`
	c.AddClient(c.sh.Node("-c", script, id.String(), sql, want))
	if c.RunClients(c.Now() + sim.Time(10*time.Second)); !c.ClientsDone() || len(c.Violations()) > 0 {
		c.t.Fatalf("%s on %v does not return %q: %v", sql, id, want, c.Violations())
	}
}

func TestPromotedStandbyKeepsRoleAndData(t *testing.T) {
	c := newCluster(t)
	primary := c.AddServer(servers.Postgres(schema).Node("-c", "synchronous_standby_names=n2"))
	standby := c.AddServer(servers.PostgresStandby("n1", schema).Node())
	c.expect(primary, "primary")
	c.expect(standby, "replica")
	c.query(primary, "UPDATE account SET balance = 7", "UPDATE 1")
	c.query(standby, "SELECT pg_promote()", "t")
	c.Crash(standby, sim.LoseAll)
	if c.Restart(standby); servers.Ready(c.World, standby) {
		t.Error("the server is ready before its recovery")
	}
	c.expect(standby, "primary")
	c.query(standby, "SELECT balance FROM account", "7")
}

// The server finds the segment and the files in /dev/shm of its last life, and removes them.
func TestRestartsAfterKills(t *testing.T) {
	c := newCluster(t)
	id := c.AddServer(servers.Postgres(schema).Node())
	c.expect(id, "primary")
	c.query(id, "UPDATE account SET balance = 7", "UPDATE 1")
	c.query(id, "CREATE TABLE shm AS SELECT count(*) AS files FROM pg_ls_dir('/dev/shm')", "SELECT 1")
	for range 2 {
		c.Crash(id, sim.KeepAll)
		c.Restart(id)
		c.expect(id, "primary")
	}
	c.query(id, "SELECT balance FROM account", "7")
	c.query(id, "SELECT files = (SELECT count(*) FROM pg_ls_dir('/dev/shm')) FROM shm", "t")
}

func TestEmptyLockFileDoesNotPreventStart(t *testing.T) {
	for _, replaced := range []bool{true, false} {
		c, db := newCluster(t), servers.Postgres(schema)
		if !replaced {
			db.Files = nil
		}
		id := c.AddServer(db.Node())
		c.expect(id, "primary")
		c.query(id, "COPY (SELECT WHERE false) TO '/data/postmaster.pid'", "COPY 0")
		c.Crash(id, sim.KeepAll)
		c.Restart(id)
		if c.RunUntil(c.Now() + sim.Time(time.Second)); servers.Ready(c.World, id) != replaced {
			t.Errorf("lock file replaced: %t, but ready: %t", replaced, !replaced)
		}
	}
}

func TestErrorInSchemaIsReported(t *testing.T) {
	guest.Native(t, "sh") // skips where native programs cannot run
	defer func() {
		if got, want := fmt.Sprint(recover()), `syntax error at or near "TABEL"`; !strings.Contains(got, want) {
			t.Errorf("Node panics with %q, want %q", got, want)
		}
	}()
	servers.Postgres("CREATE TABEL t ()").Node()
}

func TestBrokenDatabaseFailsTheRun(t *testing.T) {
	for action, want := range map[string]string{
		"RAISE data_corrupted":                       "SQLSTATE XX001",
		"COPY account TO PROGRAM 'kill -SEGV $PPID'": "postgres exited",
	} {
		c := newCluster(t)
		id := c.AddNamedServer("db", database())
		c.expect(id, "primary")
		c.query(id, "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN "+action+"; END$$", "CREATE FUNCTION")
		c.query(id, "CREATE TRIGGER f BEFORE INSERT ON lists EXECUTE FUNCTION f()", "CREATE TRIGGER")
		c.AddClient(client.Node("generated"))
		if c.RunUntil(c.Now() + sim.Time(time.Second)); !strings.Contains(fmt.Sprint(c.Violations()), want) {
			t.Errorf("after %s: got %v, want a violation with %q", action, c.Violations(), want)
		}
	}
}
