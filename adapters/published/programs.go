package published

import (
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"distsim/internal/child"
	"distsim/sim/guest"
)

// restartDelay is after how long a supervisor restarts a program, which may exit while its database is down.
const restartDelay = time.Second

// goProgram builds a folder of libraries/ with a version of a module.
func goProgram(t *testing.T, folder, module, version string) guest.Program {
	p := guest.Build(t, fmt.Sprintf("./libraries/%s@%s@%s", folder, module, version))
	p.Restart = restartDelay
	return p
}

// python returns the interpreter with the packages of libraries/FOLDER/VERSION/requirements.txt. It can import contract
// and the modules in the folder, so its arguments are "-m" and a module.
func python(t *testing.T, folder, version string) guest.Program {
	packages := install(t, filepath.Join("libraries", folder, version), "python3",
		"python3", "-m", "pip", "install", "--no-deps", "--target", ".", "-r", "requirements.txt")
	p := guest.Native(t, "python3")
	p.Mounts = []string{packages, "contract/contract.py", "libraries/" + folder}
	p.Env = []string{"PYTHONPATH=" + packages + ":/opt/guest/contract:/opt/guest/libraries/" + folder}
	p.Restart = restartDelay
	return p
}

// nodeJS returns libraries/FOLDER/main.js with the packages of libraries/FOLDER/VERSION/package-lock.json. It can
// require those and contract.
func nodeJS(t *testing.T, folder, version string) guest.Program {
	packages := install(t, filepath.Join("libraries", folder, version), "node",
		"npm", "ci", "--ignore-scripts", "--omit=optional", "--no-audit", "--no-fund")
	p := guest.Native(t, "./libraries/"+folder+"/main.js")
	p.Mounts = []string{packages, "contract/contract.js"}
	p.Env = []string{"NODE_PATH=" + packages + "/node_modules:/opt/guest/contract"}
	p.Restart = restartDelay
	return p
}

// install runs a package manager in a copy of a folder of pinned versions, and returns the copy. That is kept in the
// user's cache for these pins and this version of the interpreter.
func install(t *testing.T, pins, interpreter string, command ...string) string {
	t.Helper()
	folder, err := cacheFolder(t.Context(), pins, interpreter, command)
	if err == nil {
		err = installOnce(t.Context(), folder, pins, command)
	}
	if err != nil {
		t.Fatalf("cannot install the packages of %s: %v", pins, err)
	}
	return folder
}

func cacheFolder(ctx context.Context, pins, interpreter string, command []string) (string, error) {
	version, err := child.Command(ctx, "", interpreter, "--version").Text(interpreter)
	if err != nil {
		return "", err
	}
	files, err := os.ReadDir(pins)
	if err != nil {
		return "", err
	}
	key := fmt.Appendf(nil, "%q %q", version, command)
	for _, file := range files {
		data, err := os.ReadFile(filepath.Join(pins, file.Name()))
		if err != nil {
			return "", err
		}
		key = fmt.Appendf(key, " %q %q", file.Name(), data)
	}
	cache, err := os.UserCacheDir()
	return filepath.Join(cache, "distsim", "published", fmt.Sprintf("%.8x", sha256.Sum256(key))), err
}

// installOnce fills a temporary folder and renames it, so an interrupted installation is never used.
func installOnce(ctx context.Context, folder, pins string, command []string) error {
	if exists(folder) {
		return nil
	}
	parent := filepath.Dir(folder)
	if err := os.MkdirAll(parent, 0o777); err != nil {
		return err
	}
	partial, err := os.MkdirTemp(parent, "partial")
	if err != nil {
		return err
	}
	defer os.RemoveAll(partial)
	if err := os.CopyFS(partial, os.DirFS(pins)); err != nil {
		return err
	}
	if _, err := child.Command(ctx, partial, command[0], command[1:]...).Text(command[0]); err != nil {
		return err
	}
	if err := os.Rename(partial, folder); err != nil && !exists(folder) { // another process may have been faster
		return err
	}
	return nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
