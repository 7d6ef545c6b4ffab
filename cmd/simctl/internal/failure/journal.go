package failure

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"distsim/cmd/internal/guestbuild"
	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/files"
	"distsim/internal/hunt"
	"distsim/internal/hunt/engine"
	"distsim/internal/lazyregexp"
	"distsim/internal/run"
	"distsim/internal/text/escape"
	"distsim/internal/text/limited"
)

// journalVersion is the format that this build writes and reads.
const journalVersion = 1

// journalFile is what a hunt has covered, on disk: one JSON document, replaced whole.
type journalFile struct {
	Version int               `json:"version"`
	Hunt    string            `json:"hunt"`  // the command, as far as it decides what is found
	Build   string            `json:"build"` // expect.build of plans
	Covered string            `json:"covered"`
	MadeDir bool              `json:"made_dir"`               // the folder goes with the journal, if nothing else is in it
	Parents int               `json:"made_parents,omitempty"` // and so do that many of its parents
	Plans   []uint64          `json:"plans"`                  // seeds whose plans are written
	Digests map[uint64]string `json:"digests,omitempty"`      // of those plans, by seed; a plan without one is made again
	State   engine.HuntState  `json:"state"`
}

// journal keeps a hunt's journalFile while the hunt runs.
type journal struct {
	env   *subject.Env
	dir   string
	path  string
	hunt  string
	build string // with the guests
	from  uint64
	made  int // folders that were missing: dir, and its parents
	finds *Finds

	mu      sync.Mutex // guards what follows
	ahead   uint64     // seeds that the file of an earlier, equal hunt covers
	last    engine.HuntState
	trouble error // why the last attempt to write failed
}

// OpenJournal makes the hunt write down how far it is, and with resume go on from there. command identifies the
// hunt. end closes the journal, which stays if the hunt is unfinished.
func (f *Finds) OpenJournal(command string, resume bool) (end func(unfinished bool), err error) {
	j, err := f.openJournal(command, resume)
	if err != nil {
		return nil, err
	}
	f.Hunt.Save, f.Hunt.Resume = j.save, j.resumed()
	return j.close, nil
}

func (f *Finds) openJournal(command string, resume bool) (*journal, error) {
	guests, _ := guestbuild.Of(f.Hunt) // the hunt reports an error, with its seed
	j := &journal{env: f.Subject.Env, build: run.BuildID() + guests, dir: f.Dir, hunt: command, from: f.Hunt.From, finds: f}
	j.path = f.journalPath(command)
	j.made = files.Missing(f.Dir)
	if resume {
		files.RemoveLeftovers(f.Dir)
	}
	old, err := readJournal(j.path)
	switch {
	case resume && errors.Is(err, fs.ErrNotExist):
		return j, j.nothing(f.Subject.Name)
	case resume && err != nil:
		return nil, fmt.Errorf("--resume: %w; to start over, delete it or omit --resume", err)
	case resume && old.Build != j.build:
		return nil, fmt.Errorf("--resume: %s was written by build %s, but this is %s, whose runs may differ; omit --resume to start over",
			j.path, escape.Line(old.Build), j.build)
	case resume:
		if old.MadeDir {
			j.made = 1 + old.Parents
		}
		j.last = old.State
		f.digests = old.Digests
	case err == nil && old.Build == j.build:
		j.ahead = old.State.Ran
		j.env.Notef("an earlier run of this hunt covered seeds %s; add --resume to continue from there", old.Covered)
	}
	return j, nil
}

func (f *Finds) journalPath(command string) string {
	digest := sha256.Sum256([]byte(command))
	return filepath.Join(f.Dir, fmt.Sprintf("%s-%x.journal", f.Subject.Name, digest[:4]))
}

// CheckTimeLeft returns an error if resuming a hunt would run no seed, because --for is used up. It runs nothing.
func (f *Finds) CheckTimeLeft(command string) error {
	if old, err := readJournal(f.journalPath(command)); err == nil && f.moreTime(old) != "" {
		return fmt.Errorf("--resume: --for %v includes the time of seeds %s, and is used up; %s", f.Hunt.For, escape.Line(old.Covered), f.moreTime(old))
	}
	return nil
}

// moreTime is the advice for an unfinished hunt whose time is up; "" for any other.
func (f *Finds) moreTime(j *journalFile) string {
	var data struct{ Report engine.HuntReport }
	if f.Hunt.For == 0 || j.State.Over || json.Unmarshal(j.State.Data, &data) != nil {
		return ""
	}
	spent := time.Duration(data.Report.WallNS)
	if spent < f.Hunt.For {
		return ""
	}
	return fmt.Sprintf("raise --for above %v", spent.Truncate(time.Second)+time.Second)
}

