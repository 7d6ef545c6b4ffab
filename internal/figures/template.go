package figures

import (
	"path/filepath"
	"strings"
	"text/template"
)

// fillTemplate executes NAME.tmpl in Dir, and returns the records that it has read. A template gets a Record
// with {{record "NAME"}}, and adds numbers with {{add 1 2}}.
func fillTemplate(root, name string) (text string, shown []string, err error) {
	record := func(name string) (*Record, error) {
		shown = append(shown, name)
		return Read(root, name)
	}
	file := name + ".tmpl"
	t, err := template.New(file).Funcs(template.FuncMap{"record": record, "add": add}).ParseFiles(filepath.Join(root, Dir, file))
	if err != nil {
		return "", nil, err
	}
	var b strings.Builder
	err = t.Execute(&b, nil)
	return b.String(), shown, err
}

func add(numbers ...int) (total int) {
	for _, n := range numbers {
		total += n
	}
	return total
}
