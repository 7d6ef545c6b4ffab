// Package docexamples has only tests. One requires each block of Go in the doc comments of public packages to stand
// in a test or Example that runs. The others run the blocks that no other package's tests have, and
// those of some pages of the manual.
package docexamples
