// Package lazyregexp compiles regular expressions at their first use. A guest that is a function of a test starts the
// test's executable at every boot, so each expression that is compiled by an init would slow every seed down.
package lazyregexp

import (
	"regexp"
	"sync"
)

// A Regexp has some methods of [regexp.Regexp].
type Regexp struct{ get func() *regexp.Regexp }

// New is [regexp.MustCompile], but panics only at the first use.
func New(expr string) Regexp {
	return Regexp{sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expr) })}
}

func (r Regexp) MatchString(s string) bool {
	return r.get().MatchString(s)
}

func (r Regexp) FindString(s string) string {
	return r.get().FindString(s)
}

func (r Regexp) FindStringIndex(s string) []int {
	return r.get().FindStringIndex(s)
}

func (r Regexp) FindStringSubmatch(s string) []string {
	return r.get().FindStringSubmatch(s)
}

func (r Regexp) FindStringSubmatchIndex(s string) []int {
	return r.get().FindStringSubmatchIndex(s)
}

func (r Regexp) FindAllString(s string, n int) []string {
	return r.get().FindAllString(s, n)
}

func (r Regexp) FindAllStringSubmatch(s string, n int) [][]string {
	return r.get().FindAllStringSubmatch(s, n)
}

func (r Regexp) ReplaceAllString(s, with string) string {
	return r.get().ReplaceAllString(s, with)
}

func (r Regexp) ReplaceAllStringFunc(s string, with func(string) string) string {
	return r.get().ReplaceAllStringFunc(s, with)
}

func (r Regexp) Match(b []byte) bool {
	return r.get().Match(b)
}

func (r Regexp) FindIndex(b []byte) []int {
	return r.get().FindIndex(b)
}

func (r Regexp) FindSubmatch(b []byte) [][]byte {
	return r.get().FindSubmatch(b)
}

func (r Regexp) FindSubmatchIndex(b []byte) []int {
	return r.get().FindSubmatchIndex(b)
}

func (r Regexp) ReplaceAll(b, with []byte) []byte {
	return r.get().ReplaceAll(b, with)
}

// Compiled returns the expression for callers that need the standard type.
func (r Regexp) Compiled() *regexp.Regexp {
	return r.get()
}
