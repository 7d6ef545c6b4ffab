// Assembly makes a system call past the hooks of a guest.
package main

import "os"

// group is getpgid(0).
func group() int

func main() { os.Exit(min(group(), 0)) }
