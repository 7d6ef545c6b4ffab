package project

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/lazyregexp"
)

// splitImage returns the repository of an image without its registry, and its tag.
func splitImage(image string) (repository, tag string) {
	image, _, _ = strings.Cut(image, "@")
	if first, rest, ok := strings.Cut(image, "/"); ok && (strings.ContainsAny(first, ".:") || first == "localhost") {
		image = rest
	}
	repository, tag, _ = strings.Cut(image, ":")
	return repository, tag
}

// A Version is that of a server, such as "7.2.4", or its first numbers. The empty one stands for any.
type Version string

// Major is the first number, or 0.
func (v Version) Major() int {
	first, _, _ := strings.Cut(string(v), ".")
	major, _ := strconv.Atoi(first)
	return major
}

// Includes reports whether another version begins with the numbers of v.
func (v Version) Includes(other Version) bool {
	return v == "" || strings.HasPrefix(string(other)+".", string(v)+".")
}

var tagVersion = lazyregexp.New(`^\d+(?:\.\d+)*`)

// official returns the server of an official image, from any registry or mirror, and the version in its tag.
func official(image string) (server string, version Version) {
	repository, tag := splitImage(image)
	dir, name := path.Split(repository)
	if name != Postgres && name != Redis || dir != "" && path.Base(dir) != "library" {
		return "", ""
	}
	return name, Version(tagVersion.FindString(tag))
}

// lookAlike returns the server that another image resembles, and how they differ. None of them stands for
// the installed server unless the user says so.
func lookAlike(image string) (server, difference string) {
	repository, _ := splitImage(image)
	has := func(words ...string) bool {
		return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(repository, word) })
	}
	switch name := path.Base(repository); {
	case has("exporter", "commander", "insight", "backup", "postgrest", "sentinel", "cluster", "repmgr"):
		return "", ""
	case has("postgis", "timescale", "pgvector", "pgvecto", "citus", "paradedb"):
		return Postgres, "has extensions that the installed PostgreSQL may lack"
	case name == "postgres" || name == "postgresql" || name == "pgautoupgrade":
		return Postgres, "may have other variables and defaults than the official image"
	case has("redis-stack", "redismod", "redisearch", "rejson"):
		return Redis, "has modules that the installed Redis lacks"
	case has("valkey", "keydb", "dragonfly"):
		return Redis, "is another server than Redis, and may fail in other ways"
	case name == Redis:
		return Redis, "may have other variables and defaults than the official image"
	default:
		return "", ""
	}
}

func (s *service) refuseImage() {
	server, difference := lookAlike(s.config.Image)
	if server == "" {
		s.refuse("image", fmt.Sprintf("%s is not run without x-sim.images, and only postgres and redis stand for installed servers; "+
			"set that key, give the service a command that starts an installed program, or leave it out", s.config.Image), leaveOut)
		return
	}
	s.refuse("image", fmt.Sprintf("%s %s; name %s if the installed server can stand in for it", s.config.Image, difference, server), "image: "+server)
}

// programs are the executables of the servers.
var programs = map[string]string{Postgres: "postgres", Redis: "redis-server"}

// readCommand sets the command, and the image if the service runs its server.
func (s *service) readCommand() {
	if slices.Equal(s.config.Entrypoint, []string{""}) { // as in Docker, it clears that of the image
		s.config.Entrypoint = []string{}
	}
	s.Command = append([]string(nil), slices.Concat(s.config.Entrypoint, s.config.Command)...)
	server, version := official(s.config.Image)
	if server == "" {
		return
	}
	words := s.Command
	if script, ok := shellScript(words); ok {
		if !startsServer(server, words) {
			return
		}
		words, ok = splitScript(script, s.env)
		if !ok || !isServer(server, unwrap(words)) {
			s.refuse("command", "a script cannot start the installed server; give only its arguments, and move other steps to a setup job",
				s.plainServer(server))
			words = nil
		}
	}
	words = unwrap(words)
	switch {
	case isServer(server, words):
		words = words[1:]
	case len(words) == 0 || strings.HasPrefix(words[0], "-") || server == Redis && strings.HasSuffix(words[0], ".conf"):
	case len(s.config.Entrypoint) > 0 && isServer(server, s.config.Command):
		s.refuse("entrypoint", "a script cannot start the installed server; move its steps to a setup job", "entrypoint: !reset null")
	default:
		return
	}
	s.Image, s.Version = server, version
	s.Command = append([]string(nil), words...)
	if server == Postgres && s.env["POSTGRES_INITDB_ARGS"] != "" {
		s.note("environment", "POSTGRES_INITDB_ARGS is ignored, and the database has the C locale")
	}
	if s.config.Build != nil {
		s.note("build", "the installed server runs, without what the Dockerfile adds")
	}
}

