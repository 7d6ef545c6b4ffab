package site

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"distsim/internal/child"
)

// Simulator is a program for browsers.
type Simulator struct {
	wasm    []byte // gzipped: the page unpacks it, as not every server compresses
	runtime []byte // the script that starts it, which must come from the same toolchain
}

// Compile builds a main package that calls cli.Main. The go command runs in dir; "": here.
func Compile(ctx context.Context, dir, pkg string) (*Simulator, error) {
	tmp, err := child.TempDir()
	if err != nil {
		return nil, err
	}
	defer child.Remove(tmp)
	built := filepath.Join(tmp, "simulator.wasm")
	env := []string{"GOOS=js", "GOARCH=wasm", "CGO_ENABLED=0"}
	// A site is public: -trimpath keeps the author's folders out of it.
	if _, err := child.Go(ctx, dir, env, "build", "-trimpath", "-ldflags=-s -w", "-o", built, pkg); err != nil {
		return nil, fmt.Errorf("cannot compile the simulator to WebAssembly; run this in the module that it was built from: %w", err)
	}
	root, err := child.Go(ctx, dir, env, "env", "GOROOT")
	if err != nil {
		return nil, err
	}
	s := &Simulator{}
	if s.runtime, err = os.ReadFile(filepath.Join(root, "lib", "wasm", "wasm_exec.js")); err != nil {
		return nil, fmt.Errorf("this Go installation has no WebAssembly support files: %w", err)
	}
	s.wasm, err = gzipped(built)
	return s, err
}

func gzipped(path string) ([]byte, error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	z := gzip.NewWriter(&out)
	_, err = z.Write(data)
	err = errors.Join(err, z.Close())
	return out.Bytes(), err
}
