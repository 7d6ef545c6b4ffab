package simtest

import (
	"cmp"
	"flag"
	"fmt"
	"iter"
	"log"
	"math/bits"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
	"unsafe"

	"pgregory.net/rapid"
)

// This file has all that simtest knows about the private state of rapid and of package testing. The user's go.mod
// chooses their versions, so each assumption is checked before a verdict can rest on it.

// rapidVersion is one that works.
const rapidVersion = "v1.3.0"

// The paths of private fields, from a *rapid.T or a *testing.T.
var (
	inputField    = "s.buf"     // the bits that are left, unless they are random
	recordsField  = "s.persist" // whether the bits are recorded
	randomField   = "s.ctx"     // the generator of random bits, with the words a to d
	bitsField     = "s.data"    // the recorded bits
	groupsField   = "s.groups"  // the recorded groups of bits, with the fields label and discard
	logsField     = "tbLog"
	loggerField   = "rawLog"
	testLockField = "mu"
	failedField   = "failed"
)

// skipType is that of the panic with which rapid skips a check.
var skipType = "rapid.invalidData"

// privateField follows a path from a pointer to a struct; nil if that does not lead to a V.
func privateField[V any](from any, path string) *V {
	v := privateValue(from, path)
	if !v.CanAddr() || v.Type() != reflect.TypeFor[V]() {
		return nil
	}
	return (*V)(v.Addr().UnsafePointer())
}

// privateValue is the field at a path; the zero Value if there is none.
func privateValue(from any, path string) reflect.Value {
	v := reflect.ValueOf(from)
	for name := range strings.SplitSeq(path, ".") {
		for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
			v = v.Elem()
		}
		if v.Kind() != reflect.Struct {
			return reflect.Value{}
		}
		v = v.FieldByName(name)
	}
	return v
}

// listedInput points to the bits that rapid has not drawn yet. It is nil for random ones: rapid has a list only for a
// fail file, and when it shrinks or reports a check.
func listedInput(t *rapid.T) *[]uint64 { return privateField[[]uint64](t, inputField) }

// bitsLeft is a copy of those bits, or nil.
func bitsLeft(t *rapid.T) []uint64 {
	if input := listedInput(t); input != nil {
		return slices.Clone(*input)
	}
	return nil
}

// isRecorded reports whether rapid keeps the bits of a check, as it does to shrink it.
func isRecorded(t *rapid.T) bool { return *privateField[bool](t, recordsField) }

// isLogged reports whether rapid prints the draws of a check.
func isLogged(t *rapid.T) bool {
	return *privateField[bool](t, logsField) || *privateField[*log.Logger](t, loggerField) != nil
}

// The labels of the groups of bits for a step of t.Repeat and for an action that it tries, and the log line with its name.
const (
	stepLabel   = "Repeat@repeat"
	actionLabel = "action"
	actionLine  = "[rapid] draw action: "
)

// A drawGroup is some bits that rapid has drawn for one purpose.
type drawGroup struct {
	label     string
	discarded bool
}

// recordDraws has rapid record the draws of a check, and log them. undo turns both off again, and drops the record.
func recordDraws(t *rapid.T, to *log.Logger) (undo func()) {
	records, logger := privateField[bool](t, recordsField), privateField[*log.Logger](t, loggerField)
	*records, *logger = true, to
	return func() {
		*records, *logger = false, nil
		for _, path := range []string{bitsField, groupsField} {
			if v := privateValue(t, path); v.CanAddr() {
				reflect.NewAt(v.Type(), v.Addr().UnsafePointer()).Elem().SetZero()
			}
		}
	}
}

// countDrawGroups is the number of recorded groups. It is 0 if rapid has changed, so that no action is reported.
func countDrawGroups(t *rapid.T) int {
	if v := privateValue(t, groupsField); v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Struct {
		return v.Len()
	}
	return 0
}