// journalName is how the journal of a hunt ends, after its scenario.
var journalName = lazyregexp.New(`^-[0-9a-f]{8}\.journal$`)

func readJournal(path string) (*journalFile, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, files.Cannot("read", path, err)
	}
	if !info.Mode().IsRegular() {
		return nil, fmt.Errorf("%s is not a regular file (mode %s)", path, info.Mode())
	}
	data, err := limited.ReadFile(path, maxJournal)
	if err != nil {
		return nil, files.Cannot("read", path, err)
	}
	if err := checkJournalSize(data); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	var file journalFile
	if err := json.Unmarshal(data, &file); err != nil {
		return nil, fmt.Errorf("%s is damaged: %w", path, err)
	}
	if file.Version != journalVersion {
		return nil, fmt.Errorf("%s has version %d, but this simctl reads %d", path, file.Version, journalVersion)
	}
	return &file, nil
}

// The limits of a journal, for tens of thousands of failing seeds. A value may take a hundred times as much
// memory as it takes in the file, so values are counted too.
const (
	maxJournal       = 64 << 20
	maxJournalValues = 1_000_000
)

func checkJournalSize(data []byte) error {
	if len(data) > maxJournal || bytes.Count(data, []byte(",")) > maxJournalValues {
		return fmt.Errorf("a journal has at most %d MiB and %d values", maxJournal>>20, maxJournalValues)
	}
	return nil
}

// nothing is what --resume does without a journal: the hunt was ended before its first one, or it
// is another hunt that the user means.
func (j *journal) nothing(scenario string) error {
	entries, _ := os.ReadDir(j.dir)
	for _, e := range entries {
		rest, ok := strings.CutPrefix(e.Name(), scenario)
		if !ok || !journalName.MatchString(rest) {
			continue
		}
		if other, err := readJournal(filepath.Join(j.dir, e.Name())); err == nil {
			return fmt.Errorf("--resume: %s has a journal of another hunt: %s\n  use its arguments to continue it, or omit --resume to start this one: %s",
				j.dir, escape.Line(other.Hunt), j.hunt)
		}
	}
	j.env.Notef("%s has no journal of this hunt; starting at seed %d", j.dir, j.from)
	return nil
}

// resumed is where the hunt goes on; nil: at its beginning.
func (j *journal) resumed() *engine.HuntState {
	if j.last.Data == nil {
		return nil
	}
	return &j.last
}

// save is told how far the hunt is. A hunt that is over needs no journal unless its report gets lost.
func (j *journal) save(state engine.HuntState) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.last = state
	if !state.Over && state.Ran > j.ahead {
		j.write()
	}
}

// covered names the seeds that have run.
func (j *journal) covered() string {
	shard := j.finds.Hunt.Simctl.Shard
	if shard.Step() > 1 {
		return hunt.ShardRuns{{Shard: shard, From: j.from, Ran: j.last.Ran}}.Seeds()
	}
	gaps := j.finds.Hunt.Simctl.Gaps
	return gaps.Text(j.from, gaps.At(j.from, j.last.Ran-1))
}

// write replaces the file. A hunt goes on without it, and says so once.
func (j *journal) write() {
	if j.last.Ran == 0 {
		return
	}
	digests := j.finds.written()
	file := journalFile{Version: journalVersion, Hunt: j.hunt, Build: j.build, Covered: j.covered(),
		MadeDir: j.made > 0, Parents: max(0, j.made-1), Plans: slices.Sorted(maps.Keys(digests)), Digests: digests, State: j.last}
	data, err := json.Marshal(&file)
	if data = append(data, '\n'); err == nil {
		err = checkJournalSize(data) // the last one that can be read stays
	}
	if err == nil {
		err = files.WriteInto(j.dir, filepath.Base(j.path), files.Verified, data)
	}
	if err != nil && j.trouble == nil {
		j.env.Notef("--out: %s; the hunt continues without its journal", err)
	}
	j.trouble = err
}

// close ends the hunt's journal: it stays if there is something left to do, or to report.
func (j *journal) close(unfinished bool) {
	j.mu.Lock()
	defer j.mu.Unlock()
	switch {
	case !unfinished:
		os.Remove(j.path)
		files.RemoveEmpty(j.dir, j.made)
		return
	case j.last.Over:
		j.write()
	}
	if j.trouble != nil {
		j.env.Notef("the hunt's journal could not be written: %s", j.trouble)
	}
	if kept, err := readJournal(j.path); err == nil {
		advice := "add --resume to the same command to continue"
		if more := j.finds.moreTime(kept); more != "" {
			advice += ", and " + more
		}
		j.env.Notef("%s covers seeds %s; %s", j.path, kept.Covered, advice)
	}
}
