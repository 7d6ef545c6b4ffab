package main

import (
	"math/rand/v2"
	"net"
	"os"
	"time"
)

func init() { roles["replica"] = replica }

// replica serves nobody, so only the simulator can notice that it is gone. Its bugs show after its first boot.
func replica(args []string) {
	_, err := os.Stat("booted")
	again := err == nil
	marker, err := os.Create("booted")
	check(err)
	check(marker.Sync())
	switch {
	case again && has("never-listens"):
		time.Sleep(1000 * time.Hour)
	case again && has("quits"):
		return
	case again && has("keeps-dying"):
		time.AfterFunc(rand.N(20*time.Second), func() { os.Exit(3) })
	case again && has("keeps-quitting"):
		time.AfterFunc(15*time.Second, func() { os.Exit(0) })
	}
	if len(args) > 0 { // it retires after that time, and stays up
		l, err := net.Listen("tcp", port)
		check(err)
		time.Sleep(duration(args[0]))
		check(l.Close())
		time.Sleep(1000 * time.Hour)
	}
	listen(func([]string) []string { return nil })
}
