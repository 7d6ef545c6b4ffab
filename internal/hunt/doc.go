// Package hunt has what all runs of many seeds share, whether go test, simctl or weaken begins them. Each of those
// keeps its own text and JSON.
//
// loop.go runs seeds in parallel and enters them in order · causes.go groups failures and counts known ones
// repeat.go runs the first seeds again · budget.go ends a hunt early · totals.go sums up · verdict.go judges
// test.go is a test that simctl runs · baseline.go and cost.go are its run without faults
package hunt
