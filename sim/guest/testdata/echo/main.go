// Command echo is a server, or with the server's name as its argument a client. It imports little, so that it compiles quickly.
package main

import (
	"bufio"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"time"
)

func main() {
	if len(os.Args) == 1 {
		serve()
	}
	time.Sleep(time.Minute)
	conn := must(net.Dial("tcp", os.Args[1]+":7"))
	must(fmt.Fprintln(conn, rand.Uint64()))
	var echoed uint64
	must(fmt.Fscan(conn, &echoed))
	fmt.Println("echoed", echoed)
}

func serve() {
	listener := must(net.Listen("tcp", ":7"))
	for {
		conn := must(listener.Accept())
		line := must(bufio.NewReader(conn).ReadBytes('\n'))
		must(conn.Write(line))
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
