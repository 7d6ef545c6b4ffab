//go:build go1.21

package main // with a comment

import (
	"fmt"
	"unsafe"
)

func note(list *[]string, s string) []string {
	*list = append(*list, s)
	return *list
}

const debug = false || 1 > 2

func constants() string {
	const local = debug || !debug && true
	var sized [len([2]bool{debug && local})]int
	var shifted float64 = 1 << cap([2]bool{debug || local})
	keyed := [...]string{unsafe.Sizeof(debug && local): "one"}
	if debug {
		return "debug"
	}
	return fmt.Sprint(local, sized, shifted, keyed)
}

type flag bool

func (f flag) String() string { return fmt.Sprint("flag:", f == true == (0 == 0) && 1 > 0 == true) }

func either[B ~bool](a, b B) B {
	if a {
		return a || b
	}
	return b && !debug
}

func named() string {
	var yes flag = 1 < len(order)+1 && order != nil
	mixed := yes && len(order) > 0 || debug
	for yes {
		yes = !(yes || mixed)
	}
	return fmt.Sprintf("%T %T %T %v", mixed, debug || yes, either(yes, mixed), (mixed && yes).String())
}

func statements() (log []any) {
	defer func() {
		if recover() != nil && len(log) > 0 {
			log = append(log, "recovered", line())
		}
	}()
	var boxed any = true
	c := make(chan int, 1)
outer:
	for i := 0; ; i++ {
		switch j := i; {
		case j == 0:
			fallthrough
		case j == 1:
			continue outer
		case boxed:
			break outer
		}
	}
	select {
	case c <- 1:
		goto sent
	case v, ok := <-c:
		log = append(log, v, ok)
	}
	log = append(log, "not sent")
sent:
	if (struct{ n int }{1}) == struct{ n int }(struct{ n int }{1}) && func() bool { return len(c) > 0 || debug }() {
		log = append(log, line())
	} else if boxed == nil {
		select {}
	}
	switch boxed != nil && len(c) > 0 {
	case debug || len(c) == 1:
		log = append(log, "tagged")
	}
	panic(log)
}

func _() {}
