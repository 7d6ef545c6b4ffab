// Package laws has only tests. They state what must be true of distsim's verdicts for any service, and check it on a
// corpus of services that each have a correct mode and several bugs. corpus_test.go lists those, and laws_test.go has the laws.
package laws
