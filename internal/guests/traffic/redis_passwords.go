package traffic

import (
	"slices"
	"strings"

	"distsim/internal/lazyregexp"
)

// passwordSettings are those of CONFIG and SENTINEL whose value is one.
var passwordSettings = []string{"requirepass", "masterauth", "primaryauth", "auth-pass", "sentinel-pass", "tls-key-file-pass", "tls-client-key-file-pass"}

// isPassword reports whether the next element of a command is one, or of a reply, such as that to CONFIG GET.
func (v *redisValue) isPassword(word string, inCommand bool) bool {
	name, last := v.head[0], v.tail[1]
	switch {
	case word == "":
		return false
	case !inCommand, name == "config" && v.head[1] == "set", name == "sentinel":
		return slices.Contains(passwordSettings, last)
	case name == "acl" && v.head[1] == "setuser":
		return v.size > 2 && strings.IndexByte("><#!", word[0]) >= 0
	case name == "migrate":
		const options = 6 // their position
		return v.size > options && last == "auth" || v.size > options+1 && v.tail[0] == "auth2"
	}
	return name == "auth" || name == "hello" && (last == "auth" || v.tail[0] == "auth")
}

// afterAuth finds what follows AUTH, which HELLO may have too.
var afterAuth = lazyregexp.New(`(?i)\b(AUTH) .*`)

// inlineCommand reads one as a person types it. Its text ends at a password, which may have blanks.
func inlineCommand(line string) (v redisValue) {
	shown, rest := line, line
	for field := range strings.FieldsSeq(line) {
		at := strings.Index(rest, field)
		word := keyword([]byte(strings.Trim(field, `"'`)))
		if shown == line && v.isPassword(word, true) {
			shown = line[:len(line)-len(rest)+at] + hidden
		}
		v.add(redisValue{word: word}, "")
		rest = rest[at+len(field):]
	}
	v.text = shown
	return v
}

// hideInInlineCommands is for the lines that a client sends before Redis is recognized.
func hideInInlineCommands(data []byte) []byte {
	lines := strings.Split(string(data), "\n")
	for i := range lines[:len(lines)-1] {
		line := strings.TrimSuffix(lines[i], "\r")
		lines[i] = inlineCommand(line).text + lines[i][len(line):]
	}
	return []byte(strings.Join(lines, "\n"))
}

// quotedPasswords find those in errors and in the output of MONITOR. Their groups stay.
var quotedPasswords = []lazyregexp.Regexp{
	lazyregexp.New("(?i)^(ERR unknown command .*?\\b(?:auth2?|setuser|" + strings.Join(passwordSettings, "|") + ")['`]?),? .*()"),
	lazyregexp.New(`^(ERR Error in ACL SETUSER modifier) '[><#!].*'(: )`),
	lazyregexp.New(`(?i)^(ERR Invalid argument) '.*'( for [A-Z ]+ '(?:` + strings.Join(passwordSettings, "|") + `)')`),
	lazyregexp.New(`(?i)^(\d+\.\d+ \[.*?\] (?:"auth"|"(?:hello|migrate)" .*?"auth2?")) .*()`),
}

// hideInStatus hides the passwords that a status or an error quotes.
func hideInStatus(text string) string {
	for _, quoted := range quotedPasswords {
		text = quoted.ReplaceAllString(text, "$1 "+hidden+"$2")
	}
	return text
}
