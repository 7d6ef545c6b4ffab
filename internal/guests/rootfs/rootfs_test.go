package rootfs

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// layerOf reads words such as a/file, a/folder/, a/link->target and a/hard=target.
func layerOf(text string) (list []Entry) {
	for word := range strings.FieldsSeq(text) {
		e := Entry{Name: word, Mode: Regular | 0o644}
		if name, target, ok := strings.Cut(word, "->"); ok && target != "" {
			e = Entry{Name: name, Target: target, Mode: Symlink | 0o777}
		} else if name, target, ok := strings.Cut(word, "="); ok {
			e = Entry{Name: name, Target: path.Join("/", target)}
		} else if strings.HasSuffix(word, "/") {
			e.Mode = Directory | 0o700
		}
		e.Name = path.Join("/", e.Name)
		list = append(list, e)
	}
	return list
}

// treeOf applies layers that are separated by bars.
func treeOf(t *testing.T, layers string) (*Tree, error) {
	b := NewBuilder()
	for i, text := range strings.Split(layers, "|") {
		if err := b.Apply(i, layerOf(text)); err != nil {
			return nil, err
		}
	}
	index, root := b.Index(nil)
	tree := &Tree{Index: filepath.Join(t.TempDir(), "index"), Root: root}
	if err := os.WriteFile(tree.Index, index, 0o600); err != nil {
		t.Fatal(err)
	}
	return tree, nil
}

// listing has the files and the empty folders below one, each file with its layer.
func listing(t *testing.T, tree *Tree, dir Entry, prefix string) (words []string) {
	entries, err := tree.List(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		switch {
		case e.Name == "" || strings.Contains(e.Name, "/") || strings.HasPrefix(e.Name, whiteout) || e.Name == "..":
			t.Errorf("%s has the name %q", prefix, e.Name)
		case !e.Is(Directory):
			words = append(words, fmt.Sprint(prefix, e.Name, ":", e.Layer, strings.Repeat("+", int(e.Links)-1)))
		case e.Size == 0:
			words = append(words, prefix+e.Name+"/")
		default:
			words = append(words, listing(t, tree, e, prefix+e.Name+"/")...)
		}
	}
	return words
}

// The cases follow layer.md of the OCI image specification.
var layerCases = map[string]string{
	"a b | a":                       "a:1 b:0",
	"a/b a/c | a/.wh.b":             "a/c:0",
	"a/b | .wh.a a/c":               "a/c:1",
	"a/b | a/c .wh.a":               "a/c:1",
	"a .wh.a":                       "a:0",
	"a/b/c | a/b/d a/.wh..wh..opq":  "a/b/d:1",
	"a/b | a/":                      "a/b:0",
	"a/b | a":                       "a:1",
	"a | a/ a/b":                    "a/b:1",
	"a b=a | c=b":                   "a:0++ b:0++ c:0++",
	"a b=a | .wh.a":                 "b:0",
	"a b=a | a":                     "a:1 b:0",
	"usr/lib/ lib->usr/lib | lib/x": "lib:0 usr/lib/x:1",
	"up->../../.. | up/x":           "up:0 x:1",
	"dev/null proc/1 sys/x a/dev/x": "a/dev/x:0",

	"usr/lib/x lib->usr/lib | lib/ lib/.wh..wh..opq": "lib/ usr/lib/x:0",

	"a/.wh.":          "error: is a whiteout without a name",
	"a/.wh...":        "error: is a whiteout without a name",
	"b=a":             "error: which is no file of the image",
	"a/ b=a":          "error: which is no file of the image",
	"a | a/b":         "error: lies below a file",
	"a->b b->a | a/x": "error: lies below a circle",
	"a->.wh.b | a/x":  "error: lies below an invalid name",
	".":               "error: is the root, but no directory",

	strings.Repeat("d/", MaxDepth) + "x": "error: levels deep",
}

func TestLayersAreApplied(t *testing.T) {
	for layers, want := range layerCases {
		tree, err := treeOf(t, layers)
		if why, fails := strings.CutPrefix(want, "error: "); fails || err != nil {
			if !fails || err == nil || !strings.Contains(err.Error(), why) {
				t.Errorf("%.50s: got the error %v, want %s", layers, err, want)
			}
		} else if got := strings.Join(listing(t, tree, tree.Root, ""), " "); got != want {
			t.Errorf("%s: got %s, want %s", layers, got, want)
		}
	}
}

