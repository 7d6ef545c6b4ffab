package services

import (
	"fmt"
	"net"
	"os"
	"sync"
	"testing"
	"time"
)

func count(t *testing.T, increment func(*conn)) {
	var wg sync.WaitGroup
	for i, c := range []*conn{redis(t), redis(t)} {
		wg.Go(func() {
			time.Sleep(time.Duration(i) * 200 * time.Microsecond)
			increment(c)
		})
	}
	wg.Wait()
	if got := redis(t).do("GET", "visits"); got != "2" {
		t.Errorf("%s visits, want 2", got)
	}
}

func TestBugVisits(t *testing.T) {
	count(t, func(c *conn) {
		var n int
		fmt.Sscan(c.do("GET", "visits"), &n)
		c.do("SET", "visits", fmt.Sprint(n+1))
	})
}

func TestFixedVisits(t *testing.T) { count(t, func(c *conn) { c.do("INCR", "visits") }) }

func TestPing(t *testing.T) {
	if got := dial(t, "127.0.0.1:6379").do("PING"); got != "+PONG" {
		t.Error(got)
	}
}

func TestSelect(t *testing.T) {
	if got := postgres(t, os.Getenv("PGDATABASE")).query("SELECT 1"); got != "1" {
		t.Error(got)
	}
}

func TestNothing(t *testing.T) {}

func TestClocksAgree(t *testing.T) {
	for range 20 {
		time.Sleep(time.Millisecond)
		c := redis(t)
		for range 10 {
			os.Stat("/") // takes time
		}
		var seconds, micros int64
		before := time.Now().Truncate(time.Microsecond)
		fmt.Sscan(c.do("TIME"), &seconds, &micros)
		if at := time.Unix(seconds, 1000*micros); at.Before(before) || at.After(time.Now()) {
			t.Fatalf("the server says %v between %v and %v", at, before, time.Now())
		}
		c.Close()
	}
}

func TestKeyExpiresDuringLongSleep(t *testing.T) {
	c := redis(t)
	c.do("SET", "short", "1", "EX", "3000")
	c.do("SET", "long", "1", "EX", "3601")
	time.Sleep(time.Hour)
	if got := c.do("MGET", "short", "long"); got != "$-1 1" {
		t.Error(got)
	}
	start := time.Now()
	c.do("BLPOP", "empty", "0.2")
	if took := time.Since(start); took > 350*time.Millisecond {
		t.Errorf("a timeout of 200ms has taken %v", took)
	}
}

func TestWaitsForServer(t *testing.T) { redis(t).do("BLPOP", "empty", "2") }

func TestLeavesSubscriber(t *testing.T) {
	c, messages := redis(t), make(chan []string)
	c.do("SUBSCRIBE", "news")
	go func() { messages <- c.reply() }()
	go func() { <-messages }()
}

var pool *conn

// openIdle leaves a connection that no goroutine reads, and a goroutine that waits on the test's own listener.
func openIdle(t *testing.T) {
	pool = redis(t)
	pool.do("PING")
	l, _ := net.Listen("tcp", "127.0.0.1:0")
	go l.Accept()
}

func TestDeadlockBesidePool(t *testing.T) {
	openIdle(t)
	<-make(chan int)
}

func TestLeakBesidePool(t *testing.T) {
	openIdle(t)
	go func() { make(chan int) <- 1 }()
}

func TestSeats(t *testing.T) {
	t.Log(os.Getenv("DATABASE_URL"), os.Getenv("REDIS_URL"))
	t.Log("the other has", postgres(t, "other").query("SELECT guest FROM seats"))
	redis(t).do("NOSUCH")
	c := postgres(t, os.Getenv("PGDATABASE"))
	if c.query("INSERT INTO seats VALUES (1, 'bob')") == "error" {
		t.Error("the seat is taken")
	}
}
