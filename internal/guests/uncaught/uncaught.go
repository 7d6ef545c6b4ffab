// Package uncaught reads the reports that runtimes print of an exception which nothing has caught: those of Python,
// Node.js, the JVM, Rust and Go.
package uncaught

import (
	"bytes"
	"path"
	"slices"
	"strings"

	"distsim/internal/lazyregexp"
)

// An Exception is one such report.
type Exception struct {
	Type    string
	Message string   // the line with the type
	Lines   []string // all of the report

	frames []frame // the innermost first
}

type frame struct {
	function string
	owner    string // its package or file; "": the runtime's own library
}

// Name is the type, the innermost function outside the runtime, and the first caller of that in another package.
func (x Exception) Name() string {
	frames := slices.DeleteFunc(slices.Clone(x.frames), func(f frame) bool { return f.owner == "" })
	if len(frames) == 0 {
		return x.Type + code.FindString(x.Message)
	}
	name := x.Type + ", in " + frames[0].function
	if i := slices.IndexFunc(frames, func(f frame) bool { return f.owner != frames[0].owner }); i >= 0 {
		return name + ", called by " + frames[i].function
	}
	if last := frames[len(frames)-1]; last != frames[0] {
		return name + ", called by " + last.function
	}
	return name
}

// code is that of a failed system call, as Node.js has it in a message.
var code = lazyregexp.New(` E[A-Z]{3,}\b`)

const (
	traceback  = "Traceback (most recent call last):"
	ofThread   = "Exception in thread "
	ofTask     = "Task exception was never retrieved"
	ofNode     = "Node.js v"
	jvmMain    = ofThread + `"main"`
	rustThread = "thread '"
	rustMain   = rustThread + "main'"
)

var rustPanic = lazyregexp.New(`^thread '[^']*'(?: \(\d+\))? panicked at (\S+?):\d+`)

// EndsThread reports whether a line begins the report of a thread or a task that has died, while its program goes on.
func EndsThread(line []byte) bool {
	has := func(prefix string) bool { return bytes.HasPrefix(line, []byte(prefix)) }
	return has(ofThread) && !has(jvmMain) || bytes.HasSuffix(line, []byte(ofTask)) || has(rustThread) && !has(rustMain) && rustPanic.Match(line)
}

// OfThread reads the lines from one that EndsThread on, and reports whether they have the whole report.
func OfThread(lines []string) (x Exception, complete bool) {
	switch {
	case strings.HasPrefix(lines[0], ofThread+`"`):
		return ofJVM(lines)
	case strings.HasPrefix(lines[0], rustThread):
		return ofRust(lines)
	}
	return ofPython(lines)
}

// OfExit reads the last lines of a program that has exited with an error, and reports whether they are such a report.
func OfExit(lines []string) (x Exception, found bool) {
	for i, line := range slices.Backward(lines) {
		switch {
		case strings.HasPrefix(line, ofNode) && i == len(lines)-1:
			return ofNodeJS(lines)
		case strings.HasPrefix(line, jvmMain):
			return ofJVM(lines[i:])
		case strings.HasPrefix(line, rustMain):
			return ofRust(lines[i:])
		case line == traceback:
			x, found = ofPython(lines[i:])
			return x, found && len(lines)-i-len(x.Lines) <= afterMessage
		}
	}
	return x, false
}

// afterMessage is how many lines the message of an exception may have after its first.
const afterMessage = 6

var (
	pythonFrame   = lazyregexp.New(`^  File "(.*)", line \d+, in (.*)`)
	pythonMessage = lazyregexp.New(`^((?:\w+\.)*[A-Z]\w*|\w+\.[a-z]+(?:error|timeout)|socket\.timeout)(:|$)`)
	pythonPackage = lazyregexp.New(`-packages/([^/]+)`)
)

// ofPython reads the last traceback of a chain.
func ofPython(lines []string) (x Exception, complete bool) {
	var frames []frame
	inside := false
	for i, line := range lines {
		if line == traceback {
			frames, inside = nil, true
		} else if m := pythonFrame.FindStringSubmatch(line); m != nil && inside {
			frames = slices.Insert(frames, 0, frame{m[2], pythonOwner(m[1])})
		} else if m := pythonMessage.FindStringSubmatch(line); m != nil && inside {
			x, inside = Exception{Type: m[1], Message: line, Lines: lines[:i+1], frames: frames}, false
		}
	}
	return x, x.Type != "" && !inside
}

