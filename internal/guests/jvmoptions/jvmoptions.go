// Package jvmoptions has the options that make a JVM cheap to simulate.
package jvmoptions

import (
	"slices"
	"strings"

	"distsim/internal/lazyregexp"
)

// defaults save the threads and the work that pay only in a long life on several processors. Each is left out if an
// option of the user matches.
var defaults = []struct {
	option string
	unless lazyregexp.Regexp
}{
	{"-XX:+UseSerialGC", lazyregexp.New(`^-XX:\+Use(Parallel|ParallelOld|ParNew|ConcMarkSweep|G1|Z|Shenandoah|Epsilon)GC$|^-XX:-UseSerialGC$`)},
	{"-XX:-UsePerfData", lazyregexp.New(`UsePerfData$`)},
	{"-XX:TieredStopAtLevel=1", compilerOption},
	{"-XX:CICompilerCount=1", compilerOption},
	{"-XX:-UseDynamicNumberOfCompilerThreads", compilerOption},
}

var compilerOption = lazyregexp.New(`^-XX:(TieredStopAtLevel=|[+-]TieredCompilation$)`)

// Beside lists those that go before some options of the user.
func Beside(options []string) (all []string) {
	for _, d := range defaults {
		if !slices.ContainsFunc(options, d.unless.MatchString) {
			all = append(all, d.option)
		}
	}
	return all
}

// optionsFile is an option whose content is unknown, and may select another collector.
var optionsFile = lazyregexp.New(`^@|^-XX:(Flags|VMOptionsFile)=`)

// ForCommand is Beside for the arguments of java in an environment. Its version is unknown, so it leaves out those about
// the threads of the compiler, which old JVMs may refuse.
func ForCommand(args, env []string) []string {
	options := slices.Clone(args)
	for _, v := range env {
		switch name, value, _ := strings.Cut(v, "="); name {
		case "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS":
			options = append(options, strings.Fields(strings.NewReplacer(`"`, "", "'", "").Replace(value))...)
		}
	}
	if slices.ContainsFunc(options, optionsFile.MatchString) {
		return nil
	}
	return slices.DeleteFunc(Beside(options), func(option string) bool { return strings.Contains(option, "Compiler") })
}
