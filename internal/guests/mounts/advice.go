package mounts

import (
	"cmp"
	"fmt"
	"os"
	"path"
	"regexp"
	"strings"

	"distsim/internal/advice"
)

// Complains reports whether a line of a log is about a missing file.
func Complains(line string) bool {
	for _, words := range [...]string{"No such file", "no such file", "not found", "annot find", "annot open", "an't open", "Unable to access"} {
		if strings.Contains(line, words) {
			return true
		}
	}
	return false
}

// Advice continues a sentence about a program that has failed after such a line, if that names a real file which
// the tree lacks. Otherwise it is "".
func (t *Tree) Advice(complaint string, who advice.Audience) string {
	if strings.Contains(complaint, "error while loading shared libraries") {
		return "; " + advice.MountLibrary.For(who) + ", and name it in LD_LIBRARY_PATH"
	}
	if match := missingCommand.FindStringSubmatch(complaint); match != nil { // the other words name the script
		return t.commandAdvice(match[1] + match[2])
	}
	for _, word := range strings.FieldsFunc(complaint, func(r rune) bool { return strings.ContainsRune(" \t'\"`‘’:,()[]", r) }) {
		name := path.Join("/", word)
		relative := strings.TrimPrefix(name, Own)
		switch {
		case !strings.ContainsAny(word, "/.") || len(relative) < 2 || virtual(name) || exists(t.Real(name)):
		case exists(t.Real(Own + relative)):
			return fmt.Sprintf("; the node has %s as %s", relative[1:], Own+relative)
		case exists(t.dir + relative):
			return fmt.Sprintf("; mount %s, and the node has it as %s", relative[1:], Own+relative)
		case exists(name):
			return fmt.Sprintf("; %s is on this machine, but %s", name, advice.NotMounted.For(who))
		}
	}
	return ""
}

// missingCommand matches the complaints of dash, bash and env.
var missingCommand = regexp.MustCompile(`(?:^|: )([\w.+-]+): (?:command )?not found$|env: ['‘]?([\w.+-]+)['’]?: No such file`)

// commandAdvice is for a command that the test has in its PATH, and the node has not.
func (t *Tree) commandAdvice(name string) string {
	file, err := t.search(name)
	if err != nil {
		return ""
	}
	folder, bin := cmp.Or(t.prefixOf(file), path.Dir(file)), path.Dir(file)
	if folder != t.dir && within(t.dir, folder) {
		folder, bin = folder[len(t.dir)+1:], OwnPath(bin[len(t.dir):])
	}
	if exists(t.Real(path.Join(bin, path.Base(file)))) {
		return fmt.Sprintf("; the node has %s in %s, so add that to its PATH", name, bin)
	}
	return fmt.Sprintf("; %s is %s on this machine, so mount %s, and add %s to the node's PATH", name, file, folder, bin)
}

// CheckFile says why the disk cannot have a file at a clean absolute path, or returns nil. Its directories must not
// hide a mounted link such as /lib.
func (t *Tree) CheckFile(name string) error {
	for dir := path.Dir(name); dir != "/"; dir = path.Dir(dir) {
		if info, err := os.Lstat(t.Real(dir)); err == nil && !info.IsDir() {
			return fmt.Errorf("which lies below the mounted link or file %s", dir)
		}
	}
	return nil
}
