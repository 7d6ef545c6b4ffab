// Package nativenodes tests the options, images, faults and plans of native programs. It has no code of its own.
package nativenodes
