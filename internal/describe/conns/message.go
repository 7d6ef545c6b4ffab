package conns

import (
	"cmp"
	"slices"
	"strings"

	"distsim/internal/guests"
	"distsim/internal/text/words"
	"distsim/sim"
)

// A Message is the data that a guest has sent on one connection in one step.
type Message struct {
	Conn     *Conn
	ToServer bool

	Text         string
	Words        []words.Word // of Text, unless that is opaque
	Opaque       bool         // Text is only its size, or the name of its protocol
	Housekeeping bool         // it only keeps its protocol going
	Checksums    string       // of its segments

	Sent     *sim.Record // the first transmission
	Arrived  *sim.Record // nil: it has not reached the process that it was meant for
	Readable *sim.Record // the arrival that lets that process read it, which may be that of an earlier message; nil: none
	Late     bool        // it took far longer than most
	Stale    bool        // its connection is of an earlier incarnation of the receiver

	Exchanges []*Exchange // those that it asks, or those that it answers
	Reply     *Message    // the first that answers one of its requests; nil: there is none
	Request   *Message    // the first that it answers; nil: there is none
	Stream    *Exchange   // that of HTTP/2 whose request it continues; nil: none
	Answer    string      // the replies to its requests, wherever they are

	// Sequel is set only for an Unnumbered request: the first message that its server sends after it, on its stream if
	// it has one. InTurn is set if the two have taken turns, so that this is probably its reply.
	Sequel *Message
	InTurn bool

	parts    []guests.Part
	session  *guests.Session
	missing  int  // segments that have not arrived
	underWay bool // the run ended before it was due, or while it was held
}

// An Exchange is one command, statement or request with its reply.
type Exchange struct {
	Text, Answer    string
	Asked, Answered *Message    // Answered is nil without a reply
	Lock            guests.Lock // that it asks for; its Key is "" if there is none
	Housekeeping    bool
	Failed          bool // the reply refuses it
	Withdrawn       bool // the client has cancelled it, and kept the connection

	withdrawal *sim.Record // the packet that cancels it
}

// Heard reports whether the reply has reached the client.
func (x *Exchange) Heard() bool { return x.Answered != nil && x.Answered.Arrived != nil }

// Asks reports whether a message has a request whose reply can be told.
func (m *Message) Asks() bool { return m.ToServer && len(m.Exchanges) > 0 }

// Unnumbered reports whether a request may expect a reply, but its protocol does not say which.
func (m *Message) Unnumbered() bool { return m.Conn.Unpaired || m.Stream != nil && !m.Asks() }

// Plain is the text without the brackets of housekeeping.
func (m *Message) Plain() string { return unbracketed(m.Text, m.Housekeeping) }

func unbracketed(title string, housekeeping bool) string {
	if housekeeping {
		return strings.TrimSuffix(strings.TrimPrefix(title, "["), "]")
	}
	return title
}

// Commands are the requests of a message, or its lines if the protocol is unknown.
func (m *Message) Commands() (texts []string) {
	if m.Conn.Protocol == "" || !m.Asks() {
		return words.Split(m.Plain())
	}
	for _, x := range m.Exchanges {
		if m.Conn.Protocol == guests.Postgres { // a query may have several statements
			texts = append(texts, words.Split(x.Text)...)
		} else {
			texts = append(texts, x.Text)
		}
	}
	return texts
}

// Failed reports whether one of its requests has got an error.
func (m *Message) Failed() bool {
	return m.ToServer && slices.ContainsFunc(m.Exchanges, func(x *Exchange) bool { return x.Failed })
}

// Lost reports whether the message has never reached its process, although the run went on.
func (m *Message) Lost() bool { return m.Arrived == nil && !m.underWay }

// Unanswered reports whether the message is a request that has got no reply.
func (m *Message) Unanswered() bool { return m.Asks() && m.Reply == nil }

// AnsweredBefore reports whether the sender of a request can read its reply before a record.
func (m *Message) AnsweredBefore(r *sim.Record) bool {
	return m.Reply != nil && precedes(m.Reply.Readable, r)
}

// WithdrawnBefore reports whether the client has cancelled all requests of a message before a record.
func (m *Message) WithdrawnBefore(r *sim.Record) bool {
	return m.Asks() && !slices.ContainsFunc(m.Exchanges, func(x *Exchange) bool { return !precedes(x.withdrawal, r) })
}

// Abandoned reports whether the client had closed the connection when a message arrived. It may close its half with the request.
func (m *Message) Abandoned() bool {
	closed, asked := m.Conn.ClientClosed, cmp.Or(m.Request, m)
	return m.Arrived != nil && precedes(closed, m.Arrived) && closed.At > asked.Sent.At
}

// Disturbed reports whether a message or its reply was lost or late. The message may be nil.
func (m *Message) Disturbed() bool {
	switch {
	case m == nil:
		return false
	case m.Lost():
		routine := m.Stale && m.ToServer // after a restart
		return !routine
	case m.Abandoned() && !m.Conn.Unpaired:
		return true
	}
	return m.Late || m.Reply.Disturbed()
}

// goesOn reports whether the next segment in its direction belongs to a message: it is sent in the same step, or has the body of a request.
func (m *Message) goesOn(r *sim.Record, p *guests.Packet) bool {
	body := m.ToServer && p.Protocol == guests.HTTP1 && continues(p)
	return m.Sent.Cause == r.Cause || body
}

// continues reports whether a segment begins with more of an HTTP message.
func continues(p *guests.Packet) bool {
	return isHTTP(p.Protocol) && len(p.Parts) > 0 && p.Parts[0].Continues
}

func isHTTP(p guests.Protocol) bool { return p == guests.HTTP1 || p == guests.HTTP2 }

// extend adds the text of a further segment. PostgreSQL's housekeeping is told only if there is nothing else.
func (m *Message) extend(p *guests.Packet) {
	m.Arrived = nil
	switch ofPostgres := p.Protocol == guests.Postgres; {
	case m.Opaque || p.Title == "" || len(m.Text) > words.LongestText:
	case continues(p):
		m.Text = continued(m.Text, p.Title)
	case ofPostgres && p.Housekeeping && !m.Housekeeping:
	case ofPostgres && m.Housekeeping:
		m.Text = p.Title
	case m.Housekeeping && p.Housekeeping:
		m.Text = "[" + m.Plain() + "; " + unbracketed(p.Title, true) + "]"
	default:
		m.Text = m.Plain() + "; " + unbracketed(p.Title, p.Housekeeping)
	}
	m.Housekeeping = m.Housekeeping && p.Housekeeping
}

// continued joins the pieces of an HTTP message. The text of a later one may begin with an ellipsis.
func continued(text, more string) string {
	if rest, ok := strings.CutPrefix(more, "…"); ok {
		return text + " " + strings.TrimSpace(rest)
	}
	return text + "; " + more
}
