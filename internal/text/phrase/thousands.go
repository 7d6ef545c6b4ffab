package phrase

import "strconv"

// Thousands prints a count with a comma between groups of three digits: 281,733.
func Thousands[T ~int | ~uint64](n T) string {
	text := strconv.FormatUint(uint64(n), 10)
	for i := len(text) - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}
