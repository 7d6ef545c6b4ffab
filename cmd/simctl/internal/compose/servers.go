package compose

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/cmd/simctl/internal/pgsetup"
	"distsim/internal/guests/container"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/guest/servers"
)

// installedServer returns the build function of a service with a known image.
func installedServer(p *project.Project, s *project.Service, options container.Options, files map[string]string) (func() sim.Node, error) {
	executable, err := executableOf(s)
	if err != nil {
		return nil, err
	}
	server, args := servers.Installed(container.Executable(executable)), redisArguments(s.Command)
	if s.Image == project.Postgres {
		server, args = postgres(server, s), s.Command
	}
	if s.Health != nil {
		path, _ := lookUp(s.Env, "PATH")
		path = filepath.Dir(server.Program.Internals().Executable()) + ":" + cmp.Or(path, "/usr/local/bin:/usr/bin:/bin")
		options.Check = append([]string{"env", "PATH=" + path}, s.Health...)
	}
	if healthIsAwaited(p, s.Name) {
		options.Settings.Health = options.Check
	}
	if s.Image == project.Postgres {
		addSockets(&options, args)
	}
	maps.Copy(server.Files, files)
	server.Env = s.Env
	server.IPv6 = p.IPv6
	server.Program = server.Program.Internals().InContainer(options)
	return server.Node(args...), nil
}

// redisArguments turn a configuration file into an option, as the server has a file of its own.
func redisArguments(args []string) []string {
	if len(args) == 0 || strings.HasPrefix(args[0], "-") {
		return args
	}
	return append([]string{"--include"}, args...)
}

// socketFolders are where builds of PostgreSQL and of its clients have their Unix socket by default.
var socketFolders = []string{"/var/run/postgresql", "/tmp"}

// addSockets gives PostgreSQL the Unix socket that it has in its image, if a health check or its own configuration file may need that.
func addSockets(options *container.Options, args []string) {
	settings := &options.Settings
	ownFile := slices.ContainsFunc(args, func(arg string) bool {
		return strings.Contains(arg, "config_file=") || strings.Contains(arg, "config-file=")
	})
	switch {
	case ownFile:
		settings.Args = []string{"-c", "data_directory=/data"}
	case options.Check != nil:
		settings.Args = []string{"-c", "unix_socket_directories=" + strings.Join(socketFolders, ",")}
	default:
		return
	}
	settings.ArgsRule = semantics.PostgresSocket
	if !ownFile && settings.Health == nil { // only the checks of recovery need it
		settings.ArgsRule = semantics.BaselineComparison
	}
	for _, folder := range socketFolders { // like postmaster.pid, a lock file that a power loss has emptied would keep it from starting
		settings.AddFile(settings.ArgsRule, folder+"/.s.PGSQL.5432.lock", "100\n")
	}
}

// initFolder is where the image of PostgreSQL looks for the scripts that prepare a new database.
const initFolder = "/docker-entrypoint-initdb.d"

// postgres has the user, the database and the results of the scripts that the image would have.
func postgres(server servers.Server, s *project.Service) servers.Server {
	user := cmp.Or(setting(s, "POSTGRES_USER"), "postgres")
	database := cmp.Or(setting(s, "POSTGRES_DB"), user)
	inInitFolder := func(path string) bool { return strings.HasPrefix(path+"/", initFolder+"/") }
	hasScripts := slices.ContainsFunc(s.Binds, func(b project.Bind) bool { return inInitFolder(b.Target) }) ||
		slices.ContainsFunc(slices.Collect(maps.Keys(s.Files)), inInitFolder)
	if user == "postgres" && database == user && !hasScripts {
		return server
	}
	sh := guest.Installed("/bin/sh")
	if hasScripts {
		sh = guest.Installed("/bin/bash")
	}
	sh.Image, sh.Mounts, sh.Files = server.Image, server.Mounts, s.Files
	sh.Env = withDefaults([]string{
		"PATH=" + filepath.Dir(server.Program.Internals().Executable()) + ":/usr/bin:/bin",
		"POSTGRES_USER=" + user, "POSTGRES_DB=" + database, "PGHOST=127.0.0.1", "PGDATA=/data",
	}, s.Env...)
	options := container.Options{Name: "its initialization", Hostname: s.Name, Binds: bindsOf(s)}
	server.Image = sh.Internals().InContainer(options).Prepared("-e", "-c", initPostgres)
	return server
}

// setting is a variable of the image, which may also name a secret.
func setting(s *project.Service, name string) string {
	value, _ := lookUp(s.Env, name)
	file, _ := lookUp(s.Env, name+"_FILE")
	return cmp.Or(value, strings.TrimRight(s.Files[file], "\n"))
}

const initPostgres = `
pg_ctl -w -s -l /dev/null start
sql() { psql -X -q -v ON_ERROR_STOP=1 "$@"; }
sql -U postgres -v user="$POSTGRES_USER" -v db="$POSTGRES_DB" <<'END'
` + pgsetup.CreateUser + pgsetup.CreateDatabase + `END
load() { sql -U "$POSTGRES_USER" -d "$POSTGRES_DB" "$@"; }
for file in ` + initFolder + `/*; do
	case $file in
	*.sh) if [ -x "$file" ]; then "$file"; else . "$file"; fi ;;
	*.sql) load -f "$file" ;;
	*.sql.gz) gzip -dc "$file" >/tmp/script.sql; load -f /tmp/script.sql ;;
	*.sql.xz) xz -dc "$file" >/tmp/script.sql; load -f /tmp/script.sql ;;
	*.sql.zst) zstd -dc "$file" >/tmp/script.sql; load -f /tmp/script.sql ;;
	esac
done
rm -f /tmp/script.sql
pg_ctl -w -s stop
`
