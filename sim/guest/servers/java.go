package servers

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"distsim/internal/guests"
	"distsim/internal/guests/jvmoptions"
	"distsim/internal/lazyregexp"
	"distsim/sim"
	"distsim/sim/guest"
)

// Java returns a server or a client that runs a main class on the java in PATH, version 17 or later. The options are
// those of the JVM, such as "-Xmx256m" or "-Dname=value"; pass the program's arguments to Node.
//
// The class path lists jars, folders of jars and folders of classes, with colons between them. They are mounted like
// [guest.Program.Mounts].
//
// Node makes a class archive, which saves each boot the parsing and verifying of its classes. For that it runs the program once,
// alone and for ten virtual seconds, and caches the result. The archive covers the JDK, and the jars before the first
// folder of classes. The option -Xshare:off turns it off.
//
// Unlike the other servers, it has no supervisor and no view until you set Restart and Views.
func Java(classPath, main string, options ...string) Server {
	s := Server{Program: guest.Installed("java")}
	s.Files = map[string]string{}
	java, err := exec.LookPath("java")
	if err != nil {
		s.missing = errors.New("servers: Java is not installed; run apt-get install default-jre-headless, or put java in PATH")
		return s
	}
	classes, err := openClassPath(classPath)
	if err == nil {
		err = classes.checkMain(main)
	}
	if err == nil {
		err = checkOptions(options)
	}
	if err == nil {
		err = checkJavaVersion(java)
	}
	if err != nil {
		s.missing = fmt.Errorf("servers: Java: %w", err)
		return s
	}
	s.Mounts = slices.Clone(classes.mounts)
	s.java = &jvm{classes, main, withDefaults(options)}
	return s
}

// oldJava matches the line of a JDK's release file for versions below 17. Java 8 calls itself 1.8.
var oldJava = lazyregexp.New(`(?m)^JAVA_VERSION="((?:\d|1[0-6])\b[^"]*)"`)

// checkJavaVersion refuses a JVM that lacks the options of the archive. One without a release file passes.
func checkJavaVersion(java string) error {
	real, _ := filepath.EvalSymlinks(java)
	release, _ := os.ReadFile(filepath.Join(real, "..", "..", "release"))
	if m := oldJava.FindSubmatch(release); m != nil {
		return fmt.Errorf("%s is version %s; put version 17 or later in PATH, or run it with guest.Native", java, m[1])
	}
	return nil
}

// checkOptions refuses what would make the JVM run something other than the main class.
func checkOptions(options []string) error {
	isValue := false // of the option before, as in --add-opens VALUE
	for _, option := range options {
		name, _, hasValue := strings.Cut(option, "=")
		switch {
		case slices.Contains([]string{"-jar", "-cp", "-classpath", "--class-path", "-m", "--module"}, name):
			return fmt.Errorf("leave out the option %s; the first two arguments are the class path and the main class", name)
		case !isValue && !strings.HasPrefix(option, "-") && !strings.HasPrefix(option, "@"):
			return fmt.Errorf("%q is no option of the JVM; pass the program's arguments to Node", option)
		}
		isValue = option == "-p" || strings.HasPrefix(option, "--") && !hasValue
	}
	return nil
}

// A jvm is the command line of a Java program, without the program's arguments.
type jvm struct {
	classes *classPath
	main    string
	options []string
}

func withDefaults(options []string) []string { return append(jvmoptions.Beside(options), options...) }

// command returns the arguments of java, with further options before the user's.
func (j *jvm) command(args []string, options ...string) []string {
	return slices.Concat(options, j.options, []string{"-cp", strings.Join(j.classes.entries, ":"), j.main}, args)
}

// sharingOption shows that the user has taken charge of class archives, or makes the JVM refuse ours.
var sharingOption = lazyregexp.New(`^-Xshare:(off|dump)$|^-XX:(SharedArchiveFile|AOTCache)=|^-Xbootclasspath/a:|^--patch-module`)

func (j *jvm) node(p guest.Program, args []string) func() sim.Node {
	if slices.ContainsFunc(j.options, sharingOption.MatchString) {
		return p.Node(j.command(args)...)
	}
	archive, err := j.archive(p, args)
	if err != nil {
		panic(guests.SetupError{Err: fmt.Errorf("servers: Java: cannot make the class archive of %s (the option -Xshare:off does without one): %w", j.main, err)})
	}
	return withArchive(p, archive).Node(j.command(args, archiveOptions...)...)
}
