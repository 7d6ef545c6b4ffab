// Package labrpc makes its users a lab, whose tester starts prebuilt programs.
package labrpc

import "os/exec"

// Ask runs a program of the folder main.
func Ask(program string) (string, error) {
	out, err := exec.Command("../main/" + program).Output()
	return string(out), err
}
