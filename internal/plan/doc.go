// Package plan is the first stage of a test: it decides which faults a seed gets. The kinds of faults, and the planners
// that draw them, are in the public package [distsim/faults]. This folder has what they share with the later stages.
//
//   - schedule: what each seed of a test does, such as its planner and its recipe
//   - rounds, leading, down, sites: what planners know about a system, and the limit on servers that are down
//   - matrix, recovery: the single faults that a test of guests tries first, and the episodes in which it must recover
//   - settings: the settings of a test that planners and the runner share
//   - faultkind: the classes of faults, which every stage asks about
//   - noeffect: why a fault had no effect
//   - planfile: reads and writes plans as YAML; planerr has the errors of a plan that does not fit
//   - near, widen: plans that differ a little from a given one
package plan
