package guests

import (
	"slices"
	"strings"
	"unicode"
)

// NamesCredential reports whether the name of a header, a parameter or a variable says that its value is a credential.
func NamesCredential(name string) bool {
	name = strings.ToLower(name)
	if strings.Contains(name, "idempot") || strings.Contains(name, "fenc") { // reports depend on these keys and tokens
		return false
	}
	return slices.ContainsFunc(strings.FieldsFunc(name, func(r rune) bool { return !unicode.IsLetter(r) }), func(word string) bool {
		ends := func(ending string) bool {
			return strings.HasSuffix(word, ending) || strings.HasSuffix(word, ending+"s")
		}
		return slices.Contains(credentialWords, word) || slices.ContainsFunc(credentialEndings, ends)
	})
}

var (
	credentialWords   = strings.Fields("auth authentication authorization dsn jwt pass pat pin pw pwd salt session sessionid sig")
	credentialEndings = strings.Fields("cookie credential key passphrase passwd password secret signature token")
)
