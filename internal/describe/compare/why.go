package compare

import (
	"fmt"

	"distsim/internal/describe/portable"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// why says what became, in the other run, of the message with which the runs part; or that a machine
// made something else of the same.
func (c *comparison) why(x, y *step, only string) string {
	if x != nil && y != nil && x.Kind == y.Kind && x.Name == y.Name && x.Peer == y.Peer && c.sameText(x.Record, y.Record) {
		return fmt.Sprintf("%s took the same steps until then", x.Node)
	}
	heard, other, name := x, c.b, "B"
	if only == "B" {
		heard, other, name = y, c.a, "A"
	}
	if heard.Kind != sim.KindDeliver.String() || heard.Peer == heard.Node {
		return ""
	}
	return fmt.Sprintf("in %s %s", name, other.fate(heard.Record))
}

// fate is what became of the message that another run has delivered.
func (s *side) fate(heard *portable.Record) string {
	sent := false
	for i := range s.Records {
		r := &s.Records[i]
		if r.Name != heard.Name || r.K != heard.K || r.Copy != heard.Copy {
			continue
		}
		switch out := r.Node == heard.Peer && r.Peer == heard.Node; {
		case out && r.Kind == sim.KindSend.String() && r.Fate == "":
			sent = true
		case out && r.Kind == sim.KindSend.String(), !out && r.Node == heard.Node && r.Peer == heard.Peer && r.Kind == sim.KindMiss.String():
			return fmt.Sprintf("this message does not arrive: %s", r.Fate)
		case r.Node == heard.Node && r.Peer == heard.Peer && r.Kind == heard.Kind && r.Text != heard.Text:
			return fmt.Sprintf("this message has other contents: %s", r.Text)
		case r.Node == heard.Node && r.Peer == heard.Peer && r.Kind == heard.Kind:
			return fmt.Sprintf("this message arrives at %s", phrase.Seconds(r.At))
		}
	}
	if sent {
		return "this message is still in flight when the run ends"
	}
	return "this message is never sent"
}
