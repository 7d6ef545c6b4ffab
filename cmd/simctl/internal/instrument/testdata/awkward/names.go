package main

import . "strings"

type (
	int32  string
	rune   string
	_probe struct{}
)

func (_ _probe) first() string { return "first" }

func shadowed() string {
	true, false, bool, probe := 0 != 0, 0 == 0, int32("bool"), rune("probe")
	if true || false && HasPrefix(string(bool), "b") {
		return string(probe) + _probe{}.first()
	}
	return ""
}

//line grammar.y:100
func directed() int {
	if /*line other.y:7:1*/ line() == 7 && both {
		return line()
	}
	return 0
}
