// Package cli is simctl, as a library: hand Main your scenarios and you have a
// simctl of your own.
//
//	func main() { os.Exit(cli.Main(append(scenarios.All(), mine)...)) }
//
// Results go to stdout, progress and diagnostics to stderr; the same command
// prints the same bytes. Exit codes: 0 as declared, 1 not, 2 bad usage or input,
// 3 undecided, 130 interrupted.
package cli
