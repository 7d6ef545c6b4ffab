package guests

import "strings"

// Recovered comes before the value of a panic in a warning.
const Recovered = ", which net/http recovered: "

// SameWarning reports whether two warnings count as one. The value of a panic may differ from run to run.
func SameWarning(a, b string) bool {
	a, _, _ = strings.Cut(a, Recovered)
	b, _, _ = strings.Cut(b, Recovered)
	return a == b
}
