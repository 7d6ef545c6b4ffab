// Command bundle makes the scripts and style sheets of internal/report/page and cmd/simctl/internal/site from their src/, to be embedded:
//
//	go run -C .ci/bundle .          writes dist/
//	go run -C .ci/bundle . -check   only says whether dist/ is what src/ makes
//
// It is a module of its own, so that users of distsim do not download esbuild.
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
	flag.Parse()
	if err := bundle(*check); err != nil {
		fmt.Fprintln(os.Stderr, "bundle:", err)
		os.Exit(1)
	}
}

// The folders of the HTML report and of the course's site.
const (
	report = "../../internal/report/page"
	site   = "../../cmd/simctl/internal/site"
)

var files = []struct{ folder, source, built string }{
	{report, "main.ts", "page.js"}, {report, "page.css", "page.css"}, {report, "loader.ts", "loader.js"},
	{site, "main.ts", "site.js"}, {site, "site.css", "site.css"}, {site, "worker.ts", "worker.js"},
	{site, "relay.ts", "relay.js"},
}

func bundle(check bool) error {
	for _, file := range files {
		dir := file.folder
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
			return fmt.Errorf("%s is not what %s makes: go run -C .ci/bundle .", path, filepath.Join(dir, "src"))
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
