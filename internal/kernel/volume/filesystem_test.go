package volume

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"distsim/internal/guests"
)

// The inodes of onFileSystem.
const fileF, dirOther, fileLog, fileNew = 2, 3, 4, 5

// onFileSystem has the durable files f and other/log.
func onFileSystem(seed uint64, opt Options) *rig {
	r := withFile(seed, "old")
	r.try(Op{Kind: Create, File: dirOther, Dir: Root, Name: "other", Mode: Directory})
	r.try(Op{Kind: Create, File: fileLog, Dir: dirOther, Name: "log", Mode: Regular})
	r.try(Op{Kind: Write, File: fileLog, Data: []byte("old")})
	r.sync(Everything)
	r.Mount(opt)
	return r
}

var steps = map[string]func(r *rig){
	"create":    func(r *rig) { r.try(Op{Kind: Create, File: fileNew, Dir: Root, Name: "t", Mode: Regular}) },
	"reserve":   func(r *rig) { r.try(Op{Kind: Truncate, File: fileNew, Off: 3, Reserve: 3}) },
	"fill":      func(r *rig) { r.try(Op{Kind: Write, File: fileNew, Data: []byte("new")}) },
	"replace":   func(r *rig) { r.try(Op{Kind: Rename, OldDir: Root, OldName: "t", Dir: Root, Name: "f"}) },
	"remove":    func(r *rig) { r.try(Op{Kind: Unlink, Dir: Root, Name: "f"}) },
	"empty":     func(r *rig) { r.try(Op{Kind: Truncate, File: fileF}) },
	"shorten":   func(r *rig) { r.try(Op{Kind: Truncate, File: fileF, Off: 1}) },
	"write":     func(r *rig) { r.try(Op{Kind: Write, File: fileF, Data: []byte("new")}) },
	"append":    func(r *rig) { r.try(Op{Kind: Write, File: fileF, Off: 3, Data: []byte("er")}) },
	"close":     func(r *rig) { r.Rewritten(fileF) },
	"syncRoot":  func(r *rig) { r.sync(Root) },
	"syncOther": func(r *rig) { r.sync(dirOther) },
	"syncLog":   func(r *rig) { r.try(Op{Kind: Write, File: fileLog, Data: []byte("new")}); r.sync(fileLog) },
}

func (r *rig) play(script string) {
	for step := range strings.FieldsSeq(script) {
		steps[step](r)
	}
}

// f shows the file of that name after a crash.
func (r *rig) f() string {
	n := r.durableFile("f")
	if n == nil {
		return "none"
	}
	return "<" + strings.ReplaceAll(string(n.sides[durable].read(0, n.sides[durable].size)), "\x00", "0") + ">"
}

// The results of ext4 and xfs are those of Linux, in a copy of a mounted image.
func TestWhatEachFileSystemHasSaved(t *testing.T) {
	for script, want := range map[string]string{
		"create fill replace syncRoot":         "<new> <> <>",
		"create fill remove replace syncRoot":  "<> <> <>",
		"create reserve fill replace syncRoot": "<000> <000> <>",
		"empty write close syncLog":            "<new> <new> <old>",
		"empty write syncLog":                  "<> <> <old>",
		"shorten syncLog":                      "<o> <o> <old>",
		"append syncLog":                       "<old> <old> <old>",
		"remove syncLog":                       "none none <old>",
		"remove syncOther":                     "none <old> <old>",
	} {
		var got []string
		for fs := guests.Ext4; fs <= guests.POSIX; fs++ {
			r := onFileSystem(0, Options{FileSystem: fs})
			r.play(script)
			r.powerOff()
			got = append(got, r.f())
		}
		if got := strings.Join(got, " "); got != want {
			t.Errorf("%s: got %s on ext4, xfs and posix, want %s", script, got, want)
		}
	}
}

// outcomesOn maps what crashes leave of f to the words for their losses.
func outcomesOn(opt Options, script string) map[string][]string {
	seen := map[string][]string{}
	for seed := range uint64(150) {
		r := onFileSystem(seed, opt)
		r.play(script)
		erased := r.crash(seed % models)
		seen[r.f()] = append(seen[r.f()], erased)
	}
	return seen
}

func TestWhatACrashCanLeaveOnEachFileSystem(t *testing.T) {
	for _, c := range []struct {
		opt          Options
		script, want string
	}{
		{Options{FileSystem: guests.Ext4}, "create fill replace", "<new> <old>"},
		{Options{FileSystem: guests.XFS}, "create fill replace", "<> <new> <old>"},
		{Options{FileSystem: guests.POSIX}, "create fill replace", "<000> <> <new> <old>"},
		{Options{FileSystem: guests.Ext4, Strict: true}, "create fill replace", "<000> <> <new> <old>"},
		{Options{}, "create fill replace", "<000> <> <new> <old>"},
		{Options{FileSystem: guests.Ext4}, "append", "<old00> <old> <older>"},
		{Options{FileSystem: guests.Ext4, SafeAppend: true}, "append", "<old> <older>"},
		{Options{FileSystem: guests.XFS}, "append", "<old> <older>"},
	} {
		if got := strings.Join(slices.Sorted(maps.Keys(outcomesOn(c.opt, c.script))), " "); got != c.want {
			t.Errorf("%s on %q, strict %t: got %s, want %s", c.script, c.opt.FileSystem, c.opt.Strict, got, c.want)
		}
	}
}

// The words of a crash exclude a file system if none of its crashes has that outcome, and otherwise some name it.
func TestLossNamesTheFileSystemsThatAllowIt(t *testing.T) {
	for _, script := range []string{
		"create fill replace", "create fill replace syncRoot", "append", "empty write close syncLog", "remove syncOther", "remove syncLog",
	} {
		all := outcomesOn(Options{FileSystem: guests.POSIX}, script)
		for _, fs := range logging {
			possible := outcomesOn(Options{FileSystem: fs}, script)
			for outcome, losses := range all {
				_, want := possible[outcome]
				got := slices.ContainsFunc(losses, func(words string) bool {
					return strings.Count(words, fmt.Sprint(fs, ", ")) == strings.Count(words, "[possible on ")
				})
				if got != want {
					t.Errorf("%s, leaving %s: %v is named: %t, want %t; %s", script, outcome, fs, got, want, losses[0])
				}
			}
		}
	}
}

func TestAWhiteoutOutlivesAFailedSync(t *testing.T) {
	for _, layered := range []bool{true, false} {
		r := onFileSystem(1, Options{Layered: layered})
		r.try(Op{Kind: Create, File: fileNew, Dir: Root, Name: Whiteout + "lower", Mode: Regular})
		r.Sync(Root, false).Lose()
		r.sync(Root)
		if got := r.durableFile(Whiteout+"lower") != nil; got != layered {
			t.Errorf("layered: %t, but the name is durable after the second sync: %t", layered, got)
		}
	}
}
