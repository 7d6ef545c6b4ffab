// Package public has the test that compares the exported names of all importable packages with testdata/public.txt.
package public
