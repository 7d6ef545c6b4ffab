package child

import (
	"cmp"
	"slices"
	"strings"
)

// WithoutJSON returns an environment for the go command whose GOFLAGS lack -json. A user sets that flag for go test,
// but it also changes what go list, go env and go build print, and keeps go mod edit from writing.
func WithoutJSON(env []string) []string {
	var set string
	for _, v := range env {
		if value, ok := strings.CutPrefix(v, "GOFLAGS="); ok {
			set = value
		}
	}
	flags := strings.Fields(cmp.Or(set, configured("GOFLAGS")))
	if !slices.ContainsFunc(flags, isJSONFlag) {
		return env
	}
	rest := strings.Join(slices.DeleteFunc(flags, isJSONFlag), " ")
	return append(slices.Clip(env), "GOFLAGS="+rest+" ") // an empty one would not override go env -w
}

func isJSONFlag(flag string) bool {
	name, _, _ := strings.Cut(flag, "=")
	return name == "-json" || name == "--json"
}
