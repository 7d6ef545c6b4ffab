// Package page forwards to [distsim/internal/report/page], which writes the HTML report. The report's
// browser tests and the tools that build and photograph it are here, so that users of the
// library do not download what those need.
package page

import (
	"io"

	report "distsim/internal/report/page"
)

// Run is what a report shows: see [report.Run].
type Run = report.Run

// Entry is one report in an index: see [report.Entry].
type Entry = report.Entry

// Write calls [report.Write].
func Write(w io.Writer, r Run) error { return report.Write(w, r) }

// Pack calls [report.Pack].
func Pack(r Run) ([]byte, error) { return report.Pack(r) }

// Index calls [report.Index].
func Index(w io.Writer, title string, entries []Entry) error { return report.Index(w, title, entries) }