func (s *service) plainServer(server string) string {
	if s.config.Entrypoint != nil {
		return "entrypoint: !reset null\ncommand: " + programs[server]
	}
	return "command: " + programs[server]
}

// isServer also knows the forks of Redis, whose commands remain when SimFile replaces their image.
func isServer(server string, words []string) bool {
	if len(words) == 0 {
		return false
	}
	program := path.Base(words[0])
	return program == programs[server] || server == Redis && (program == "valkey-server" || program == "keydb-server")
}

// unwrap drops the words before a program that only pass control to it.
func unwrap(words []string) []string {
	for len(words) > 0 && (words[0] == "exec" || path.Base(words[0]) == "docker-entrypoint.sh") {
		words = words[1:]
	}
	return words
}

// shellScript returns the script of a command such as sh -c SCRIPT.
func shellScript(words []string) (string, bool) {
	if len(words) < 3 || !slices.Contains([]string{"sh", "bash", "ash", "dash"}, path.Base(words[0])) {
		return "", false
	}
	i := slices.IndexFunc(words[1:len(words)-1], func(word string) bool {
		return strings.HasPrefix(word, "-") && !strings.HasPrefix(word, "--") && strings.Contains(word, "c")
	})
	return words[i+2], i >= 0
}

var commandWord = lazyregexp.New(`(?:^|[;&|(\n])\s*(?:(?:exec|then|else|do|(?:gosu|su-exec)\s+\S+|\S*entrypoint\.sh|\w+=\S*)\s+)*([^\s;&|()]+)`)

// startsServer reports whether a command, or a step of its script, is the server.
func startsServer(server string, words []string) bool {
	script, ok := shellScript(words)
	if !ok {
		return isServer(server, unwrap(words))
	}
	return slices.ContainsFunc(commandWord.FindAllStringSubmatch(script, -1), func(match []string) bool { return isServer(server, match[1:]) })
}

var (
	shellPiece    = lazyregexp.New("'[^']*'|\"[^\"\\\\`]*\"|[ \t]+|[^\\s'\"\\\\`;&|<>()*?#~]+")
	positional    = lazyregexp.New(`\$\{?\d`)
	shellVariable = lazyregexp.New(`\$(?:\w+|\{\w+(?::-[^${}]*)?\})`)
)

// splitScript returns the words of a script that is one command, with only quotes and plain variables.
func splitScript(script string, env map[string]string) (words []string, ok bool) {
	script = strings.TrimSpace(strings.ReplaceAll(script, "\\\n", ""))
	pieces := shellPiece.FindAllString(script, -1)
	if strings.Join(pieces, "") != script || len(pieces) > maxEntries {
		return nil, false
	}
	open := false // the last word may go on
	extend := func(text string) {
		if !open {
			words = append(words, "")
		}
		words[len(words)-1] += text
		open = true
	}
	for _, piece := range pieces {
		text, plain := expandShell(piece, env)
		plain = plain && !positional.MatchString(piece)
		switch {
		case piece[0] == '\'':
			extend(piece[1 : len(piece)-1])
		case !plain:
			return nil, false
		case piece[0] == '"':
			extend(text[1 : len(text)-1])
		default:
			for i, field := range strings.Split(strings.ReplaceAll(text, "\t", " "), " ") {
				open = open && i == 0
				if field != "" {
					extend(field)
				}
			}
		}
	}
	return words, true
}

// expandShell replaces $NAME, ${NAME} and ${NAME:-DEFAULT}, and reports whether the text has no other $.
func expandShell(text string, env map[string]string) (string, bool) {
	size := 0
	expanded := shellVariable.ReplaceAllStringFunc(text, func(variable string) string {
		name, fallback, _ := strings.Cut(strings.Trim(variable, "${}"), ":-")
		size += len(env[name])
		if size > maxExpansion {
			return ""
		}
		return cmp.Or(env[name], fallback)
	})
	return expanded, size <= maxExpansion && !strings.Contains(shellVariable.ReplaceAllString(text, ""), "$")
}

// maxExpansion bounds what variables add to one word.
const maxExpansion = 4096
