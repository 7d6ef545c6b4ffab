package guests

import (
	"bytes"
	"slices"
	"strings"
)

// beforePasswords are the commands of text protocols whose next word may be one.
var beforePasswords = []string{"AUTH", "AUTHENTICATE", "LOGIN", "PASS", "PASSWORD"}

// FirstWords returns the words with which a request begins, such as "COMMIT", "evalsha" or "POST /orders". It
// returns at most two, and "" if the first bytes have none. Plans and reports show them, so they end before the password of a known command.
func FirstWords(data []byte) string {
	const header, reach, least, most = 5, 16, 3, 24
	if len(data) > header && data[1] == 0 && data[2] == 0 { // a tag and a length, whose last byte may look like a letter
		if isPassword := data[0] == 'p' && bytes.IndexByte(data[header:], 0) == len(data)-header-1; isPassword {
			return ""
		}
		data = data[header:]
	}
	start := bytes.IndexFunc(data[:min(len(data), reach)], isLetter)
	if start < 0 {
		return ""
	}
	data = data[start:min(len(data), start+most)]
	end := wordEnd(data, 0)
	if end < least {
		return ""
	}
	if slices.Contains(beforePasswords, strings.ToUpper(string(data[:end]))) {
		return string(data[:end])
	}
	next := len(data) - len(bytes.TrimLeft(data[end:], " /"))
	if second := wordEnd(data, next); next > end && second >= next+least {
		end = second
	}
	return string(data[:end])
}

// wordEnd returns where the letters that begin at start end. If a digit follows they are part of an id, and it returns start.
func wordEnd(data []byte, start int) int {
	end := start
	for end < len(data) && isLetter(rune(data[end])) {
		end++
	}
	if end < len(data) && '0' <= data[end] && data[end] <= '9' {
		return start
	}
	return end
}

func isLetter(r rune) bool { return 'a' <= r && r <= 'z' || 'A' <= r && r <= 'Z' }
