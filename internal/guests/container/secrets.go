package container

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"unicode"
)

// A Secret is a value that the record of a run must not have.
type Secret struct {
	Name  string
	Value []byte // not empty

	IsWord    bool // it is so short that it is masked only where no letter or digit adjoins it
	IsElement bool // it is only an element of a list
}

// index is where a text first has the secret at or after an offset, or -1.
func (s Secret) index(text []byte, from int) int {
	for {
		i := bytes.Index(text[from:], s.Value)
		if i < 0 {
			return -1
		}
		i += from
		if !s.IsWord || !continuesWord(text, i-1) && !continuesWord(text, i+len(s.Value)) {
			return i
		}
		from = i + 1
	}
}

func continuesWord(text []byte, i int) bool {
	return i >= 0 && i < len(text) && text[i] <= unicode.MaxASCII && (unicode.IsLetter(rune(text[i])) || unicode.IsDigit(rune(text[i])))
}

// HasWord reports whether a text has another with no letter or digit next to it. Every text has the empty one.
func HasWord(text, word string) bool {
	return word == "" || Secret{Value: []byte(word), IsWord: true}.index([]byte(text), 0) >= 0
}

// replace returns a copy of a text with another in place of the secret.
func (s Secret) replace(text, with []byte) (replaced []byte) {
	from := 0
	for i := s.index(text, 0); i >= 0; i = s.index(text, from) {
		replaced = append(append(replaced, text[from:i]...), with...)
		from = i + len(s.Value)
	}
	return append(replaced, text[from:]...)
}

// Secrets lists the longest values first, since one may contain another.
type Secrets []Secret

// Mask replaces each value in a text by the name of its secret. It does not change its argument.
func (all Secrets) Mask(text []byte) []byte {
	for _, s := range all {
		if s.index(text, 0) >= 0 {
			text = s.replace(text, []byte("<"+s.Name+">"))
		}
	}
	return text
}

// MaskString is Mask for a string.
func (all Secrets) MaskString(text string) string {
	if len(all) == 0 {
		return text
	}
	return string(all.Mask([]byte(text)))
}

// Blank returns a copy of a message with asterisks in place of each value, so that its lengths stay valid.
// It returns nil if the message has no secret.
func (all Secrets) Blank(message []byte) (blanked []byte) {
	const shortest = 4 // the decoders of protocols need words such as GET and Z
	for _, s := range all {
		if len(s.Value) >= shortest && s.index(message, 0) >= 0 {
			message = s.replace(message, bytes.Repeat([]byte{'*'}, len(s.Value)))
			blanked = message
		}
	}
	return blanked
}

// ShortDigest has 16 bits. That nearly always shows a change, but countless wrong guesses of a value match it too.
func ShortDigest(data []byte) string { return fmt.Sprintf("sha256-%.2x", sha256.Sum256(data)) }
