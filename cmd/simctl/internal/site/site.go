// Package site makes a static web site of lessons and scenarios. Its runs happen in the visitor's
// browser: the program that writes the site is compiled again, to WebAssembly.
//
// [Compile] builds the simulator, and [Files] returns the site for it.
//
// Any web server will do, under any path and without configuration. The Content Security Policy lets
// the page ask only its own origin. Texts go onto the page as text.
//
// Contents: site.go the files · content.go what they list · compile.go the simulator ·
// engine/ what the simulator answers · src/ the pages, in TypeScript: main.ts first ·
// dist/ what `go run -C .ci/bundle .` makes of them.
package site

import (
	"bytes"
	"crypto/sha256"
	"embed"
	"fmt"
	"slices"
)

// File is one of a site. All are in one folder.
type File struct {
	Name string
	Data []byte
}

// Index is the file that a visitor opens.
const Index = "index.html"

const generator = `<meta name="generator" content="simctl site">`

// index takes the version of the other files. They are asked for under it, so that no cache mixes two sites.
const index = `<!doctype html>
<html lang="en" data-version="%[1]x"><head><meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; connect-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'none'">
<meta name="viewport" content="width=device-width,initial-scale=1">
<meta name="referrer" content="no-referrer">
` + generator + `
<title>distsim</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="site.css?%[1]x"></head>
<body><main id="page"><p class="problem">Loading. This site needs JavaScript and a web server such as 'simctl serve'.</p></main>
<script src="site.js?%[1]x"></script></body></html>
`

//go:embed dist
var dist embed.FS

// Files are those of a site, Index first. With a nil Simulator they are those of simctl serve: the page
// sends its requests to the server.
func Files(c Content, s *Simulator) ([]File, error) {
	content, err := c.encode()
	if err != nil {
		return nil, err
	}
	files, worker := []File{{"site.json", content}}, "relay.js"
	if s != nil {
		files, worker = append(files, File{"simulator.wasm.gz", s.wasm}, File{"wasm_exec.js", s.runtime}), "worker.js"
	}
	for _, f := range []struct{ name, source string }{{"site.js", "site.js"}, {"site.css", "site.css"}, {"worker.js", worker}} {
		data, err := dist.ReadFile("dist/" + f.source)
		if err != nil {
			return nil, err
		}
		files = append(files, File{f.name, data})
	}
	files = append(files, c.images()...)
	version := sha256.New()
	for _, f := range files {
		version.Write(f.Data)
	}
	return slices.Insert(files, 0, File{Index, fmt.Appendf(nil, index, version.Sum(nil)[:6])}), nil
}

// IsIndex reports whether a page is the Index of a site, of this version or another.
func IsIndex(page []byte) bool { return bytes.Contains(page, []byte(generator)) }
