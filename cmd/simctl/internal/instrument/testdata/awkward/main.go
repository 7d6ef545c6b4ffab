// This program prints the same with and without probes. With the argument "sites", it prints those that classify passes.
package main

import (
	"fmt"
	"os"
	"runtime"

	"distsim/sim/run/probe"
)

// The initializer of early reaches a probe in a later file, and must still run before that of late.
var (
	order []string
	early = note(&order, "early")
	late  = append(order, "late")
	both  = len(early) > 0 && len(late) > 1
)

func main() {
	if len(os.Args) > 1 {
		probe.Begin()
		new(table[string, int]).classify(3, "text")
		for _, id := range probe.End() {
			s := probe.Sites()[id]
			fmt.Printf("%s:%d %s %s %s\n", s.File, s.Line, s.Func, []string{"enter", "case", "loop", "true", "false"}[s.Kind], s.Text)
		}
		return
	}
	fmt.Println(late, both, constants(), named(), statements(), shadowed(), windows(), generated(), directed(), line())
}

func line() int {
	_, _, n, _ := runtime.Caller(1)
	return n
}

type table[K comparable, V any] struct{}

func (*table[K, V]) classify(n int, v any) {
	if n > 5 || n > 1 && // a comment
		n%2 == 1 && (n < 9) {
		func() {}()
	}
	for i := 0; i < 1; i++ {
		switch {
		case n == 1, n == 3:
		}
	}
	switch v.(type) {
	case int:
	case string, error:
	}
	select {
	default:
	}
	for range 2 {
		negative(n)
	}
}

var negative = func(n int) bool { return n < 0 }
