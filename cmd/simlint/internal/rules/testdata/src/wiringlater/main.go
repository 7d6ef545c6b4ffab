package main

import "os" // want `os: import of os; use the Env's disk`

func main() {
	giveUp := func() { os.Exit(1) }
	giveUp()
}
