// Command bundle makes the scripts and style sheets of sim/run/page and cmd/simctl/site from their src/, to be embedded:
//
//	go run ./cmd/simctl/page/bundle          writes dist/
//	go run ./cmd/simctl/page/bundle -check   only says whether dist/ is what src/ makes
package main

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"path/filepath"

	"github.com/evanw/esbuild/pkg/api"
)

func main() {
	check := flag.Bool("check", false, "compare, and write nothing")
	dir := flag.String("dir", filepath.Join("cmd", "simctl"), "the `folder` that holds site; the report is in ../../sim/run/page from there")
	flag.Parse()
	if err := bundle(*dir, *check); err != nil {
		fmt.Fprintln(os.Stderr, "bundle:", err)
		os.Exit(1)
	}
}

// report is the folder of the HTML report, relative to -dir.
const report = "../../sim/run/page"

var files = []struct{ folder, source, built string }{
	{report, "main.ts", "page.js"}, {report, "page.css", "page.css"},
	{"site", "main.ts", "site.js"}, {"site", "site.css", "site.css"}, {"site", "worker.ts", "worker.js"},
	{"site", "relay.ts", "relay.js"},
}

func bundle(root string, check bool) error {
	for _, file := range files {
		dir := filepath.Join(root, file.folder)
		built, err := build(filepath.Join(dir, "src", file.source))
		if err != nil {
			return err
		}
		path := filepath.Join(dir, "dist", file.built)
		if !check {
			if err := os.WriteFile(path, built, 0o644); err != nil {
				return err
			}
			continue
		}
		if old, err := os.ReadFile(path); err != nil || !bytes.Equal(old, built) {
			return fmt.Errorf("%s is not what %s makes: go run ./cmd/simctl/page/bundle", path, filepath.Join(dir, "src"))
		}
	}
	return nil
}

// build is a file with all that it imports, small, for browsers since 2023.
func build(entry string) ([]byte, error) {
	r := api.Build(api.BuildOptions{
		EntryPoints: []string{entry}, Bundle: true, Format: api.FormatIIFE, Target: api.ES2022, Charset: api.CharsetASCII,
		MinifyWhitespace: true, MinifyIdentifiers: true, MinifySyntax: true, LegalComments: api.LegalCommentsNone,
		Engines: []api.Engine{{Name: api.EngineChrome, Version: "103"}, {Name: api.EngineFirefox, Version: "113"}, {Name: api.EngineSafari, Version: "16.4"}},
	})
	if len(r.Errors) > 0 {
		return nil, fmt.Errorf("%s", api.FormatMessages(r.Errors, api.FormatMessagesOptions{Kind: api.ErrorMessage})[0])
	}
	return r.OutputFiles[0].Contents, nil
}
