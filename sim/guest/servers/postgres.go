package servers

import (
	"fmt"

	"distsim/internal/guests/suite"
	"distsim/internal/lazyregexp"
)

// Postgres returns a PostgreSQL server, version 12 or later: the one in PATH, or else the latest of Debian's packages.
// Clients connect to postgres://postgres@HOST/postgres. Pass settings to Node, as in "-c", "synchronous_commit=off".
//
// The schema is a script for psql, and may be empty. It runs once after initdb, and the resulting disk is cached.
// An error in it makes Node panic.
func Postgres(schema string) Server { return postgres(findPostgres(debianPostgres), noLocale, schema) }

// PostgresWith is [Postgres] with a locale. It is for simctl, and not part of the API.
func PostgresWith(setup suite.Postgres) Server {
	return postgres(findPostgres(debianPostgres), setup.Locale, setup.Schema)
}

// PostgresStandby returns a hot standby that streams from the host of a [Postgres] with the same schema. Its
// application_name is its own host name. After pg_promote it stays a primary, also across restarts.
func PostgresStandby(primary, schema string) Server {
	in := findPostgres(debianPostgres)
	s := postgres(in, noLocale, schema)
	s.Image = in.prepared(s.Image, ": >/data/standby.signal\n")
	s.args = append(s.args, "-c", "primary_conninfo=user=postgres application_name={node} host="+primary)
	return s
}

func postgres(in installation, locale, schema string) Server {
	s := newServer(in, "-D", "/data")
	s.Views = patterns(postgresLog)
	// A power loss can leave the lock file empty, and then the server refuses to start. It replaces one that
	// has its own process id, or that of no process.
	s.Files["/data/postmaster.pid"] = "100\n"
	s.Image = in.prepared(nil, fmt.Sprintf(initdb, locale))
	if schema != "" {
		s.Image = in.prepared(s.Image, appendTo("/tmp/schema.sql", schema)+loadSchema)
	}
	return s
}

// noLocale is the option of initdb for the C locale.
const noLocale = "--no-locale"

// initdb keeps runs cheap with small segments and buffers. It changes no setting that affects durability or isolation.
const initdb = `
initdb -D /data -U postgres -A trust -E UTF8 %s --no-sync --wal-segsize=1
echo 'host all,replication all all trust' >>/data/pg_hba.conf
read version </data/PG_VERSION
exec >>/data/postgresql.conf
echo "listen_addresses = '0.0.0.0'
unix_socket_directories = ''
log_line_prefix = ''
shared_buffers = 16MB
jit = off
max_prepared_transactions = 100
wal_retrieve_retry_interval = 500ms"
if [ $version -ge 13 ]; then echo 'wal_keep_size = 64MB'; else echo 'wal_keep_segments = 64'; fi
if [ $version -ge 14 ]; then echo 'recovery_init_sync_method = syncfs'; fi
`

const loadSchema = `
pg_ctl -D /data -w start
psql -X -q -h 127.0.0.1 -U postgres -v ON_ERROR_STOP=1 -f /tmp/schema.sql
pg_ctl -D /data -w stop
`

var postgresLog = []logRule{
	{lazyregexp.New(`LOG:  database system is ready to accept connections`), "role", "primary"},
	{lazyregexp.New(`LOG:  entering standby mode`), "role", "replica"},
	{lazyregexp.New(`LOG:  database system is ready to accept`), "ready", "1"},
	{lazyregexp.New(`LOG:  (starting PostgreSQL|received \w+ shutdown request|terminating any other active server processes)`), "ready", "0"},
}
