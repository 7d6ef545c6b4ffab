package habits

import (
	"flag"
	"os"
	"testing"
)

var size = flag.Int("size", 1, "a flag of the test's own")

func TestEnv(t *testing.T) {
	if os.Getenv("STORE_KIND") == "" {
		t.Skip("STORE_KIND is not set")
	}
}

func TestShort(t *testing.T) { t.Log(testing.Short(), *size) }

// Two tests share a variable of the package. Each passes alone, and once.
var names = map[string]bool{}

func TestStartsEmpty(t *testing.T) {
	if len(names) > 0 {
		t.Fatal("another test has left a name")
	}
}

func TestRegister(t *testing.T) {
	if names["a"] {
		t.Fatal("a is registered twice")
	}
	names["a"] = true
}
