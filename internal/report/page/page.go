// Package page writes a run as one web page: a player that animates the cluster beside the steps
// that lead to a violation, and a timeline of the whole run. The player can present the steps, and save them as pictures.
//
//	err := page.Write(w, page.Run{Title: "split-brain, seed 1", Result: result})
//
// WriteAnomaly writes a page for a verdict without a run. Both pages draw a cycle of transactions in the same way.
//
// The page is one file. It asks nobody for anything, works from a local disk, and its Content
// Security Policy lets only its own script and style act. Texts of users go into it as data
// and onto it as text. The same run gives the same bytes.
//
// Limits: a text of more than 1,000 characters is cut. A run of 205,514 records takes less than 1.5 MB.
//
// Contents: page.go the file · pack.go the run as data · columns.go how records are packed ·
// steps.go the list of steps · named.go the operations and the line that a finding names · fields.go the fields beside Views ·
// items.go timers, logs and leases · anomaly.go the transactions of a verdict as data ·
// src/ the page itself, in TypeScript: main.ts first · dist/ what
// `go run -C .ci/bundle .` makes of it.
package page

import (
	"bytes"
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"fmt"
	"html"
	"io"
	"path/filepath"
	"strings"
	"sync"

	"distsim/faults"
	"distsim/internal/describe/story"
	"distsim/internal/explain/account"
	"distsim/internal/run"
)

// Run is what a page shows.
type Run struct {
	Title   string         // split-brain, seed 1
	Shows   string         // what the run is about, in a line; may be empty
	Replay  string         // the command that repeats it
	Debug   string         // the command that stops it in a debugger; may be empty
	Result  *run.Result    // with its records
	Stories []*story.Story // the one to open with first; nil: those of the result

	// Account has the steps behind the story of its property, if it is whole. It replaces those of a story that is no outline. It may be nil.
	Account *account.Account `json:"-"`

	// For a shrunk run: remarks, one to a line, and the file name of the original run's page, in
	// the same folder. Both may be empty.
	Why   string
	Whole string

	// Again executes a plan. If Result was made without run.Options.Display, its plan is repeated with that option,
	// for the timers, logs and leases of the player. nil: the player shows only what Result has.
	Again func(faults.Plan, run.Options) (*run.Result, error) `json:"-"`
}

var (
	//go:embed dist/page.js
	script []byte
	//go:embed dist/loader.js
	loader []byte
	//go:embed dist/page.css
	style []byte
)

// packedScript is what the loader unpacks: the style, a zero byte and the script.
var packedScript = sync.OnceValues(func() ([]byte, error) { return compress(style, []byte{0}, script) })

// Write writes the page of a run that kept its records.
func Write(w io.Writer, r Run) error {
	data, err := Pack(r)
	if err != nil {
		return err
	}
	return assemble(w, r.Title, data)
}

// Pack is a run that kept its records, as src/data.ts reads it.
func Pack(r Run) ([]byte, error) {
	if r.Result.Trace == nil || len(r.Result.Trace.Records()) == 0 {
		return nil, fmt.Errorf("page: the run kept no records")
	}
	if r.Whole != filepath.Base(r.Whole) && r.Whole != "" {
		return nil, fmt.Errorf("page: %q is no file of the same folder", r.Whole)
	}
	if r.Stories == nil {
		r.Stories = r.Result.Stories()
	}
	r.Why = strings.TrimSpace(r.Why + "\n" + remarksOf(r.Account) + guestStacks(r.Result))
	return pack(&r)
}

// guestStacks shows where guests have failed.
func guestStacks(r *run.Result) (text string) {
	for i := range r.Findings {
		if f := &r.Findings[i]; r.Evidence().Stacks && f.Stack != "" {
			text += fmt.Sprintf("\n%s: %s\n\n%s\n", f.Property, f.Detail, f.Stack)
		}
	}
	return text
}

// assemble puts title and data into the page.
func assemble(w io.Writer, title string, data []byte) error {
	code, err := packedScript()
	if err != nil {
		return err
	}
	var b bytes.Buffer
	fmt.Fprintf(&b, `<!doctype html>
<html lang="en"><head><meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src '%s' '%s'; style-src '%s'; img-src data:">
<meta name="viewport" content="width=device-width,initial-scale=1">
<meta name="referrer" content="no-referrer">
<title>%s</title>
</head>
<body><main id="page"><noscript>This report needs JavaScript.</noscript></main>
<script type="text/plain" id="data">`, digest(loader), digest(script), digest(style), html.EscapeString(title))
	b.WriteString(base64.StdEncoding.EncodeToString(data))
	fmt.Fprintf(&b, `</script>
<script type="text/plain" id="code">%s</script>
<script>%s</script></body></html>
`, base64.StdEncoding.EncodeToString(code), loader)
	_, err = w.Write(b.Bytes())
	return err
}

// digest is how a Content Security Policy names a text.
func digest(text []byte) string {
	sum := sha256.Sum256(text)
	return "sha256-" + base64.StdEncoding.EncodeToString(sum[:])
}
