package simtest

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
	"distsim/internal/text/shell"
)

// TestFromAGitServer follows docs/reference/setup.md where distsim is on a git server, with a
// repository in a folder as the server: git is told to look there, and never to use https.
func TestFromAGitServer(t *testing.T) {
	testlevel.Costly(t)
	if testing.Short() {
		t.Skip("makes a git repository")
	}
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("git is not installed")
	}
	t.Parallel()
	app := newApp(t)
	app.mustRun(t, "go mod edit -droprequire=distsim -dropreplace=distsim")
	write(t, filepath.Join(app.dir, "store", "store.go"), "package store\n\nimport _ \"distsim/sim\"\n")
	server := filepath.Join(t.TempDir(), "team")
	app.serve(t, filepath.Join(server, "distsim.git"))

	replace, _, _ := strings.Cut(shellBlock(t, setupPage, "go mod edit -require=distsim@v0.0.0 -replace=distsim=git."), " && ")
	commit := app.mustRun(t, "git -C "+shell.Quote(filepath.Join(server, "distsim.git"))+" rev-parse --short=12 HEAD")
	commit = strings.TrimSpace(commit)
	app.mustRun(t, strings.Replace(replace, "@COMMIT", "@"+commit, 1))
	got := app.mustRun(t, "export GIT_CONFIG_COUNT=2 GIT_CONFIG_KEY_0=protocol.https.allow GIT_CONFIG_VALUE_0=never"+
		" GIT_CONFIG_KEY_1="+shell.Quote("url.file://"+server+"/.insteadOf")+" GIT_CONFIG_VALUE_1=https://git.example.com/team/"+
		" GOPRIVATE=git.example.com GOPROXY=\"file://$(go env GOMODCACHE)/cache/download\" GOMODCACHE="+shell.Quote(t.TempDir())+
		" GOFLAGS='-mod=mod -modcacherw' && go list -deps ./... && go list -m distsim")
	contains(t, got, "distsim/sim\nexample.com/app/store\n", "distsim v0.0.0 => git.example.com/team/distsim.git v0.0.0-2", "-"+commit+"\n")
}

// serve makes a git repository with the kernel in it, on the branch main.
func (a app) serve(t *testing.T, dir string) {
	t.Helper()
	distsim := repository(t)
	for _, folder := range []string{"sim", "internal"} {
		if err := os.CopyFS(filepath.Join(dir, folder), os.DirFS(filepath.Join(distsim, folder))); err != nil {
			t.Fatal(err)
		}
	}
	module, err := os.ReadFile(filepath.Join(distsim, "go.mod"))
	if err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(dir, "go.mod"), string(module))
	a.mustRun(t, "cd "+shell.Quote(dir)+" && git init -q -b main && git add . && git -c commit.gpgsign=false -c user.name=test -c user.email=test@example.com commit -qm kernel")
}
