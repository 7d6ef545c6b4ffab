package servers

import (
	"cmp"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/guests/container"
)

// Installed is the server with an executable, without a schema or settings. It is for simctl, and not part of the API.
func Installed(executable container.Executable) Server {
	path := string(executable)
	if filepath.Base(path) == "redis-server" {
		return redisServer(installation{path: path})
	}
	return postgres(postgresAt(path), noLocale, "")
}

// An installation is where a server is on the real machine.
type installation struct {
	path    string // of the executable
	missing error
}

func findRedis() installation {
	path, err := exec.LookPath("redis-server")
	if err != nil {
		return installation{"redis-server", errors.New("servers: Redis is not installed; run apt-get install redis-server, or put redis-server in PATH")}
	}
	return installation{path: path} // a link stays unresolved, because Redis looks at its own name
}

// debianPostgres has a folder for each major version, none of which is in PATH.
const debianPostgres = "/usr/lib/postgresql"

// findPostgres looks in PATH, and then for the latest version below a folder.
func findPostgres(versions string) installation {
	if path, err := exec.LookPath("postgres"); err == nil {
		return postgresAt(path)
	}
	found, _ := filepath.Glob(filepath.Join(versions, "*", "bin", "postgres"))
	if len(found) == 0 {
		return installation{"postgres", errors.New("servers: PostgreSQL is not installed; run apt-get install postgresql, or put postgres in PATH")}
	}
	version := func(path string) float64 {
		v, _ := strconv.ParseFloat(filepath.Base(prefix(path)), 64)
		return v
	}
	return installation{path: slices.MaxFunc(found, func(a, b string) int { return cmp.Compare(version(a), version(b)) })}
}

func postgresAt(path string) installation {
	resolved, _ := filepath.EvalSymlinks(path) // initdb is beside the real file
	return installation{path: cmp.Or(resolved, path)}
}

// prefix returns PREFIX for PREFIX/bin/NAME.
func prefix(executable string) string { return filepath.Dir(filepath.Dir(executable)) }

// mounts lists the folders of an installation that a guest would not see otherwise, such as those of a conda prefix.
func (in installation) mounts() (folders []string) {
	if in.missing != nil || prefix(in.path) == "/" || strings.HasPrefix(in.path, "/usr/") {
		return nil
	}
	for _, name := range []string{filepath.Base(filepath.Dir(in.path)), "lib", "lib64", "share"} {
		folder := filepath.Join(prefix(in.path), name)
		if _, err := os.Stat(folder); err == nil {
			folders = append(folders, folder)
		}
	}
	return folders
}
