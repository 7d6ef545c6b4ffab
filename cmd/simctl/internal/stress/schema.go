package stress

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"distsim/cmd/simctl/internal/pgsetup"
	"distsim/internal/lazyregexp"
)

// A schemaFile is a script for psql.
type schemaFile struct{ name, text string }

// readSchema takes files, and folders of migrations.
func readSchema(paths []string) (all []schemaFile, err error) {
	for _, path := range paths {
		names, err := schemaNames(path)
		if err != nil {
			return nil, fmt.Errorf("--schema: %w", err)
		}
		for _, name := range names {
			text, err := os.ReadFile(name)
			if err != nil {
				return nil, fmt.Errorf("--schema: %w", err)
			}
			all = append(all, schemaFile{name, withoutRollback(string(text))})
		}
	}
	return all, nil
}

// The comments with which goose, sql-migrate, dbmate and tern divide a migration.
var (
	migrationUp   = lazyregexp.New(`(?i)^-- *(\+goose +|\+migrate +|migrate:)up\b`)
	migrationDown = lazyregexp.New(`(?i)^-- *(\+goose +|\+migrate +|migrate:)down\b|^---- create above / drop below ----`)
)

// withoutRollback empties the lines that undo a migration. The others keep their numbers.
func withoutRollback(text string) string {
	lines := strings.Split(text, "\n")
	undoes := false
	for i, line := range lines {
		undoes = migrationDown.MatchString(line) || undoes && !migrationUp.MatchString(line)
		if undoes {
			lines[i] = ""
		}
	}
	return strings.Join(lines, "\n")
}

func schemaNames(path string) (names []string, err error) {
	if info, err := os.Stat(path); err != nil || !info.IsDir() {
		return []string{path}, err
	}
	entries, err := os.ReadDir(path)
	for _, entry := range entries {
		if name := entry.Name(); strings.HasSuffix(name, ".sql") && !strings.HasSuffix(name, ".down.sql") {
			names = append(names, filepath.Join(path, name))
		}
	}
	if err == nil && names == nil {
		err = fmt.Errorf("the folder %s has no file *.sql", path)
	}
	return names, err
}

// A setupScript creates users with their passwords and databases, and loads the schema into each database.
type setupScript struct {
	lines   []string
	origins map[int]string // file:line, by the number of a line of the schema
}

// setPassword takes a password, which it writes in hex so that it needs no quoting, and the name of a user.
const setPassword = `SET password_encryption = 'scram-sha-256';
SELECT convert_from('\x%x', 'UTF8') AS password \gset
ALTER ROLE "%s" PASSWORD :'password';`

func newSetupScript(endpoints []endpoint, schema []schemaFile) *setupScript {
	s := &setupScript{origins: map[int]string{}}
	users, databases := map[string]bool{}, map[string]bool{}
	var owned []endpoint
	for _, e := range endpoints {
		if schema == nil && e.user == "postgres" && e.database == "postgres" {
			continue
		}
		s.add(fmt.Sprintf("\\set user '%s'\n\\set db '%s'", e.user, e.database), "")
		if !users[e.user] {
			s.add(pgsetup.CreateUser, "")
		}
		if !databases[e.database] {
			s.add(pgsetup.CreateDatabase, "")
			owned = append(owned, e)
		}
		users[e.user], databases[e.database] = true, true
	}
	for _, e := range endpoints {
		if e.checksPassword(endpoints) {
			s.add(fmt.Sprintf(setPassword, e.password, e.user), "")
		}
	}
	for _, e := range owned {
		for _, file := range schema {
			s.add(fmt.Sprintf(`\connect "%s" "%s"`, e.database, e.user), "") // each file has a session of its own
			s.add(file.text+"\n;", file.name)
		}
	}
	return s
}

func (s *setupScript) add(text, file string) {
	for i, line := range strings.Split(text, "\n") {
		s.lines = append(s.lines, line)
		if file != "" {
			s.origins[len(s.lines)] = fmt.Sprintf("%s:%d", file, i+1)
		}
	}
}

func (s *setupScript) String() string { return strings.Join(s.lines, "\n") }

var psqlError = lazyregexp.New(`\n +psql:[^:\s]+:(\d+): ((?:ERROR|error).*)`)

// explain names the user's file if that has caused an error.
func (s *setupScript) explain(err error) error {
	m := psqlError.FindStringSubmatch(err.Error())
	if m == nil {
		return fmt.Errorf("--with postgres: %w", err)
	}
	line, _ := strconv.Atoi(m[1]) // digits
	if s.origins[line] == "" {
		return fmt.Errorf("--with postgres: %s", m[2])
	}
	return fmt.Errorf("--schema: %s: %s", s.origins[line], m[2])
}
