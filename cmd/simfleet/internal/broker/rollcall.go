package broker

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/nats-io/nats.go"
)

const (
	rollCallSubject = "simfleet.rollcall"
	rollCallTime    = 500 * time.Millisecond
)

// Member is a worker as it answers a roll call.
type Member struct {
	Name  string `json:"name"`
	Build string `json:"build"`
	Lanes int    `json:"jobs"`
}

// Enrol answers roll calls until the connection ends.
func (b *Broker) Enrol(m Member) error {
	data, err := json.Marshal(m)
	if err == nil {
		_, err = b.conn.Subscribe(rollCallSubject, func(call *nats.Msg) { _ = call.Respond(data) }) // a lost answer is an absence
	}
	return err
}

// RollCall lists the workers that answer in half a second. It is for people: no result rests on it.
func (b *Broker) RollCall(ctx context.Context) ([]Member, error) {
	answers, err := b.conn.SubscribeSync(b.conn.NewInbox())
	if err != nil {
		return nil, err
	}
	defer answers.Unsubscribe()
	if err := b.conn.PublishRequest(rollCallSubject, answers.Subject, nil); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, rollCallTime)
	defer cancel()
	all := []Member{}
	for answer, err := answers.NextMsgWithContext(ctx); err == nil; answer, err = answers.NextMsgWithContext(ctx) {
		if m, err := decode[Member](rollCallSubject, answer.Data); err == nil {
			all = append(all, *m)
		}
	}
	slices.SortFunc(all, func(a, b Member) int { return cmp.Compare(a.Name, b.Name) })
	return all, nil
}