// drawGroups are the recorded groups, in the order in which they began.
func drawGroups(t *rapid.T) (all []drawGroup) {
	groups := privateValue(t, groupsField)
	for i := range countDrawGroups(t) {
		label, discard := groups.Index(i).FieldByName("label"), groups.Index(i).FieldByName("discard")
		if label.Kind() != reflect.String || discard.Kind() != reflect.Bool {
			return nil
		}
		all = append(all, drawGroup{label.String(), discard.Bool()})
	}
	return all
}

// isSkip reports whether a panic is the one with which rapid skips a check.
func isSkip(signal any) bool { return fmt.Sprintf("%T", signal) == skipType }

// reseed gives a check the random numbers of a seed. rapid uses Bob Jenkins's small fast generator, JSF64.
func reseed(t *rapid.T, seed uint64) {
	a, b, c, d := uint64(0xf1ea5eed), seed, seed, seed
	for range 20 {
		e := a - bits.RotateLeft64(b, 7)
		a = b ^ bits.RotateLeft64(c, 13)
		b = c + bits.RotateLeft64(d, 37)
		c = d + e
		d = e + a
	}
	for i, word := range []uint64{a, b, c, d} {
		if field := privateField[uint64](t, randomField+"."+"abcd"[i:i+1]); field != nil {
			*field = word
		}
	}
}

// seedOf is the seed of a check that has drawn nothing yet. It undoes the rounds of reseed.
func seedOf(t *rapid.T) uint64 {
	var words [4]uint64
	for i := range words {
		if field := privateField[uint64](t, randomField+"."+"abcd"[i:i+1]); field != nil {
			words[i] = *field
		}
	}
	a, b, c, d := words[0], words[1], words[2], words[3]
	for range 20 {
		e := d - a
		d = c - e
		c = b - bits.RotateLeft64(d, 37)
		b = a ^ bits.RotateLeft64(c, 13)
		a = e + bits.RotateLeft64(b, 7)
	}
	return b
}

// rapidFlag is the value of one of rapid's flags.
func rapidFlag[V any](name string) V {
	v, _ := lookUpFlag[V](name)
	return v
}

func lookUpFlag[V any](name string) (v V, ok bool) {
	if f := flag.Lookup("rapid." + name); f != nil {
		if getter, is := f.Value.(flag.Getter); is {
			v, ok = getter.Get().(V)
		}
	}
	return v, ok
}

// forgetFailure clears the flag of a failed test, and reports whether it could. Package testing has no other way to
// notice a second call of t.Error.
func forgetFailure(t testing.TB) bool {
	mu, failed := privateField[sync.RWMutex](t, testLockField), privateField[bool](t, failedField)
	if mu == nil || failed == nil {
		return false
	}
	mu.Lock()
	defer mu.Unlock()
	*failed = false
	return true
}

// testState are the private fields of a test that its assertions change.
var testState = []string{"failed", "skipped", "finished", "output", "chatty"}

// mute hides the assertions of a test until unmute is called. So it does for the parents that are waiting for this test
// alone. None of them may have another subtest running. The function asserted reports whether one has failed since its last call.
func mute(t testing.TB) (asserted func() bool, unmute func(), ok bool) {
	var fields []reflect.Value
	var failed []*bool
	for path := ""; ; path += "parent." {
		for _, name := range testState {
			fields = append(fields, privateValue(t, path+name))
		}
		failed = append(failed, privateField[bool](t, path+failedField))
		parallel, level := privateField[bool](t, path+"isParallel"), privateField[int](t, path+"level")
		if parallel == nil || level == nil {
			return nil, nil, false
		}
		if *parallel || *level <= 1 {
			fields = append(fields, privateValue(t, path+"parent")) // a failure would spread to it
			break
		}
	}
	if slices.Contains(failed, nil) || slices.ContainsFunc(fields, func(v reflect.Value) bool { return !v.CanAddr() }) {
		return nil, nil, false
	}
	saved := make([]reflect.Value, len(fields))
	for i, field := range fields {
		fields[i] = reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem() // which may be set
		saved[i] = reflect.ValueOf(fields[i].Interface())
		fields[i].SetZero()
	}
	asserted = func() (some bool) {
		for _, flag := range failed {
			some = some || *flag
			*flag = false
		}
		return some
	}
	unmute = func() {
		for i, field := range fields {
			field.Set(saved[i])
		}
	}
	return asserted, unmute, true
}

