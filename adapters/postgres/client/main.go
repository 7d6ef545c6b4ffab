// Client has the programs that use PostgreSQL in the scenarios. Its argument says which to run.
package main

import (
	"flag"
	"log"
	"time"
)

var (
	duration = flag.Duration("for", 0, "when to begin no more transfers or deposits")
	recovery = flag.String("recovery", "log", "what the coordinator does after a restart: log, abort or none")

	number     = flag.Int("client", 1, "the number of this client")
	isolation  = flag.String("isolation", "serializable", "the level of transactions on lists")
	operations = flag.Int("operations", 40, "how many of them to generate")
	think      = flag.Duration("think", 0, "the pause after each of their statements")
)

var booted = time.Now()

func main() {
	flag.Parse()
	log.SetFlags(0)
	map[string]func(){
		"coordinate": coordinate, "transfer": transfer, "deposit": deposit, "decisions": decisions,
		"generated": generated, "listed": listed, "lists": lists,
	}[flag.Arg(0)]()
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
