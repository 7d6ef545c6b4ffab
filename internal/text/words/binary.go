package words

import (
	"fmt"
	"hash/crc32"
	"slices"
	"strings"
	"unicode/utf8"

	"distsim/internal/lazyregexp"
)

var (
	// bytesOfPacket is how the text of a packet has binary data: hexadecimal digits and printable runs, in parentheses. It may be cut.
	bytesOfPacket = lazyregexp.New(`\((?:"[^"]*" )*0x[0-9a-f]+…?(?: (?:0x[0-9a-f]+|"[^"]*")…?)*…?\)?`)
	printableRun  = lazyregexp.New(`"[^"]*"`)
	readableRun   = lazyregexp.New(`^"([\w.:/@#-]+|.{8,})"$`)

	// bytesOfLine is binary data in a log line: with escapes, or as it is.
	bytesOfLine = lazyregexp.New(`(?:[^\s"\\]{0,3}\\(?:x[0-9a-f]{2}|u00[01][0-9a-f])){3,}|(?:\S{0,3}[\x00-\x08\x0e-\x1a\x{fffd}]){3,}`)

	// onlyBytes is the text of a packet of an unknown binary protocol.
	onlyBytes = lazyregexp.New(`^\(?((0x[0-9a-f]+|"[^"]*"?)…? ?)+\)?$`)

	// wholePacket is such a text that has all of its bytes.
	wholePacket = lazyregexp.New(`^((0x[0-9a-f]+|"[^"]*")( |$))+$`)

	binaryTag = lazyregexp.New(`\(binary(#[0-9a-f]{4})?`)
)

// fewDigits are those of a number of 64 bits, with what surrounds them.
const fewDigits = 20

// ByLength replaces the hexadecimal text of a packet with its length and its readable parts, unless it is as short as a number.
func ByLength(text string) string {
	if !strings.Contains(text, "0x") {
		return text
	}
	parts := Split(text)
	for i, part := range parts {
		numbers := printableRun.ReplaceAllString(part, "")
		digits := len(strings.NewReplacer("0x", "", " ", "").Replace(numbers))
		if !wholePacket.MatchString(part) || digits == 0 || len(part) <= fewDigits {
			continue
		}
		size, readable := digits/2, ""
		for _, run := range printableRun.FindAllString(part, -1) {
			size += utf8.RuneCountInString(run) - len(`""`)
			if readableRun.MatchString(run) {
				readable += " " + run
			}
		}
		parts[i] = fmt.Sprintf("%d B%s", size, readable)
	}
	return strings.Join(parts, "; ")
}

// withoutBinary replaces all but short binary data with a tag that is the same for equal data, and its readable parts.
func withoutBinary(text string) string {
	if !mayHaveBytes(text) {
		return text
	}
	tag := func(data string) string {
		return fmt.Sprintf("(binary#%04x", uint16(crc32.ChecksumIEEE([]byte(data))))
	}
	text = bytesOfPacket.ReplaceAllStringFunc(text, func(data string) string {
		if len(printableRun.ReplaceAllString(data, "")) <= fewDigits {
			return data
		}
		short := tag(data)
		for _, run := range printableRun.FindAllString(data, -1) {
			if readableRun.MatchString(run) {
				short += " " + run
			}
		}
		return short + ")"
	})
	return bytesOfLine.ReplaceAllStringFunc(text, func(data string) string { return tag(data) + ")" })
}

// mayHaveBytes spares most texts the expressions above, which are slow.
func mayHaveBytes(text string) bool {
	return strings.Contains(text, "0x") || strings.ContainsFunc(text, func(r rune) bool { return r == '\\' || r < ' ' || r == utf8.RuneError })
}

// Binary reports whether a text has hardly anything to read.
func Binary(text string) bool {
	const fewLetters = 4
	if onlyBytes.MatchString(text) {
		return !slices.ContainsFunc(printableRun.FindAllString(text, -1), readableRun.MatchString)
	}
	if !mayHaveBytes(text) && !strings.Contains(text, "(binary") {
		return false
	}
	rest := binaryTag.ReplaceAllString(bytesOfPacket.ReplaceAllStringFunc(withoutBinary(text), func(data string) string {
		return strings.Join(printableRun.FindAllString(data, -1), " ")
	}), "")
	letters := 0
	for _, r := range rest {
		if inWord(r) {
			letters++
		}
	}
	return rest != text && letters < fewLetters
}

// OnlyBytes reports whether a text is that of a packet of an unknown binary protocol.
func OnlyBytes(text string) bool { return onlyBytes.MatchString(text) }
