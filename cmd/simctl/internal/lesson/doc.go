// Package lesson teaches distributed systems by real runs: a student predicts what a run will do, watches
// it, finds out what would have prevented it, and measures the fix.
//
// A lesson is one Markdown file. Its second line says which run it is about:
//
//	# The network splits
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
// Code between fences is shown as it is.
//
// Contents: parse.go, markdown.go, facts.go, answers.go, text.go, images.go the file ·
// session.go its runs · judge.go, truth.go, fields.go, experiment.go, evidence.go grading ·
// show.go, steps.go, stretch.go, measure.go, exhibit.go what is shown · play.go, pager.go a lesson in a terminal ·
// state.go what the student has done · catalogue.go the lessons of this project.
//
// # Queries
//
//   - `holds`, `holds PROPERTY`, `holds everything`: yes or no; an error if the result is inconclusive
//   - `leaders at 1s`, `leader at 1s`, `takeovers`: how many servers believe that they lead; which one does; how often one
//     took over. A server leads while the field "role" of its View is leader, primary, master or coordinator. If no
//     server ever does, and the run has an unknown role or none at all, these queries are errors
//   - `field n1 term at 1s`: the value of any field that the player shows for a node; "none" if it is empty, and "down"
//     if the server is
//   - `count role=active at 1s`: how many running nodes have that value in that field
//   - `answer c1#21`, `answered`, `answered c1 c2`: the result of an operation; how many operations completed
//   - `figure NAME`: a measurement of the scenario
//   - `often over 20 seeds`: whether the property is violated never, sometimes or always
//   - `least NAME=A,B over 20 seeds`: the first value with which no run violates it
//
// With `about` before a query, the nearest answer is right. With ` with CHANGE` after it, the query is about the changed
// run.
//
// # Changes
//
// A change is a comma-separated list of what-if commands (docs/reference/simctl.md); the browser shows yours in that form, ready to
// copy. Lessons have two more. `about PROPERTY` selects another property. `over 20 seeds` makes that many runs, at most
// 10,000, each with its own faults unless the change edits them.
//
// # Lines that show something
//
//   - `story`, `story with CHANGE`: the summary of the run
//   - `why`: its explanation
//   - `run SCENARIO`: a run of that scenario
//   - `recording NAME`: the stored summary of a real system's run: redis-sentinel (split brain), redsync-pause or
//     redsync-clock (two holders of a lock). It has no timeline, and cannot be changed
//   - `measure NAME=A,B over 20 seeds`: the results for each value; append `: latency, NAME` to choose measurements
//   - `step NODE KIND WORDS as "CAPTION"`: a step of your choice, in the `story`, `run` or `beside` above it
//   - `beside CHANGE`: the lesson's first run with that change, next to the `story` or `run` above it; a terminal shows it
//     below
//   - `hint TEXT`: the text, in the browser only; use it to refer to the site's controls
//
// Up to six `step` lines replace the steps that the simulator would choose, and the verdict follows them. Each takes the
// first trace record after the previous step that matches: `step n3 send Vote yes as "n3 votes yes"`. KIND is a record's
// `kind` in simctl export --format jsonl, such as `send`, `deliver`, `timer`, `crash`, `fault` or `heal`. NODE and WORDS
// are optional. Each word must occur in the record's peer, type, text or changed view fields (role=leader). A step that
// matches nothing is an error. In the browser, the player opens just before the first step, and stops after the last one or
// at the violation.
//
// # Accepted forms
//
//   - separator of settings: `,`, `;`, `|`, `·` or `•`, or a new line with `>`; teaches: takes free text up to a `·`
//   - answer: `- [ ]`, `* [ ]` or `1. [ ]`, on one or more lines; an `x` in the box is ignored
//   - dash before its explanation: ` - `, ` -- `, ` – ` or ` — `, one kind per list; use ` — ` if the answer contains ` - `
//   - text: headings, lists, quotations, links, emphasis and code; fenced code and tables are shown as typed, indented code
//     and HTML as ordinary text
//   - image: `![words](FILE)`, a PNG, JPEG, GIF, WebP or SVG file of up to 8 MiB in the lesson's folder or below it; a terminal
//     prints the words and the name
//   - notes: `<!-- comments -->` are not shown, but students can read them in the site's source
//
// A lesson and a --state file may have up to 1 MiB each, an answer 51 lines, and a list 8 levels.
package lesson
