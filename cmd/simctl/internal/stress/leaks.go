package stress

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"distsim/internal/lazyregexp"
)

// The values of Options.Leaks.
const (
	LeaksOn  = "on"  // a goroutine that waits for something unreachable fails the test, unless it is always left idle
	LeaksAll = "all" // so does that, and any wait for a channel or lock once nothing can run
	LeaksOff = "off" // the process ends with the test
)

// A wait is the goroutines that a test has left blocked at one line, from one go statement.
type wait struct {
	what   string // "in a send at store.go:41, started at store.go:37"
	idle   bool   // a worker waits for work like this
	leaked bool   // nothing that can still run can reach what they wait for
	count  int
	stack  string // of the first
}

var (
	blockedState = lazyregexp.New(`^goroutine \d+ \[(chan send|chan receive|select|sync\.[\w.]+)([^\]]*)`)
	stateWords   = strings.NewReplacer("chan ", "a ", "select", "a select", "sync.", "")
	plainMethod  = strings.NewReplacer("(*", "", ")", "") // sync.(*WaitGroup).Go becomes sync.WaitGroup.Go
)

// waits lists those of a run that has passed, the idle ones last. A receive, a select and Cond.Wait are idle, and
// beside such a worker WaitGroup.Wait is too.
func (p *Package) waits(o *Outcome) (all []wait) {
	for _, stack := range o.after.Stacks {
		m := blockedState.FindStringSubmatch(stack)
		if m == nil {
			continue
		}
		w := wait{
			what: "in " + stateWords.Replace(m[1]) + " " + p.whereLeft(stack),
			idle: m[1] == "chan receive" || m[1] == "select" || m[1] == "sync.Cond.Wait", leaked: strings.Contains(m[2], "(leaked)"),
			count: 1, stack: stack,
		}
		if i := slices.IndexFunc(all, func(x wait) bool { return x.what == w.what && x.leaked == w.leaked }); i >= 0 {
			all[i].count++
		} else {
			all = append(all, w)
		}
	}
	if slices.ContainsFunc(all, func(w wait) bool { return w.idle && w.leaked }) { // then so is a supervisor that waits for its workers
		for i, w := range all {
			all[i].idle = w.idle || strings.HasPrefix(w.what, "in WaitGroup.Wait ")
		}
	}
	slices.SortStableFunc(all, func(a, b wait) int { return cmp.Compare(fmt.Sprint(a.idle, a.what), fmt.Sprint(b.idle, b.what)) })
	return all
}

// whereLeft says where a goroutine waits, and where it started. A stack has only the go statement of its creator,
// so one that the standard library has started, as in WaitGroup.Go, names that function.
func (p *Package) whereLeft(stack string) string {
	frames, creator, _ := strings.Cut(stack, "\ncreated by ")
	start := p.userLine(creator)
	// The stack of "go wg.Wait()" has no line of the program but that statement.
	at := cmp.Or(p.userLine(frames), start, libraryLine(frames))
	if start != "" {
		return "at " + at + ", started at " + start
	}
	if words := strings.Fields(creator); len(words) > 0 {
		return "at " + at + ", started by " + plainMethod.Replace(words[0])
	}
	return "at " + at
}

// userLine is ownLine, or else the innermost line of a dependency, or "". Only those have a version or a domain.
func (p *Package) userLine(stack string) string {
	if own := p.ownLine(stack); own != "" {
		return own
	}
	for _, line := range place.FindAllString(stack, -1) {
		if root, _, _ := strings.Cut(line, "/"); strings.Contains(root, ".") || strings.Contains(line, "@") {
			return path.Base(line)
		}
	}
	return ""
}

// libraryLine is the innermost line outside the packages sync and runtime, or else the innermost.
func libraryLine(stack string) string {
	lines := place.FindAllString(stack, -1)
	if len(lines) == 0 {
		return ""
	}
	outside := func(line string) bool {
		return !strings.HasPrefix(line, "sync/") && !strings.HasPrefix(line, "runtime/")
	}
	return path.Base(lines[max(0, slices.IndexFunc(lines, outside))])
}

// judgeLeaks fails a run that has passed, or adds notes or tolerated problems to it.
func (p *Package) judgeLeaks(o *Outcome) error {
	if o.after.Busy {
		o.work += hangWork / 5
		o.leaksUnchecked = "a goroutine keeps computing after the test"
		o.Notes = append(o.Notes, o.leaksUnchecked+", so leaks were not checked; --leaks=off saves the wait for it")
	}
	var leaks []wait
	for _, w := range p.waits(o) {
		if !w.leaked && !(p.Leaks == LeaksAll && o.after.Stuck) {
			continue
		}
		if w.idle && p.Leaks != LeaksAll && !p.toleratesLeaks() {
			note := "a goroutine is always left idle " + w.what
			if slices.Contains(o.knownNotes, note) {
				continue
			}
			always, err := p.alwaysLeft(o.Attempt, w)
			if err != nil {
				return err
			}
			if always {
				o.Notes = append(o.Notes, note)
				continue
			}
		}
		leaks = append(leaks, w)
	}
	if p.toleratesLeaks() {
		o.tolerateLeaks(slices.DeleteFunc(leaks, p.ofCourse))
	} else if leaks != nil {
		o.describeLeaks(leaks)
	}
	return nil
}

func (o *Outcome) describeLeaks(leaks []wait) {
	first, who := leaks[0], "a goroutine waits"
	if first.count > 1 {
		who = fmt.Sprint(first.count, " goroutines wait")
	}
	o.Kind, o.key, o.Skipped, o.Unmatched = "leak", "leak "+first.what, false, false
	o.Summary = afterTheTest + who + " forever " + first.what
	if len(leaks) > 1 {
		o.Summary += "; the stacks show further leaks"
	}
	o.Stack = stacksOf(leaks)
}

func stacksOf(leaks []wait) string {
	var stacks []string
	for _, w := range leaks {
		stacks = append(stacks, w.stack)
	}
	return withoutTesting(strings.Join(stacks, "\n"))
}

// idleSeeds decide whether a goroutine is always left idle. They do not depend on the sweep, so that a replay gets the
// same verdict.
const idleSeeds, idleStall = 16, 5 * time.Millisecond

// alwaysLeft reports whether each of those seeds leaves a wait, if the test passes.
func (p *Package) alwaysLeft(like Attempt, w wait) (bool, error) {
	for seed, work := uint64(1), uint64(0); seed <= idleSeeds && work < probeWork; seed++ {
		a := Stalls{Longest: idleStall, Prints: like.prints()}.Attempt(like.Test, seed)
		a.longer = like.longer
		a.once = true // of many repetitions, one would leave even a rare wait
		left, err := p.leftBy(a)
		if err != nil || left.checked && !slices.Contains(left.waits, w.what) {
			return false, err
		}
		work += left.work
	}
	return true, nil
}

// setLeaksApart puts the leaks of a test after its other failures, and notes if there are no others.
func (r *TestReport) setLeaksApart() {
	var leaks []Failure
	others := []Failure{}
	for _, f := range r.Failures {
		if f.Kind == "leak" {
			leaks = append(leaks, f)
		} else {
			others = append(others, f)
		}
	}
	r.OnlyLeaks = r.Result == Fail && len(others) == 0
	r.Failures = append(others, leaks...)
}
