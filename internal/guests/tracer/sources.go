package tracer

import "embed"

// Sources are the Go files of this package. A cached image is good only for the code that has prepared it.
//
//go:embed *.go
var Sources embed.FS
