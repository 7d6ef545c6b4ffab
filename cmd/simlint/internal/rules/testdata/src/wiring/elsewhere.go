package main

import "os" // want `os: import of os; use the Env's disk`

func giveUp() { os.Exit(1) }
