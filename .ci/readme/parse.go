package main

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// step is one command of a page.
type step struct {
	line    int    // of the command, from 1
	folder  string // the commands that change to its directory
	command string
	exit    int
	want    []string
	release bool // its block is a release check
	hidden  bool // it stands in a comment
}

var (
	instruction  = regexp.MustCompile(`^<!-- (in|run|exit|release) (.+) -->$`)
	changeFolder = regexp.MustCompile(`^cd [^ ;&|]+$`)
)

// parse lists the commands of a page.
func parse(text string) (steps []step, err error) {
	lines := strings.Split(text, "\n")
	for i := 0; i < len(lines); i++ {
		if instruction.MatchString(lines[i]) && (i+1 == len(lines) || !instruction.MatchString(lines[i+1]) && !opensConsole(lines[i+1])) {
			return nil, fmt.Errorf("%d: %s is not directly before a console block", i+1, lines[i])
		}
		if !strings.HasPrefix(lines[i], "```") {
			continue
		}
		first, fence := i, i
		for first > 0 && instruction.MatchString(lines[first-1]) {
			first--
		}
		for i++; i < len(lines) && !strings.HasPrefix(lines[i], "```"); {
			i++
		}
		if !opensConsole(lines[fence]) {
			continue
		}
		block, err := parseBlock(lines[first:fence], lines[fence+1:i], first+1)
		if err != nil {
			return nil, fmt.Errorf("%d: %w", first+1, err)
		}
		steps = append(steps, block...)
	}
	return steps, nil
}

func opensConsole(line string) bool { return strings.TrimRight(line, " \t\r") == "```console" }

// parseBlock takes the comments before a block, its content, and the number of the first of those lines.
func parseBlock(comments, content []string, line int) (steps []step, err error) {
	var folder string
	var exits []string
	release := false
	for i, comment := range comments {
		switch m := instruction.FindStringSubmatch(comment); m[1] {
		case "in":
			folder += "cd " + m[2] + " || exit\n"
		case "run":
			steps = append(steps, step{line: line + i, folder: folder, command: m[2], want: []string{gap}, hidden: true})
		case "exit":
			exits = strings.Fields(m[2])
		default:
			release = true
		}
	}
	hidden := len(steps)
	for i, text := range content {
		if command, ok := strings.CutPrefix(text, "$ "); ok {
			steps = append(steps, step{line: line + len(comments) + 1 + i, folder: folder, command: command})
			if changeFolder.MatchString(command) {
				folder += command + " || exit\n"
			}
		} else if len(steps) > hidden {
			steps[len(steps)-1].want = append(steps[len(steps)-1].want, text)
		}
	}
	if exits != nil && len(exits) != len(steps)-hidden {
		return nil, fmt.Errorf("there are %d exit codes for %d commands", len(exits), len(steps)-hidden)
	}
	for i, code := range exits {
		if steps[hidden+i].exit, err = strconv.Atoi(code); err != nil {
			return nil, err
		}
	}
	for i := range steps {
		steps[i].release = release
	}
	return steps, nil
}
