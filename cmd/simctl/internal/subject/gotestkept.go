package subject

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"distsim/internal/child"
	"distsim/internal/hunt/remote"
)

// startLimit is the default timeout of go test. A test may compile guests for minutes before it calls simtest.
const startLimit = 10 * time.Minute

// startKept starts the binary in the folder Ref.Kept. Once that is built, the sources may change or break.
func (k *goTest) startKept(ctx context.Context) error {
	binary := filepath.Join(k.s.kept, "test.exe") // Windows needs the extension
	record := filepath.Join(k.s.kept, "package")
	text, err := os.ReadFile(record)
	if err == nil {
		k.path, k.dir, _ = strings.Cut(string(text), " ")
	} else if err := k.compile(ctx, binary, record); err != nil {
		return err
	}
	k.setNames()
	ctx, cancel := context.WithTimeout(ctx, startLimit)
	defer cancel()
	host, err := remote.StartBinary(ctx, binary, k.dir, k.path, k.test)
	if errors.Is(err, context.DeadlineExceeded) {
		return fmt.Errorf("%s has not called simtest within %v; go test -timeout 30s shows where it waits", k.test, startLimit)
	}
	if err != nil {
		return err
	}
	k.attach(host)
	return nil
}

// compile writes the binary, and then the record of its package.
func (k *goTest) compile(ctx context.Context, binary, record string) (err error) {
	k.goPackage, err = findPackage(ctx, k.from, k.pkg)
	if err != nil {
		return err
	}
	k.s.Env.Notef("building and starting %s of %s", k.test, k.path)
	_, err = child.Go(ctx, k.from, nil, "test", "-c", "-vet=off", "-o", binary, k.pkg)
	if failed, ran := errors.AsType[*child.Error](err); ran {
		return fmt.Errorf("the tests of %s do not compile:\n%s", k.path, failed.Message)
	}
	if err != nil {
		return err
	}
	if _, err := os.Stat(binary); err != nil {
		return fmt.Errorf("%s has no test files", k.path)
	}
	return os.WriteFile(record, []byte(k.path+" "+k.dir), 0o600)
}
