// Package kit has what the families of scenarios share: networks, fault models, workloads, checkers,
// parameters and seeded draws.
package kit
