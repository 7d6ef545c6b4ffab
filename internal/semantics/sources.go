package semantics

import "embed"

// Sources are the files that the overlay copies into a guest's standard library.
//
//go:embed semantics.go rules.go
var Sources embed.FS
