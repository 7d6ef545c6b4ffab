// Package availability has the tests of latencies, outages, regions and experiments, and the code of docs/reference/availability.md.
package availability
