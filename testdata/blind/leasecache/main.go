// Leasecache is a configuration store with coherent caches. A cache may serve a
// value while it holds a read lease. Before a write becomes visible, the origin
// revokes each lease on the key or waits for it to run out.
//
// It assumes that clocks drift by at most 1%. Wall clocks need not agree.
package main

import (
	"flag"
	"log"
	"path/filepath"
	"sync"
	"time"

	"example.com/blind/internal/bug"
	"example.com/blind/internal/rpc"
	"example.com/blind/internal/wal"
)

const (
	lease   = time.Second
	margin  = lease / 20 // the origin waits this much longer, for drift
	timeout = 500 * time.Millisecond
)

// A Setting is a key with its value. It is also the record of the log, in which
// one without a key marks a boot.
type Setting struct{ Key, Value string }

type fetch struct{ Key, Cache string }

type grant struct {
	Value   string
	TTL     time.Duration
	Expires time.Time // on the origin's clock
}

func main() {
	dir := flag.String("data", "/data", "data directory of the origin")
	from := flag.String("origin", "", "run as a cache of this origin")
	name := flag.String("name", "", "host name of this cache")
	flag.Parse()
	if *from == "" {
		o := openOrigin(*dir)
		rpc.Handle("fetch", o.fetch)
		rpc.Handle("set", o.set)
	} else {
		c := &cache{origin: *from, name: *name, items: map[string]item{}, revoked: map[string]int{}}
		rpc.Handle("get", c.get)
		rpc.Handle("revoke", c.revoke)
	}
	rpc.Serve()
}

type origin struct {
	mu   sync.Mutex
	log  *wal.Log
	keys map[string]*cell
}

type cell struct {
	mu     sync.Mutex
	value  string
	leases map[string]time.Time
}

func openOrigin(dir string) *origin {
	o := &origin{keys: map[string]*cell{}}
	restarted := false
	o.log = wal.Open(filepath.Join(dir, "settings.log"), func(s Setting) {
		restarted = true
		o.cell(s.Key).value = s.Value
	})
	o.log.Append(Setting{})
	o.log.Sync()
	if restarted && !bug.On("no-grace") {
		log.Print("waiting for the leases of the previous process")
		time.Sleep(lease + margin)
	}
	return o
}

func (o *origin) cell(key string) *cell {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.keys[key] == nil {
		o.keys[key] = &cell{leases: map[string]time.Time{}}
	}
	return o.keys[key]
}

func (o *origin) fetch(f fetch) (grant, error) {
	c := o.cell(f.Key)
	c.mu.Lock()
	defer c.mu.Unlock()
	now := time.Now()
	c.leases[f.Cache] = now.Add(lease + margin)
	return grant{c.value, lease, now.Add(lease)}, nil
}

func (o *origin) set(s Setting) (bool, error) {
	c := o.cell(s.Key)
	c.mu.Lock()
	defer c.mu.Unlock()
	o.log.Append(s)
	o.log.Sync()
	var wg sync.WaitGroup
	for holder, end := range c.leases {
		wg.Go(func() {
			left := time.Until(end)
			if left <= 0 {
				return
			}
			if _, err := rpc.Call[bool](holder, "revoke", s.Key, min(left, timeout)); err != nil {
				log.Printf("waiting for the lease of %s on %s", holder, s.Key)
				time.Sleep(time.Until(end))
			}
		})
	}
	wg.Wait()
	clear(c.leases)
	c.value = s.Value
	return true, nil
}

type cache struct {
	origin, name string

	mu      sync.Mutex
	items   map[string]item
	revoked map[string]int // the number of revocations of each key
}

type item struct {
	value   string
	expires time.Time
}

func (c *cache) get(key string) (string, error) {
	c.mu.Lock()
	it, revoked, asked := c.items[key], c.revoked[key], time.Now()
	c.mu.Unlock()
	if asked.Before(it.expires) {
		return it.value, nil
	}
	g, err := rpc.Call[grant](c.origin, "fetch", fetch{key, c.name}, timeout)
	if err != nil {
		return "", err
	}
	expires := asked.Add(g.TTL)
	switch {
	case bug.On("ttl-from-receipt"):
		expires = time.Now().Add(g.TTL)
	case bug.On("wall-expiry"):
		expires = g.Expires
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.revoked[key] == revoked || bug.On("stale-fill") {
		c.items[key] = item{g.Value, expires}
	}
	return g.Value, nil
}

func (c *cache) revoke(key string) (bool, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.items, key)
	c.revoked[key]++
	return true, nil
}
