package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// The code that README.md shows is that of this module.
func TestCodeOfThePage(t *testing.T) {
	files, _ := filepath.Glob("[eh]*/*.go")
	var code strings.Builder
	for _, file := range append(files, "README.md") {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if filepath.Ext(file) == ".go" {
			code.Write(text)
			continue
		}
		blocks := regexp.MustCompile("(?s)\n```go\n(.*?)```").FindAllStringSubmatch(string(text), -1)
		for _, block := range blocks {
			if !strings.Contains(code.String(), block[1]) {
				t.Errorf("%s shows code that is not there:\n%s", file, block[1])
			}
		}
		if len(blocks) < 4 {
			t.Errorf("%s shows %d blocks of code, want 4 or more", file, len(blocks))
		}
	}
}
