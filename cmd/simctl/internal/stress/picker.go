package stress

import (
	"cmp"
	"slices"
)

// A picker chooses the steps of an interleaving, the most telling first, until it has shownSteps.
type picker struct {
	*recorder
	picked []int // indexes
}

// A pause is the time for which a goroutine stalls.
type pause struct {
	at, until int // the indexes of the stall, and of the goroutine's next step or of the end
	news      int // how many steps in between are not routine
}

// How many rows go to the last steps of the run, to stalls, and to the others' steps during all of those.
const lastRows, stallRows, meanwhileRows = 3, 3, 9

// pickSteps returns indexes, in order: the last steps of the goroutines that are involved, some stalls with what the
// others have done meanwhile, and then what else has happened last.
func (r *recorder) pickSteps(involved []int64) []int {
	p := picker{recorder: r}
	end := len(p.steps)
	for _, id := range involved {
		p.pickLast(min(4, 12/len(involved)), 0, end, func(s Step) bool { return s.Goroutine == id && p.isNew(s) })
	}
	if p.picked != nil { // others may have gone on for long
		end = slices.Max(p.picked) + 1
	} else {
		p.pickLast(lastRows, 0, end, p.isNew)
	}
	pauses := p.pauses(end)
	for _, x := range pauses {
		p.pick(x.at)
		p.pick(x.until)
	}
	for _, x := range pauses {
		p.pickMeanwhile(x, meanwhileRows/len(pauses), end)
	}
	for _, x := range pauses {
		p.pickBefore(x)
	}
	p.pickLast(shownSteps, 0, end, func(s Step) bool { return !p.isRoutine(s) && p.isNew(s) })
	p.pickLast(shownSteps, 0, end, p.isNew)
	for i := end; i < min(end+shownSteps/4, len(p.steps)); i++ {
		p.pick(i)
	}
	return slices.Sorted(slices.Values(p.picked))
}

// pick reports whether it has added a step.
func (p *picker) pick(i int) bool {
	if i >= len(p.steps) || len(p.picked) == shownSteps || slices.Contains(p.picked, i) {
		return false
	}
	p.picked = append(p.picked, i)
	return true
}

// pickLast adds the last matching steps of a range, and returns how many.
func (p *picker) pickLast(most, from, to int, matches func(Step) bool) (added int) {
	for i := to - 1; i >= from && added < most && len(p.picked) < shownSteps; i-- {
		if matches(p.steps[i]) && p.pick(i) {
			added++
		}
	}
	return added
}

// pickBefore adds two earlier steps for each goroutine that is shown during a stall, first for the stalled one.
func (p *picker) pickBefore(x pause) {
	done := map[int64]bool{}
	for _, i := range slices.Sorted(slices.Values(p.picked)) {
		id := p.steps[i].Goroutine
		if i < x.at || i >= x.until || done[id] {
			continue
		}
		done[id] = true
		p.pickLast(2, 0, i, func(s Step) bool { return s.Goroutine == id && !p.repeatsItself(s) })
	}
}

// repeatsItself reports whether a step like this one is shown for its goroutine.
func (p *picker) repeatsItself(s Step) bool {
	return slices.ContainsFunc(p.picked, func(i int) bool {
		return p.steps[i].Goroutine == s.Goroutine && p.steps[i].likeness() == s.likeness()
	})
}

// isNew is false for a repetition: a step like one that is shown for its goroutine, or for two others. If all steps
// fit, none is left out.
func (p *picker) isNew(s Step) bool {
	if len(p.steps) <= shownSteps {
		return true
	}
	alike := 0
	for _, i := range p.picked {
		if p.steps[i].likeness() == s.likeness() {
			alike++
		}
	}
	return alike < 2 && !p.repeatsItself(s)
}

// isRoutine reports whether a run has very many such steps, as of a loop that polls.
func (p *picker) isRoutine(s Step) bool { return p.spans[s.likeness()].count > 200 }

// pauses returns the stalls to show: the one during which the others have done most, and the last ones during which
// they have done anything, apart from routine. If there is none of those, it returns the last one.
func (p *picker) pauses(end int) []pause {
	all := p.allPauses(end)
	if all == nil {
		return nil
	}
	slices.Reverse(all)
	chosen := []pause{slices.MaxFunc(all, func(a, b pause) int { return cmp.Compare(a.news, b.news) })}
	for _, x := range all {
		if len(chosen) < stallRows && x.news > 0 && x != chosen[0] {
			chosen = append(chosen, x)
		}
	}
	return chosen
}

// allPauses lists those that begin before an index.
func (p *picker) allPauses(end int) (all []pause) {
	open := map[int64]int{}             // indexes of all, by goroutine
	news := make([]int, len(p.steps)+1) // before each step
	for i, s := range p.steps {
		news[i+1] = news[i]
		if !p.isRoutine(s) {
			news[i+1]++
		}
		if j, ok := open[s.Goroutine]; ok {
			all[j].until = i
			delete(open, s.Goroutine)
		}
		if s.Stall && i < end {
			open[s.Goroutine] = len(all)
			all = append(all, pause{at: i, until: len(p.steps)})
		}
	}
	for i, x := range all {
		all[i].news = news[x.until] - news[x.at+1]
	}
	return all
}

// signals reports whether a step tells other goroutines of a change.
func (s Step) signals() bool {
	return slices.Contains([]string{"closes a channel", "begins to send", "signals a Cond"}, s.Action)
}

// pickMeanwhile adds what the others have done during a stall: the telling steps, then the last step of each
// goroutine, and then any. Routine steps are the last resort.
func (p *picker) pickMeanwhile(x pause, most, end int) {
	from := x.at + 1
	added := p.pickTelling(most, x, from, x.until)
	added += p.pickTelling(most-added, x, x.until, end) // what the stall has let them begin
	added += p.pickLast(most-added, from, x.until, func(s Step) bool { return !p.isRoutine(s) && !p.shows(s.Goroutine, from, x.until) })
	added += p.pickLast(most-added, from, x.until, func(s Step) bool { return !p.isRoutine(s) && p.isNew(s) })
	if added == 0 {
		p.pickLast(most, from, x.until, p.isNew)
	}
}

// pickTelling adds steps of a range that are not the stalled goroutine's: one for each line of the test, and then a
// signal for each goroutine. It returns how many.
func (p *picker) pickTelling(most int, x pause, from, to int) int {
	ofOthers := func(s Step) bool { return s.Goroutine != p.steps[x.at].Goroutine && !p.isRoutine(s) }
	added := p.pickLast(most, from, to, func(s Step) bool {
		return s.testLine() != "" && ofOthers(s) && !p.anyShown(from, to, func(shown Step) bool { return shown.testLine() == s.testLine() })
	})
	return added + p.pickLast(most-added, from, to, func(s Step) bool {
		return s.signals() && ofOthers(s) && !p.shows(s.Goroutine, from, to)
	})
}

// shows reports whether a goroutine has a row in a range.
func (p *picker) shows(goroutine int64, from, to int) bool {
	return p.anyShown(from, to, func(s Step) bool { return s.Goroutine == goroutine })
}

func (p *picker) anyShown(from, to int, matches func(Step) bool) bool {
	return slices.ContainsFunc(p.picked, func(i int) bool { return from <= i && i < to && matches(p.steps[i]) })
}