func pythonOwner(file string) string {
	if m := pythonPackage.FindStringSubmatch(file); m != nil {
		return m[1]
	}
	if strings.Contains(file, "/lib/python") || strings.HasPrefix(file, "<") {
		return ""
	}
	return path.Dir(file)
}

var (
	nodeMessage = lazyregexp.New(`^\[?([\w.]*(?:[Ee]rror|Exception|Rejection))\b`)
	nodeFrame   = lazyregexp.New(`^    at (?:async )?(?:(.*) \()?(\S+?)(?::\d+)*\)?(?: \{)?$`)
	nodePackage = lazyregexp.New(`.*node_modules/((?:@[^/]+/)?[^/]+)`)
)

// ofNodeJS reads the last error. A value that is thrown and is no Error has no stack.
func ofNodeJS(lines []string) (Exception, bool) {
	x := Exception{Type: "a thrown value", Message: "a value that is no Error", Lines: lines[len(lines)-1:]}
	for i, line := range lines {
		if m := nodeMessage.FindStringSubmatch(line); m != nil {
			x = Exception{Type: m[1], Message: line, Lines: lines[i:]}
		} else if m := nodeFrame.FindStringSubmatch(line); m != nil {
			x.frames = append(x.frames, nodeFrameOf(m[1], m[2]))
		}
	}
	return x, true
}

func nodeFrameOf(function, file string) frame {
	f := frame{function: function, owner: path.Dir(file)}
	if function == "" || strings.Contains(function, "<anonymous>") {
		f.function = path.Base(file)
	}
	if m := nodePackage.FindStringSubmatch(file); m != nil {
		f.owner = m[1]
	} else if strings.HasPrefix(file, "node:") || !strings.Contains(file, "/") {
		f.owner = ""
	}
	return f
}

var (
	jvmMessage = lazyregexp.New(`^Exception in thread ".*?" (([\w.$]+).*)`)
	jvmFrame   = lazyregexp.New(`^\tat (?:\S*/)?(([\w.]+)\.[\w$]+\.[^.(]+)\(`)
	jvmLibrary = lazyregexp.New(`^(java|javax|jdk|sun|kotlin|scala)\.`)
)

func ofJVM(lines []string) (x Exception, complete bool) {
	first := jvmMessage.FindStringSubmatch(lines[0])
	if first == nil {
		return x, false
	}
	x = Exception{Type: first[2], Message: first[1], Lines: lines[:1]}
	for i, line := range lines[1:] {
		m := jvmFrame.FindStringSubmatch(line)
		if !strings.HasPrefix(line, "\tat ") && len(x.Lines) > 1 {
			break
		}
		if strings.HasPrefix(line, "\tat ") {
			x.Lines = lines[:i+2]
		}
		if m != nil && !jvmLibrary.MatchString(m[1]) {
			x.frames = append(x.frames, frame{strings.TrimPrefix(m[1], m[2]+"."), m[2]})
		}
	}
	return x, len(x.Lines) > 1
}

func ofRust(lines []string) (x Exception, complete bool) {
	m := rustPanic.FindStringSubmatch(lines[0])
	if m == nil || len(lines) < 2 {
		return x, false
	}
	return Exception{Type: "panic", Message: "panic: " + lines[1], Lines: lines[:2], frames: []frame{{path.Base(m[1]), m[1]}}}, true
}

var goFrame = lazyregexp.New(`^((?:\S+/)?)((\w[\w-]*)\.\S+)\(.*\)$`)

// OfPanic reads the stack of a Go program's goroutine.
func OfPanic(headline string, stack []string) Exception {
	x := Exception{Type: "panic", Message: headline, Lines: stack}
	for _, line := range stack {
		m := goFrame.FindStringSubmatch(line)
		if m != nil && (m[3] == "main" || strings.Contains(m[1], ".")) {
			x.frames = append(x.frames, frame{m[2], m[1] + m[3]})
		}
	}
	return x
}
