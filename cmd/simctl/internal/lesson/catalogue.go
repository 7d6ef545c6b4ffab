package lesson

import (
	"embed"
	"fmt"
	"path"
	"strings"
)

//go:embed lessons
var files embed.FS

// order is in which a course takes them.
var order = []string{
	"split-brain", "quorum", "even-clusters", "stale-reads", "save-then-say", "figure-8",
	"livelock", "random-timeouts", "partial-partition",
	"two-phase-commit", "backup-coordinator", "write-skew",
	"fencing", "clock-drift", "redlock", "unique-ids",
	"consistency", "last-write-wins", "lost-update",
	"shards", "moving-shards",
}

// All are the lessons of this project, in the order of a course.
func All() ([]*Lesson, error) {
	all := make([]*Lesson, len(order))
	for i, name := range order {
		text, err := files.ReadFile(path.Join("lessons", name+".md"))
		if err != nil {
			return nil, fmt.Errorf("lesson %s: %w", name, err)
		}
		if all[i], err = Parse(name+".md", string(text)); err != nil {
			return nil, err
		}
	}
	return all, nil
}

//go:embed test.md
var test string

// Tests are the tests before and after the course. They ask the same questions.
func Tests() (before, after *Lesson, err error) {
	if before, err = Parse("test-before.md", test); err != nil {
		return nil, nil, err
	}
	after, err = Parse("test-after.md", strings.NewReplacer("# Before", "# After", string(Pretest), string(Posttest)).Replace(test))
	return before, after, err
}
