package follow

import (
	"fmt"
	"testing"
	"time"

	"distsim/sim"
	"distsim/testdata/generators/tracetest"
)

func TestARequestThatIsRepeatedWithoutAPause(t *testing.T) {
	tracetest.Rule(t, "n1 sends it 120 times until", func(given tracetest.Given) string {
		s := tracetest.New()
		sender := tracetest.Either(given("between servers"), n1, sim.Client(1))
		client, server := s.Dial(sender, n2)
		for i := range 120 {
			s.Deliver(client.Send(fmt.Sprint("SNAPSHOT ", tracetest.Either(given("unchanged"), 17, i))))
			s.Wait(n2, 10*time.Millisecond)
			s.Deliver(server.Send("ok"))
			if !given("no pause") {
				s.Wait(sender, 100*time.Millisecond)
			}
		}
		if !given("until the end") {
			s.Wait(sender, time.Second)
		}
		return fmt.Sprint(BusyLoops(s.Trace(), s.Len()))
	})
}
