package page

import "bytes"

// Kind says in a message what [Is] recognizes.
const Kind = "an HTML report of distsim"

// opening is how every report and index begins, without its line breaks.
const opening = `<!doctype html><html lang="en"><head><meta charset="utf-8">` +
	`<meta http-equiv="Content-Security-Policy" content="default-src 'none'; `

// Is reports whether a file that starts with these bytes is a report, or an index of reports.
func Is(start []byte) bool {
	start = start[:min(len(start), 2*len(opening))]
	return bytes.HasPrefix(bytes.ReplaceAll(start, []byte("\n"), nil), []byte(opening))
}
