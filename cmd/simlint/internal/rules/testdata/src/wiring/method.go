package main

import "os" // want `os: import of os; use the Env's disk`

type program struct{}

func (program) main() { os.Exit(1) }
