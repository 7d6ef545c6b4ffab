package sites

import (
	"slices"
	"strings"
	"testing"
)

const source = `package kvd
func (s *Store[K]) Put() {
	s.mu.Lock() // first
	go func() {
		s.mu.Lock()
	}()
}`

func TestAddedLinesRenameNoOther(t *testing.T) {
	want := []string{
		"kvd.Store.Put:s.mu.Lock+1", "kvd.Store.Put:go.func+1", "kvd.Store.Put:s.mu.Lock+2", "kvd.Store.Put:end+1", "kvd.Store.Put:end+2",
	}
	printing := strings.Replace(source, "{\n", "{\nif debug {\nlog.Print(s)\n}\n", 1)
	for first, text := range map[int]string{3: source, 6: printing} {
		if got := Names([]byte(text))[first:]; !slices.Equal(got, want) {
			t.Errorf("the names from line %d on are %q, want %q", first, got, want)
		}
	}
	if got := Names([]byte("package a\nfunc {")); got != nil {
		t.Errorf("a file with a syntax error has the names %q", got)
	}
}

func TestIsName(t *testing.T) {
	for line, want := range map[string]bool{"kvd.Put:go.func+1@go": true, "kvd.Put+5": false, "store.go:41": false, "kvd.Put+5 at a.go:1": false} {
		if IsName(line) != want {
			t.Errorf("IsName(%q) is not %v", line, want)
		}
	}
}
