// Package export writes a run for other programs.
//
// Contents: format.go the list of formats, html and porcupine · a file for each of the others.
package export
