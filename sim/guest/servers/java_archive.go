package servers

import (
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"sync"

	"distsim/internal/guests/mounts"
	"distsim/internal/guests/tracer"
	"distsim/internal/lazyregexp"
	"distsim/sim/guest"
)

// archivePath is where a node has its class archive. It is mounted, so no boot copies it, and no fault damages it.
const archivePath = "/opt/distsim/classes.jsa"

// archiveOptions make a refused archive an error. They keep it at its own address, or each boot would rewrite its pointers.
var archiveOptions = []string{"-Xshare:on", "-XX:SharedArchiveFile=" + archivePath, "-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0"}

func withArchive(p guest.Program, real string) guest.Program {
	return p.Internals().With(mounts.Extra{Files: []tracer.Mount{{Path: archivePath, Real: real}}})
}

var archives sync.Map // the real path of a training's list → func() (string, error)

// archive returns the real path of the class archive. It must be made in a guest, because the JVM compares the times of
// the jars, which a guest does not see.
func (j *jvm) archive(p guest.Program, args []string) (string, error) {
	loaded, err := j.train(p, args)
	if err != nil {
		return "", err
	}
	once, _ := archives.LoadOrStore(loaded, sync.OnceValues(func() (string, error) {
		list, err := os.ReadFile(loaded)
		if err != nil {
			return "", err
		}
		return j.dump(classList(string(list), j.classes.archivable))
	}))
	return once.(func() (string, error))()
}

// training ends a program that may never exit. It may also fail, as it has no peers; only the JVM must start.
const training = `"$@" & sleep 10; kill -KILL $! 2>/dev/null; grep -q java/lang/Thread /loaded`

// train runs the program, and returns the real path of a list of the classes that it has loaded.
func (j *jvm) train(p guest.Program, args []string) (string, error) {
	p.Env = slices.Concat(p.Env, []string{"SIM_HISTORY=/dev/null", "SIM_NODE=n1"})
	wrapped := p.Internals().With(mounts.Extra{Wrapper: []string{"/bin/sh", "-c", training, "sh"}})
	return wrapped.Internals().Output("loaded", j.command(args, "-XX:DumpLoadedClassList=/loaded")...)
}

// classList adds to the classes that were loaded the others of their packages, which a node may need once it has peers.
// It is sorted, so that nodes which load the same classes in another order share an archive.
func classList(loaded string, archivable []string) string {
	classes, packages, directives := map[string]bool{}, map[string]bool{}, map[string]bool{}
	for line := range strings.Lines(loaded) {
		line, complete := strings.CutSuffix(line, "\n")
		name, _, _ := strings.Cut(line, " ")
		switch {
		case !complete || name == "#" || strings.Contains(line, " source: "): // the last is of a custom class loader
		case strings.HasPrefix(name, "@"): // such as a lambda
			directives[line] = true
		default:
			classes[name] = true
			packages[path.Dir(name)] = true
		}
	}
	for _, name := range archivable {
		if packages[path.Dir(name)] {
			classes[name] = true
		}
	}
	lines := slices.Concat(slices.Sorted(maps.Keys(classes)), slices.Sorted(maps.Keys(directives)))
	return strings.Join(lines, "\n") + "\n"
}

// layoutOption matches those that an archive must have been made with.
var layoutOption = lazyregexp.New(`^-Xmx|^-XX:MaxHeapSize=|^--enable-preview$|^--add-modules=|^-XX:.*(GC$|Compressed|Compact|ObjectAlignment|Unlock)`)

// dump makes an archive. It depends on nothing but the list, the jars and the layout of objects.
func (j *jvm) dump(list string) (string, error) {
	java := guest.Installed("java")
	java.Mounts = j.classes.mounts
	java.Files = map[string]string{"/classes": list}
	java.Hang = -1
	args := []string{"-Xshare:dump", "-Xlog:cds=error", "-XX:SharedClassListFile=/classes", "-XX:SharedArchiveFile=/classes.jsa"}
	for _, option := range j.options {
		if layoutOption.MatchString(option) {
			args = append(args, option)
		}
	}
	if jars := j.classes.entries[:j.classes.leadingJars]; len(jars) > 0 {
		args = append(args, "-cp", strings.Join(jars, ":"))
	} else {
		args = append(args, "-Djava.class.path=") // or it would be the working directory
	}
	return java.Internals().Output("classes.jsa", args...)
}
