package steps

import (
	"reflect"
	"testing"

	"go.yaml.in/yaml/v4"
)

func TestOnlyUtilitiesOfLibrariesAreHidden(t *testing.T) {
	for _, c := range []struct {
		pkg, name string
		want      bool
	}{
		{"go.uber.org/zap", "SugaredLogger", true},
		{"github.com/hashicorp/golang-lru/v2", "Cache[string,int]", true},
		{"go.etcd.io/raft/v3", "RawNode", false},
		{"example.com/app/leases", "Cache", false},
		{"example.com/app_test", "txLogger", false},
	} {
		if got := isUtility(c.pkg, c.name, "example.com/app"); got != c.want {
			t.Errorf("%s.%s: hidden is %v, want %v", c.pkg, c.name, got, c.want)
		}
	}
}

func TestOwnFieldsComeBeforeThoseOfLibraries(t *testing.T) {
	type server struct {
		Library *yaml.Node
		Buffer  []byte `sim:"-"`
		Applied int
	}
	got := fieldsOf(reflect.TypeFor[server](), "example.com/app")
	if len(got) != 2 || got[0].Name != "Applied" || got[1].Name != "Library" {
		t.Errorf("got %v, want Applied and Library", got)
	}
}
