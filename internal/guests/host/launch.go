package host

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"distsim/internal/guests/hostfile"
	"distsim/internal/guests/mounts"
	"distsim/internal/guests/process"
	"distsim/internal/guests/tracer"
	"distsim/internal/semantics"
)

// The work of native programs; see guests.BootWork.
const tracerBoot, callWork = 10_000, 25

// Native completes the Spec of a program that runs under a tracer, with these arguments and variables.
func (s Spec) Native(tree *mounts.Tree, args, env []string) Spec {
	if s.Expand == nil {
		s.Expand = func(text string, _ Incarnation) string { return text }
	}
	if tree.Checked != nil {
		checked := s.Native(tree.Checked, args, env)
		s.checked = &checked
	}
	files := map[string]string{
		"/etc/passwd": fmt.Sprintf("root:x:0:0::/:/bin/sh\nguest:x:%d:%[1]d::/:/bin/sh\n", tracer.UserID),
		"/etc/group":  fmt.Sprintf("root:x:0:\nguest:x:%d:\n", tracer.UserID),
	}
	if tree.Image != nil {
		clear(files)
	}
	maps.Copy(files, s.Disk.Files)
	s.Tree, s.Digest, s.Boot = tree, NativeDigest(tree), tracerBoot
	s.Disk.Lazy, s.Disk.Files, s.Disk.Dirs = true, files, tree.Parents()
	if s.Container != nil {
		s.Disk.Dirs = append(s.Disk.Dirs, s.Container.Folders...)
	}
	if tree.Image != nil {
		s = s.inImage()
	} else {
		env = s.withDefaults(env)
	}
	if s.Console == nil {
		s.Diverted = divertedAssertions(env)
	}
	s.Start = func(in Incarnation) Process {
		settings := s.settings(in)
		env := slices.Concat(env, settings.Env)
		if s.Console == nil && in.Rules.Has(semantics.NativeAssertions) { // an SDK may announce its output on the console
			env = withAssertions(env)
		}
		if s.Console == nil && in.Rules.Has(semantics.HistoryFile) {
			env = withHistory(env, in)
		}
		visible := tree.Mounts
		findsInterpreters := in.PlanRules.Has(semantics.VirtualEnvironments)
		if findsInterpreters {
			visible = slices.Concat(visible, tree.Bases)
		}
		native := process.Native{
			Args: slices.Concat(tree.Command, settings.Args, s.ExpandAll(args, in)), Env: s.ExpandAll(env, in),
			Mounts: visible, Seed: in.Seed, Limit: s.Limit, ExactPaths: !findsInterpreters,
			Dir: tree.WorkDir, Beside: s.healthCheck(in), Health: s.health(in), Layer: settings.Layer,
			Tracks: s.tracks(in.Rules), Cache: in.Cache, Records: in.Records, Prelude: in.Prelude,
			Volumes: volumesOf(tree), Memory: tree.Memory,
		}
		if settings.ReadOnly != nil {
			native.ReadOnly, native.Folders = settings.ReadOnly, s.Container.Folders
		}
		if tree.Image != nil {
			s.startImage(&native)
		}
		return process.NewTracer(native)
	}
	return s
}

// NativeDigest identifies what is known of a program before it runs, and is thus the same for all seeds.
func NativeDigest(tree *mounts.Tree) string {
	h := sha256.New()
	fmt.Fprintf(h, "%q %q\n", tree.Command, tree.Bins)
	for _, m := range tree.Mounts {
		if !tree.IsProjectEntry(m) { // a new report or .env is no other build, and what a run reads is among its files
			fmt.Fprintln(h, m.Path)
		}
	}
	for _, name := range tree.Others { // a new test command changes what each seed runs
		fmt.Fprintln(h, name)
	}
	for _, file := range tree.Code {
		fmt.Fprintln(h, hostfile.Digest(file))
	}
	return fmt.Sprintf("%x", h.Sum(nil)[:16])
}

// withDefaults adds the variables of every node, unless they are set.
func (s Spec) withDefaults(env []string) []string {
	defaults := [][2]string{{"PATH=", strings.Join(append(slices.Clone(s.Tree.Bins), mounts.SystemPath), ":")}, {"HOME=", "/"}}
	if s.Console == nil && (s.Tree.Image != nil || strings.HasPrefix(path.Base(s.Tree.Command[0]), "python")) { // or what it prints would miss the log
		defaults = append(defaults, [2]string{"PYTHONUNBUFFERED=", "1"})
	}
	env = slices.Clone(env)
	for _, v := range defaults {
		if !slices.ContainsFunc(env, func(set string) bool { return strings.HasPrefix(set, v[0]) }) {
			env = append(env, v[0]+v[1])
		}
	}
	return env
}
