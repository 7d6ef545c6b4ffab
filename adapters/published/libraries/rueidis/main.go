// Command rueidis contends for a lock with rueidislock.
package main

import (
	"context"
	"log"
	"time"

	"github.com/redis/rueidis"
	"github.com/redis/rueidis/rueidislock"

	"distsim/adapters/published/lock"
)

func main() {
	locker := connect()
	defer locker.Close()
	lock.Run(func(name string) (*lock.Grant, error) {
		held, cancel, err := locker.WithContext(context.Background(), name)
		if err != nil {
			return nil, err
		}
		release := func() error {
			cancel()
			return nil
		}
		return &lock.Grant{Held: func() bool { return held.Err() == nil }, Release: release}, nil
	})
}

func connect() rueidislock.Locker {
	for {
		locker, err := rueidislock.NewLocker(rueidislock.LockerOption{ClientOption: rueidis.ClientOption{InitAddress: []string{"db:6379"}}})
		if err == nil {
			return locker
		}
		log.Print(err)
		time.Sleep(time.Second)
	}
}
