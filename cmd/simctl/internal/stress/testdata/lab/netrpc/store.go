// Package netrpc is a primary with two backups, which it reaches by net/rpc.
package netrpc

import (
	"net/rpc"
	"sync"
	"time"
)

// A Store holds one value.
type Store struct {
	mu      sync.Mutex
	name    string
	value   int
	backups []string
}

// Put stores a value, and copies it in the background. It replies with the old one.
func (s *Store) Put(value int, old *int) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	*old, s.value = s.value, value
	go func() {
		for _, address := range s.backups {
			time.Sleep(100 * time.Millisecond)
			_ = call(address, "Store.Put", value, new(int)) // a backup may be down
		}
	}()
	return nil
}

func call(address, method string, args, reply any) error {
	client, err := rpc.Dial("tcp", address)
	if err != nil {
		return err
	}
	defer client.Close()
	return client.Call(method, args, reply)
}
