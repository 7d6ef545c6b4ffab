package zoo_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

const table = "testdata/results/zoo.md"

func document(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root(t), name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// The table lists every patch with its source, and no other.
func TestDocsListThePatches(t *testing.T) {
	var listed []string
	for _, row := range regexp.MustCompile(`(?m)^\| (\d+) \| ([a-z0-9-]+) \| [^|]+ \| ([^|]+) \|`).FindAllStringSubmatch(document(t, table), -1) {
		listed = append(listed, row[1]+"-"+row[2]+": "+row[3])
	}
	all := patches(t)
	for _, p := range all {
		if row := p.Name + ": " + p.Source; !slices.Contains(listed, row) {
			t.Errorf("%s has no row for %s", table, row)
		}
	}
	if len(listed) != len(all) {
		t.Errorf("%s lists %d bugs, and the zoo has %d", table, len(listed), len(all))
	}
}

// Each bug with a black-box median in the table has a limit that allows it, and no other bug has a limit.
func TestDocumentedMediansHaveLimits(t *testing.T) {
	rows := regexp.MustCompile(`(?m)^\| (\d+) \| [a-z0-9-]+ \|.*\| (\d+) \([\d.]+ s\) \|$`).FindAllStringSubmatch(document(t, table), -1)
	for _, row := range rows {
		if limit := medianLimits[must(strconv.Atoi(row[1]))]; limit < must(strconv.ParseUint(row[2], 10, 64)) {
			t.Errorf("bug %s has the median %s, and the limit %d", row[1], row[2], limit)
		}
	}
	if len(rows) != len(medianLimits) {
		t.Errorf("%d bugs have a median, and %d a limit", len(rows), len(medianLimits))
	}
}

// The docs count as reported only the bugs whose source is not marked as something else.
func TestDocsCountTheSources(t *testing.T) {
	all, others := patches(t), 0
	for _, p := range all {
		if strings.HasPrefix(p.Source, "literature: ") || strings.HasPrefix(p.Source, "related: ") {
			others++
		}
	}
	want := fmt.Sprintf(" %d known bugs: %d were reported in real code, %d come from the literature", len(all), len(all)-others, others)
	if !strings.Contains(document(t, "docs/evaluation.md"), want) {
		t.Errorf("docs/evaluation.md does not say %q", want)
	}
}
