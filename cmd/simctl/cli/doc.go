// Package cli is simctl, as a library: hand Main your scenarios and you have a
// simctl of your own.
//
//	func main() { os.Exit(cli.Main(append(scenarios.All(), mine)...)) }
//
// Results go to stdout, progress and diagnostics to stderr; the same command
// prints the same bytes. Exit status: 0 expected result, 1 unexpected result,
// 2 usage error, 3 inconclusive, 130 interrupted.
package cli
