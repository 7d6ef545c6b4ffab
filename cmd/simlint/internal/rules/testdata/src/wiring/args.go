package main

import "os" // want `os: import of os; use the Env's disk`

func args() []string { return os.Args }