// hasBusyParent reports whether a test is within a parallel subtest. Its other subtests go on, so mute leaves the parent alone.
func hasBusyParent(t testing.TB) bool {
	for path := ""; ; path += "parent." {
		parallel, level := privateField[bool](t, path+"isParallel"), privateField[int](t, path+"level")
		if parallel == nil || level == nil || *level <= 1 {
			return false
		}
		if *parallel {
			return true
		}
	}
}

// These return an error if an assumption does not hold.
var (
	rapidFits   = sync.OnceValue(checkRapid)
	testingFits = sync.OnceValue(checkTesting)
)

func checkTesting() error {
	t := new(testing.T)
	t.Fail()
	if forgetFailure(t) && !t.Failed() {
		return nil
	}
	return fmt.Errorf("t.Error or t.Fatal was called in a random schedule, which simtest cannot take back with %s. "+
		"Use the version of Go in distsim's go.mod, or sim.Assert in place of t.Error", runtime.Version())
}

func checkRapid() error {
	for _, check := range []func() string{checkFlags, checkListedInput, checkRandomInput} {
		if changed := check(); changed != "" {
			return fmt.Errorf("this version of rapid has changed %s, on which simtest relies. Use a version that works: go get pgregory.net/rapid@%s",
				changed, rapidVersion)
		}
	}
	return nil
}

// The following return what has changed, or "".

func checkFlags() string {
	_, checks := lookUpFlag[int]("checks")
	_, seed := lookUpFlag[uint64]("seed")
	_, shrinks := lookUpFlag[time.Duration]("shrinktime")
	if !checks || !seed || !shrinks {
		return "its flags"
	}
	return ""
}

// checkListedInput gives rapid two known words, and draws one.
func checkListedInput() (changed string) {
	changed = "rapid.MakeFuzz"
	own := rapid.Custom(func(t *rapid.T) bool { // a generator has a T of its own, which logs nothing
		rapid.Bool().Draw(t, "bit")
		changed = changedField(t)
		if !slices.Equal(bitsLeft(t), []uint64{7}) {
			changed = "its private field " + inputField
		}
		return true
	})
	rapid.MakeFuzz(func(t *rapid.T) {
		defer func() {
			if !isSkip(recover()) {
				changed = "its private type " + skipType
			}
		}()
		own.Draw(t, "fields")
		t.SkipNow()
	})(new(testing.T), []byte{0: 1, 8: 7, 15: 0})
	return changed
}

func changedField(t *rapid.T) string {
	switch {
	case privateField[bool](t, recordsField) == nil:
		return "its private field " + recordsField
	case privateField[bool](t, logsField) == nil:
		return "its private field " + logsField
	case privateField[*log.Logger](t, loggerField) == nil:
		return "its private field " + loggerField
	}
	return ""
}

// checkRandomInput compares the numbers of a seed with those that reseed gives.
func checkRandomInput() (changed string) {
	const seed = 42
	numbers := rapid.SliceOfN(rapid.Uint64(), 8, 8)
	got := rapid.Custom(func(t *rapid.T) []uint64 {
		changed = changedField(t)
		reseed(t, seed)
		return numbers.Draw(t, "numbers")
	}).Example(1)
	if changed == "" && !slices.Equal(got, numbers.Example(seed)) {
		return "its private field " + randomField
	}
	return changed
}

// topLevel is the test that has a subtest, directly or not. For an input of a fuzz target, or if package
// testing has changed, it is the subtest.
func topLevel(t testing.TB) testing.TB {
	for strings.HasPrefix(t.Name(), "Test") {
		level, parent := privateField[int](t, "level"), privateValue(t, "parent")
		if _, isTest := t.(*testing.T); !isTest || level == nil || *level <= 1 || parent.Kind() != reflect.Pointer {
			return t
		}
		if common, _ := reflect.TypeFor[testing.T]().FieldByName("common"); common.Offset != 0 || common.Type != parent.Type().Elem() {
			return t
		}
		t = (*testing.T)(parent.UnsafePointer())
	}
	return t
}

