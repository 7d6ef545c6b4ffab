package page

import (
	"fmt"
	"html/template"
	"io"
)

// Entry is one page in an index.
type Entry struct {
	File     string // the page, beside the index
	Title    string // raft, seed 57
	Headline string
	Detail   string
}

const indexStyle = `:root{color-scheme:light dark}body{font:16px/1.45 system-ui,"Segoe UI",Roboto,sans-serif;max-width:60em;margin:2em auto;padding:0 1em}` +
	`li{margin:0 0 1em}a{font-weight:600;font-size:1.1em}small{display:block;font-size:.9em}`

var index = template.Must(template.New("index").Parse(`<!doctype html>
<html lang="en"><head><meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src '{{.Policy}}'">
<meta name="viewport" content="width=device-width,initial-scale=1">
<title>{{.Title}}</title>
<style>{{.Style}}</style></head>
<body><h1>{{.Title}}</h1>
{{if not .Entries}}<p>No run violated a property.</p>
{{end}}<ul>
{{range .Entries}}<li><a href="{{.File}}">{{.Headline}}</a><small>{{.Title}}</small><small>{{.Detail}}</small></li>
{{end}}</ul></body></html>
`))

// Index writes a list of pages.
func Index(w io.Writer, title string, entries []Entry) error {
	err := index.Execute(w, struct {
		Title   string
		Policy  string
		Style   template.CSS
		Entries []Entry
	}{title, digest([]byte(indexStyle)), indexStyle, entries})
	if err != nil {
		return fmt.Errorf("page: %w", err)
	}
	return nil
}
