package broker

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// storeVersion is the format of the streams, keys and objects. A store without a version has version 1.
// Raise it for a change that an older build would misread; a new JSON field is none.
const storeVersion = 1

const (
	versionKey  = "version"          // of the ledger
	versionFile = "simfleet.version" // in the folder of an embedded server
)

// checkVersion refuses a store of a later format. It writes only to a new one, so that a store that is
// full or read-only opens.
func (b *Broker) checkVersion(ctx context.Context, isNew bool) error {
	version, err := Get[int](ctx, b, versionKey)
	if err == nil && version == nil && isNew {
		version, err = First(ctx, b, versionKey, storeVersion)
	}
	if err != nil || version == nil {
		return err
	}
	return supported(*version)
}

// checkFolder does the same before the embedded server starts, which may rewrite files that a later
// server has written.
func checkFolder(dir string) error {
	path := filepath.Join(dir, versionFile)
	file, err := os.Open(path)
	if errors.Is(err, fs.ErrNotExist) {
		_ = os.WriteFile(path, fmt.Appendln(nil, storeVersion), 0o600) // a full disk must not prevent 'forget'
		return nil
	}
	if err != nil {
		return err
	}
	defer file.Close()
	text, err := io.ReadAll(io.LimitReader(file, 20))
	if err != nil || len(text) == 0 { // empty: the disk was full
		return err
	}
	version, err := strconv.Atoi(strings.TrimSpace(string(text)))
	if err != nil {
		return fmt.Errorf("%s is damaged: want a version number, got %q", versionFile, text)
	}
	return supported(version)
}

func supported(version int) error {
	if version > storeVersion {
		return fmt.Errorf("the store has version %d, and this simfleet reads up to version %d; it is unchanged, so use a newer simfleet", version, storeVersion)
	}
	return nil
}
