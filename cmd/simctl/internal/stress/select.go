package stress

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"sync"

	"distsim/internal/golist"
)

// A Selection is the tests to run of one package.
type Selection struct {
	*Package
	Tests []Test
	Err   error // why it has none
}

// nothingToRun is the error of a package that is in order, but has no selected test.
type nothingToRun struct{ error }

// Broken reports whether the package does not build, or cannot be a guest.
func (s *Selection) Broken() bool { return s.Err != nil && !errors.As(s.Err, new(nothingToRun)) }

// Find lists the packages that patterns match for the go command in the folder from: at least one.
func Find(ctx context.Context, from string, patterns []string, opt Options) (all []*Selection, err error) {
	flags := []string{"-e", "-find"}
	listed, err := golist.In(ctx, from).List("ImportPath,Dir,GoFiles,TestGoFiles,XTestGoFiles,Module,Match,Error", slices.Concat(flags, opt.buildFlags(), []string{"--"}, patterns)...)
	if err != nil {
		return nil, err
	}
	for _, src := range listed {
		s := &Selection{Package: &Package{ImportPath: src.ImportPath, Options: opt, from: from, source: src}}
		if opt.Timeout == 0 {
			s.Timeout, s.defaultTimeout = DefaultTimeout, true
		}
		switch {
		case src.ImportPath == "command-line-arguments":
			return nil, fmt.Errorf("%s is a file; name its folder, and select tests with --run", patterns[0])
		case src.Error != nil:
			s.Err = errors.New(src.Error.Err)
		case len(src.TestGoFiles)+len(src.XTestGoFiles) == 0:
			s.Err = nothingToRun{fmt.Errorf("%s has no test files", s.Name())}
		}
		all = append(all, s)
	}
	for _, pattern := range patterns {
		matches := func(s *Selection) bool {
			return slices.ContainsFunc(s.source.Match, func(m string) bool { return path.Clean(m) == path.Clean(pattern) })
		}
		if all == nil || strings.Contains(pattern, "...") && !slices.ContainsFunc(all, matches) {
			return nil, fmt.Errorf("%s matches no package; name one, such as ./store", pattern)
		}
	}
	return all, nil
}

// Name is a pattern for this package alone: the user's, if there was one.
func (p *Package) Name() string {
	for _, pattern := range p.source.Match {
		if strings.HasPrefix(pattern, ".") && !strings.Contains(pattern, "...") {
			return pattern
		}
	}
	return p.ImportPath
}

// Build compiles packages and selects their tests. The first is built alone, so that the standard library is compiled once.
func Build(ctx context.Context, all []*Selection, f Filter, workers int, progress func(done uint64)) error {
	todo := slices.DeleteFunc(slices.Clone(all), func(s *Selection) bool { return s.Err != nil })
	var mu sync.Mutex
	done := uint64(len(all) - len(todo))
	build := func(s *Selection) error {
		s.tiers.filter = f
		s.Err = s.build(ctx)
		if s.Err == nil {
			s.Tests, s.Err = s.Package.Tests(f)
		}
		mu.Lock()
		defer mu.Unlock()
		done++
		progress(done)
		return ctx.Err()
	}
	if len(todo) == 0 || build(todo[0]) != nil {
		return ctx.Err()
	}
	return each(workers, slices.Values(todo[1:]), build)
}
