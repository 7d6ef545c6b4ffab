// Package cli is simctl, as a library: hand Main your scenarios and you have a
// simctl of your own.
//
//	os.Exit(cli.Main(scenarios.All()...)) // in func main; append your scenarios to the list
//
// Results go to stdout, progress and diagnostics to stderr; the same command
// prints the same bytes. Exit status: 0 expected result, 1 unexpected result,
// 2 usage error, 3 inconclusive, 130 interrupted.
package cli
