package simtest

import (
	"log"
	"maps"
	"slices"
	"strings"
	"sync"

	"pgregory.net/rapid"

	"distsim/internal/doubt"
)

// actionLog knows which actions of rapid's t.Repeat were drawn, and which of those ever ran to their end.
// rapid tells the names only to its logger, and the skips only to its record of draws.
type actionLog struct {
	mu              sync.Mutex
	drawn, finished map[string]bool // by quoted name
}

// watch observes the actions of a check until stop is called. It leaves out a check that rapid logs or records itself.
func (l *actionLog) watch(t *rapid.T) (stop func()) {
	if isLogged(t) || isRecorded(t) {
		return func() {}
	}
	names := &actionNames{t: t, before: map[int]string{}}
	undo := recordDraws(t, log.New(names, "", 0))
	return func() {
		l.enter(drawGroups(t), names.before)
		undo()
	}
}

// actionNames reads rapid's log.
type actionNames struct {
	t      *rapid.T
	before map[int]string // by the number of groups of draws that had begun when the name was drawn
}

func (a *actionNames) Write(line []byte) (int, error) {
	if name, ok := strings.CutPrefix(string(line), actionLine); ok {
		a.before[countDrawGroups(a.t)] = strings.TrimSpace(name)
	}
	return len(line), nil
}

// enter reads the groups of one check. Each step of t.Repeat has a group for each action that it has tried. All but the
// last were skipped, and the last one too if the step is discarded.
func (l *actionLog) enter(groups []drawGroup, names map[int]string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.finished == nil {
		l.drawn, l.finished = map[string]bool{}, map[string]bool{}
	}
	last, discarded, unnamed := "", false, false
	for i, g := range append(groups, drawGroup{label: stepLabel}) {
		if name, ok := names[i]; ok && unnamed { // a later one is a draw of the action itself
			last, unnamed = name, false
			l.drawn[name] = true
		}
		switch g.label {
		case actionLabel:
			last, unnamed = "", true
		case stepLabel:
			if last != "" && !discarded {
				l.finished[last] = true
			}
			last, discarded = "", g.discarded
		}
	}
}

// alwaysSkipped has a doubt for each action that was drawn, and never ran to its end.
func (l *actionLog) alwaysSkipped() (all doubt.List) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, name := range slices.Sorted(maps.Keys(l.drawn)) {
		if !l.finished[name] {
			all.Add(doubt.New(doubt.UnusedChoice, "check the condition under which the action calls t.Skip", "the action %s was always skipped", name))
		}
	}
	return all
}