// hasLogged reports whether a test that prints nothing at once has a message.
func hasLogged(t testing.TB) bool {
	output := privateField[[]byte](t, "output")
	return output == nil || len(*output) > 0
}

// ancestry yields the paths to the private fields of a test and of its parents, and whether each is a subtest.
func ancestry(t testing.TB) iter.Seq2[string, bool] {
	return func(yield func(string, bool) bool) {
		for path := ""; ; path += "parent." {
			level := privateField[int](t, path+"level")
			if level == nil || *level < 1 || !yield(path, *level > 1) {
				return
			}
		}
	}
}

// A testLog points to the private fields that hold the messages of a test.
type testLog struct {
	output           *[]byte
	chatty           *unsafe.Pointer // prints them at once, with -v
	failed, finished *bool
}

// logsOf returns the logs of a test and of its parents. It returns nil if one of them has called t.Parallel.
func logsOf(t testing.TB) (logs []testLog) {
	for path := range ancestry(t) {
		parallel, chatty := privateField[bool](t, path+"isParallel"), privateValue(t, path+"chatty")
		l := testLog{output: privateField[[]byte](t, path+"output"), failed: privateField[bool](t, path+failedField), finished: privateField[bool](t, path+"finished")}
		isKnown := l.output != nil && chatty.Kind() == reflect.Pointer && !slices.Contains([]*bool{parallel, l.failed, l.finished}, nil)
		if !isKnown || *parallel {
			return nil
		}
		l.chatty = (*unsafe.Pointer)(chatty.Addr().UnsafePointer())
		logs = append(logs, l)
	}
	return logs
}

// creatorsOf returns the stacks of the calls of t.Run that have led to a subtest. One is nil if package testing has changed.
func creatorsOf(t testing.TB) (stacks [][]uintptr) {
	for path, isSubtest := range ancestry(t) {
		if isSubtest {
			stacks = append(stacks, *cmp.Or(privateField[[]uintptr](t, path+"creator"), new([]uintptr)))
		}
	}
	return stacks
}

// countCleanups counts what a test and its parents have passed to t.Cleanup, apart from the removal of t.TempDir.
func countCleanups(t testing.TB) (n int, ok bool) {
	for path := range ancestry(t) {
		mu, list := privateField[sync.RWMutex](t, path+testLockField), privateField[[]func()](t, path+"cleanups")
		dirMu, dir := privateField[sync.Mutex](t, path+"tempDirMu"), privateField[string](t, path+"tempDir")
		if mu == nil || list == nil || dirMu == nil || dir == nil {
			return 0, false
		}
		dirMu.Lock()
		mu.RLock()
		if n, ok = n+len(*list), true; *dir != "" {
			n--
		}
		mu.RUnlock()
		dirMu.Unlock()
	}
	return n, ok
}

// subtestsOf lists the names for which a test or one of its subtests has called t.Run, whether or not go test has selected them.
func subtestsOf(t testing.TB) (names []string) {
	mu, all := privateField[sync.Mutex](t, "tstate.match.mu"), privateField[map[string]int32](t, "tstate.match.subNames")
	if mu == nil || all == nil {
		return nil
	}
	mu.Lock()
	defer mu.Unlock()
	for name, uses := range *all {
		if !strings.HasPrefix(name, t.Name()+"/") {
			continue
		}
		names = append(names, name)
		for i := range uses { // package testing numbers empty names and repeated ones
			names = append(names, fmt.Sprintf("%s#%02d", name, i))
		}
	}
	return names
}

// cleanUpFromHere returns a function that runs what has been passed to t.Cleanup meanwhile, and removes it from the test.
func cleanUpFromHere(t testing.TB) (cleanUp func()) {
	list := privateField[[]func()](t, "cleanups")
	if list == nil {
		return func() {}
	}
	earlier := len(*list)
	return func() {
		for len(*list) > earlier {
			last := (*list)[len(*list)-1]
			*list = (*list)[:len(*list)-1]
			apart(func() {
				defer func() { _ = recover() }() // it may rely on a run that has not happened
				last()
			})
		}
	}
}
