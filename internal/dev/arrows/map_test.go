package arrows

import (
	"os"
	"strings"
	"testing"
)

func TestTheDesignNamesEveryFolderOfInternal(t *testing.T) {
	page, err := os.ReadFile("../../../docs/design.md")
	if err != nil {
		t.Fatal(err)
	}
	folders, err := os.ReadDir("../..")
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range folders {
		named := strings.Contains(string(page), "`"+f.Name()+"`") || strings.Contains(string(page), "`internal/"+f.Name()+"`")
		if f.IsDir() && !named {
			t.Errorf("docs/design.md does not name the folder internal/%s", f.Name())
		}
	}
}
