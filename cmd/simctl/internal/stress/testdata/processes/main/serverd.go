//go:build serverd

package main

import "os"

func main() { os.Stdout.WriteString("right") }