func TestAFolderGetsTheAttributesOfItsLatestEntry(t *testing.T) {
	tree, _ := treeOf(t, "a/b c/ | a/ c/d")
	for _, name := range []string{"/a", "/c"} {
		if _, e, err := tree.Resolve(name); err != nil || e.Mode != Directory|0o700 {
			t.Errorf("%s has the mode %o: %v", name, e.Mode, err)
		}
	}
}

func TestPathsAreResolvedWithinTheTree(t *testing.T) {
	tree, _ := treeOf(t, "run/ var/run->/run var/up->../.. usr/bin/sh bin->usr/bin loop->loop")
	for name, want := range map[string]string{
		"/var/run/secrets/key": "/run/secrets/key", "/bin/sh": "/usr/bin/sh", "/var/up/../bin/..": "/usr", "/": "/", "/loop/x": "",
	} {
		if got, _, err := tree.Resolve(name); got != want || (err != nil) != (want == "") {
			t.Errorf("%s: got %q, %v, want %q", name, got, err, want)
		}
	}
}

func TestLongChainsOfLinksAreRefused(t *testing.T) {
	b := NewBuilder()
	b.steps = maxSteps - 10_000
	list := []Entry{{Name: "/l", Mode: Symlink, Target: strings.Repeat("./", 2000)}}
	for i := range 100 {
		list = append(list, Entry{Name: fmt.Sprint("/l/", i), Mode: Regular})
	}
	if err := b.Apply(0, list); err == nil || !strings.Contains(err.Error(), "exceeds the limit") {
		t.Errorf("got the error %v", err)
	}
}

// The cases follow config.md and conversion.md of the specification.
func TestUsers(t *testing.T) {
	users := parseTable([]byte("# comment\nroot:x:0:0::/root:/bin/sh\r\napp:x:70:71::/srv:/bin/sh\nshort:x:5\n"))
	groups := parseTable([]byte("root:x:0:\nstaff:x:50:other,app\napp:x:71:app"))
	for text, want := range map[string]string{
		"": "{0 0 [0] /root}", "app": "{70 71 [71 50] /srv}", "70": "{70 71 [71 50] /srv}", "app:staff": "{70 50 [50] /srv}", "app:9": "{70 9 [9] /srv}",
		"1001": "{1001 0 [0] /}", "short": "{5 0 [0] /}", "1001+staff": "{1001 0 [0 50] /}",
		"nobody": `no user "nobody"`, "app:wheel": `no group "wheel"`, "-1": `no user "-1"`,
	} {
		parts := strings.Split(text, "+")
		u, err := findUser(users, groups, parts[0], parts[1:])
		if got := fmt.Sprint(u); err == nil && got != want || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, %v, want %s", text, u, err, want)
		}
	}
}

func FuzzLayers(f *testing.F) {
	for layers := range layerCases {
		f.Add(layers, "/a/b")
	}
	f.Fuzz(func(t *testing.T, layers, name string) {
		if tree, err := treeOf(t, layers); err == nil {
			listing(t, tree, tree.Root, "")
			if resolved, _, err := tree.Resolve(name); err == nil && (!path.IsAbs(resolved) || path.Clean(resolved) != resolved) {
				t.Errorf("%q is resolved to %q", name, resolved)
			}
		}
	})
}

func FuzzDecode(f *testing.F) {
	f.Add(Append(nil, Entry{Name: "caf\xe9", Target: "x", Mode: Symlink, Size: 1 << 40}))
	f.Add([]byte{0xff, 0xff})
	f.Fuzz(func(t *testing.T, b []byte) {
		entries, _ := Decode(b)
		var again []byte
		for _, e := range entries {
			again = Append(again, e)
		}
		if decoded, err := Decode(again); err != nil || !reflect.DeepEqual(decoded, entries) {
			t.Errorf("got %v, %v, want %v", decoded, err, entries)
		}
	})
}

func FuzzUsers(f *testing.F) {
	f.Add("app:x:70:71::/srv", "staff:x:50:app", "app")
	f.Fuzz(func(t *testing.T, users, groups, text string) {
		if u, err := findUser(parseTable([]byte(users)), parseTable([]byte(groups)), text, nil); err == nil && !slices.Contains(u.Groups, u.GID) {
			t.Errorf("got %v", u)
		}
	})
}
