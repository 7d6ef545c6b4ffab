// Package lesson teaches distributed systems by real runs: a student predicts what a run will do, watches
// it, finds out what would have prevented it, and measures the fix.
//
// A lesson is one Markdown file. Its second line says which run it is about:
//
//	# Two leaders
//	> minutes: 8, scenario: split-brain, seed: 1, about: one-primary
//
//	Text for the student. A question is a paragraph above a list of answers:
//
//	How many servers believe that they are the primary after 0.8 seconds?
//
//	- [ ] one - A server that is cut off is not told that another one took over.
//	- [ ] two
//
//	`leaders at 800ms`
//
// No answer is stored. The line of code below the list says how the run is asked for it, and the right
// answer is the one that equals what the run says, or after "about" the one that is nearest (judge.go,
// truth.go). Answers may be experiments instead: code behind an answer says what is changed, the run is
// repeated with it, and the right answer is the one with which the property holds (package whatif):
//
//   - [ ] the partition had been shorter `fault 1 for 100ms`
//
// A line of code without a list shows something: `story`, `run split-brain-quorum`, a recording of a real
// system, or a measure over many seeds (show.go). Lines below `story` or `run` name the steps to show (steps.go):
//
//	`step n3 send vote yes as "n3 votes yes"`
//
// `beside set spread=150ms` below them adds a second run, which may have steps too.
//
// Code between fences is shown as it is. docs/course.md has the format.
//
// Contents: parse.go, markdown.go, facts.go, answers.go, text.go the file ·
// session.go its runs · judge.go, truth.go, experiment.go grading ·
// show.go, steps.go, stretch.go, measure.go, exhibit.go what is shown · play.go, pager.go a lesson in a terminal ·
// state.go what the student has done · catalogue.go the lessons of this project.
package lesson
