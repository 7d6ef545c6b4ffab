package run

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"os"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"

	"distsim/internal/lazyregexp"
	"distsim/internal/self"
)

// BuildID says which code is running; plans carry it, as trace hashes are compared only between
// equal builds (SameBuild). When the executable was built from an unmodified checkout it names
// the revision, the toolchain with its build tags, the platform and the hash of the executable:
//
//	git-4f1c9…-go1.26.8/linux-amd64/sha256-0a7b…
//
// Otherwise it is that hash alone; "" if the executable cannot be read.
var BuildID = sync.OnceValue(func() string {
	hash := executableHash()
	if info, ok := debug.ReadBuildInfo(); ok {
		if code := revision(info); code != "" {
			return code + "/" + runtime.GOOS + "-" + runtime.GOARCH + "/" + cmp.Or(hash, "unread")
		}
	}
	return hash
})

// SameBuild reports whether two identities stand for the same code. On one platform the
// executables must be equal, as a checkout does not say what files it ignores. Between
// platforms the revision, the toolchain and the build tags decide, unless a run has guests: their
// executables are part of its build.
func SameBuild(a, b string) bool {
	if a == b {
		return a != ""
	}
	codeA, hereA, _ := strings.Cut(a, "/")
	codeB, hereB, _ := strings.Cut(b, "/")
	platformA, _, fullA := strings.Cut(hereA, "/")
	platformB, _, fullB := strings.Cut(hereB, "/")
	return fullA && fullB && codeA == codeB && platformA != platformB && !builtWithGuests(a) && !builtWithGuests(b)
}

// revision is the stamped one with the toolchain, or "" when it does not pin all the code: a
// modified checkout, or a module that comes from a folder beside it.
func revision(info *debug.BuildInfo) string {
	set := map[string]string{}
	for _, s := range info.Settings {
		set[s.Key] = s.Value
	}
	if set["vcs.revision"] == "" || set["vcs.modified"] != "false" {
		return ""
	}
	for _, m := range info.Deps {
		fromFolder := m.Version == "(devel)" || m.Replace != nil && m.Replace.Version == ""
		ownModule := m.Path == self.Module && strings.HasPrefix(info.Main.Path, self.Prefix) // simfleet shares its checkout
		if fromFolder && !ownModule {
			return ""
		}
	}
	id := set["vcs"] + "-" + set["vcs.revision"] + "-" + plain(info.GoVersion)
	if tags := set["-tags"]; tags != "" {
		id += "-tags-" + plain(tags)
	}
	return id
}

// plain keeps what a plan can hold without quotes, and no slash.
func plain(s string) string {
	return strings.Map(func(r rune) rune {
		if r == '.' || r == '_' || r >= '0' && r <= '9' || r >= 'A' && r <= 'Z' || r >= 'a' && r <= 'z' {
			return r
		}
		return '+'
	}, s)
}

func executableHash() string {
	path, err := os.Executable()
	if err != nil {
		return ""
	}
	f, err := os.Open(path)
	if err != nil {
		return ""
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return ""
	}
	return hashOf(f, info.Size())
}

// goBuildID matches what the go command writes near the start of an executable, as an ELF note or as text.
// The last of its four parts is a hash of the whole file.
var goBuildID = lazyregexp.New(`(Go\x00\x00|Go build ID: ")([\w-]{20}/){3}[\w-]{20}`)

// hashOf reads only the start of an executable that has a build ID, since the rest can take longer than a command's runs.
func hashOf(executable io.Reader, size int64) string {
	const startSize = 32 << 10
	h := sha256.New()
	fmt.Fprintln(h, size) // data may have been appended after the build
	start, err := io.ReadAll(io.LimitReader(executable, startSize))
	h.Write(start)
	if err == nil && !goBuildID.MatchString(string(start)) {
		_, err = io.Copy(h, executable)
	}
	if err != nil {
		return ""
	}
	return "sha256-" + hex.EncodeToString(h.Sum(nil)[:16])
}
