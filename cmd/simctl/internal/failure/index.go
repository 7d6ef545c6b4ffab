package failure

import (
	"bytes"
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"html/template"
	"net/url"
	"slices"

	"distsim/internal/files"
	"distsim/internal/plan/matrix"
)

var (
	//go:embed index.html
	indexTemplate string

	//go:embed index.css
	indexStyle string
)

// An Entry is one report in an index.
type Entry struct {
	File     string // the page, beside the index
	Title    string // raft, seed 57
	Headline string
	Detail   string
}

// A table is the rows of requests or those of servers.
type table struct {
	Heading string
	Columns []matrix.Column
	Rows    []row
}

type row struct {
	Name  string
	After string          // see matrix.Entry
	Cells []*matrix.Entry // by column; nil: the row has no such cell
}

// WriteIndex writes the first page of a hunt: its verdict as the title, some notes, the reports of its failures, and its
// fault matrix if it has one.
func WriteIndex(dir, title string, notes []string, m *matrix.Report, entries []Entry) error {
	functions := template.FuncMap{"link": func(file string) string { return "./" + url.PathEscape(file) }}
	index, err := template.New("index").Funcs(functions).Parse(indexTemplate)
	if err != nil {
		return err
	}
	digest := sha256.Sum256([]byte(indexStyle))
	data := map[string]any{
		"Title": title, "Notes": notes, "Entries": entries, "Style": template.CSS(indexStyle), "Policy": "sha256-" + base64.StdEncoding.EncodeToString(digest[:]),
	}
	if m != nil {
		data["Summary"] = []string{m.Progress(), m.Rest()}
		data["Tables"] = []table{tableOf(m, "Servers", matrix.ServerColumns), tableOf(m, "Requests", matrix.RequestColumns)}
	}
	var text bytes.Buffer
	if err := index.Execute(&text, data); err != nil {
		return err
	}
	return files.WriteInto(dir, Index, PageKind, text.Bytes())
}

// tableOf has those of some columns in which the matrix has a cell.
func tableOf(m *matrix.Report, heading string, columns []matrix.Column) table {
	t := table{Heading: heading}
	t.Columns = slices.DeleteFunc(slices.Clone(columns), func(c matrix.Column) bool {
		return !slices.ContainsFunc(m.Cells, func(e matrix.Entry) bool { return e.Column == c })
	})
	for i, e := range m.Cells {
		column := slices.Index(t.Columns, e.Column)
		if column < 0 {
			continue
		}
		at := slices.IndexFunc(t.Rows, func(r row) bool { return r.Name == e.Row })
		if at < 0 {
			at = len(t.Rows)
			t.Rows = append(t.Rows, row{e.Row, e.After, make([]*matrix.Entry, len(t.Columns))})
		}
		t.Rows[at].Cells[column] = &m.Cells[i]
	}
	return t
}
