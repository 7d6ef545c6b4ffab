// Package workload is the program around a storage library. At each boot it checks what the library has recovered,
// and then commits the remaining transactions. It exits with an error if the library fails or holds wrong data.
package workload

import (
	"bytes"
	"flag"
	"fmt"
	"log"
	"math/rand/v2"
	"time"
)

var (
	commits = flag.Int("commits", 30, "how many transactions to commit")

	// Sync says whether the library must sync before it acknowledges a commit.
	Sync = flag.Bool("sync", true, "sync each commit")
)

// A Store is an open database of numbered records, and of their count.
type Store interface {
	// Commit stores record n, and sets the count to n, in one transaction.
	Commit(n int, record []byte) error

	// Load returns the count, and all records in order.
	Load() (count int, records [][]byte, err error)

	Close() error
}

// Main runs the workload. It closes and opens the store after every 12 commits, so that crashes meet that too.
func Main(open func() (Store, error)) {
	flag.Parse()
	for done := false; !done; {
		s, err := open()
		check("open", err)
		n := recovered(s)
		for last := min(n+12, *commits); n < last; n++ {
			time.Sleep(rand.N(20 * time.Millisecond))
			check("commit", s.Commit(n+1, record(n+1)))
			fmt.Println("committed", n+1, "transactions")
		}
		done = n == *commits
		check("close", s.Close())
	}
	fmt.Println("finished", *commits, "transactions")
	time.Sleep(24 * time.Hour)
}

// recovered checks that a store holds a prefix of whole transactions, and returns their number.
func recovered(s Store) int {
	n, records, err := s.Load()
	check("load", err)
	fmt.Println("recovered", n, "transactions")
	if len(records) != n {
		log.Fatalf("the count is %d, but there are %d records", n, len(records))
	}
	for i, r := range records {
		if !bytes.Equal(r, record(i+1)) {
			log.Fatalf("record %d is damaged", i+1)
		}
	}
	return n
}

// record has from one byte to three pages, which do not compress.
func record(n int) []byte {
	source := rand.NewChaCha8([32]byte{byte(n), byte(n >> 8)})
	b := make([]byte, 1+rand.New(source).IntN(3*4096))
	_, _ = source.Read(b)
	return b
}

func check(what string, err error) {
	if err != nil {
		log.Fatalf("%s: %v", what, err)
	}
}
