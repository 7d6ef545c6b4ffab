package guesttrace

import (
	"encoding/json"
	"slices"
	"strings"

	"distsim/internal/lazyregexp"
)

// timestamp is how most loggers begin a line. Its record has the time already.
var timestamp = lazyregexp.New(`^(?:` + postgresPrefix + `|` + redisPrefix + `|(time=|\[\d+\] )?\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d\S*)\s+`)

// prefixed is a timestamp after the name of a library, or within brackets as Celery has it.
var prefixed = lazyregexp.New(`^([\w.-]+: |\[)\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d[.,\d]*:? `)

// bracketed is a timestamp and further fields in brackets, as Gunicorn and Dramatiq have them. The last is the level.
var bracketed = lazyregexp.New(`^\[\d{4}-\d\d-\d\d \d\d:[^\]]*\](?: \[[^\]]*\])*? (\[(?:DEBUG|INFO|WARNING|ERROR|CRITICAL)\]) `)

const (
	postgresPrefix = `\d{4}-\d\d-\d\d \d\d:\d\d:[\d.]+ [A-Z]{3,4} \[\d+\]`
	redisPrefix    = `\d+:[MSCX] \d\d \w{3} \d{4} \d\d:\d\d:[\d.]+ [-.*#]`
)

// Message is a guest's log line without what its logger puts before the message.
func Message(line string) string {
	if plain, ok := fromJSON(line); ok {
		return strings.TrimSpace(plain)
	}
	if prefix := bracketed.FindStringSubmatch(line); prefix != nil {
		return prefix[1] + " " + line[len(prefix[0]):]
	}
	return prefixed.ReplaceAllString(timestamp.ReplaceAllString(line, ""), "$1")
}

// The keys of slog, zap, zerolog, logrus and hclog, without hclog's @.
var (
	messageKeys  = []string{"msg", "message"}
	unquotedKeys = []string{"time", "ts", "timestamp", "caller", "source", "stacktrace"}
)

// fromJSON writes a structured log line as its level and message, followed by its other fields.
func fromJSON(text string) (plain string, ok bool) {
	d := json.NewDecoder(strings.NewReader(text))
	if open, _ := d.Token(); open != json.Delim('{') {
		return "", false
	}
	var level, message, fields string
	for d.More() {
		token, _ := d.Token()
		var raw json.RawMessage
		if d.Decode(&raw) != nil { // a long line is cut
			break
		}
		key, _ := token.(string)
		value := string(raw)
		_ = json.Unmarshal(raw, &value) // only a string loses its quotes
		switch key = strings.TrimPrefix(key, "@"); {
		case slices.Contains(messageKeys, key):
			message, ok = value, true
		case key == "level":
			level = strings.ToUpper(value)
		case !slices.Contains(unquotedKeys, key):
			fields += " " + key + "=" + value
		}
	}
	return level + " " + message + fields, ok
}

// Killed begins the log line that names the victim of a kill_child.
const Killed = "distsim: a fault kills "

// Unsupported ends the log line about a system call that is not simulated.
const Unsupported = " is not supported in a guest, and has failed"
