// Package earned tests the law that a pass is earned: no useless system gets a clean pass from a checker, a model of
// simctl check or an invariant of package sim, and no correct system gets a doubt. Where the checker could not have failed,
// the test must not pass at all.
//
// Each checker has an object, which is a correct service with the operations that the checker reads. A flaw makes any
// object useless but leaves it safe, for example by refusing all writes. The law reads the lists of checkers, models and
// invariants from the sources, so a new one fails it until it has a row here. Package protocoltest has the law for its kits.
//
// A test with MaxOutage or Vary must not pass if a long outage could have gone unnoticed, nor one with a build that never runs.
//
// The same services test what simctl hunt and simctl fixed say about witnesses.
package earned
