// Package note carries the operations of guest.Do from a guest to the simulator, as one gob stream.
package note

import (
	"bytes"
	"encoding/gob"
	"fmt"

	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// A Note begins or ends an operation.
type Note struct {
	Op      uint64          // counts the operations of the process
	Ends    bool            // false: it is invoked
	Outcome history.Outcome // if it ends
	Value   any             // the input, or the output
	Why     string          // unless the outcome is OK
}

// Retires is the Op of a note that says that the client has made its last operation.
const Retires = 0

func init() {
	for _, v := range []any{ops.Op{}, ops.Result{}, ops.CRDT{}, ops.CRDTValue{}, ops.EventOp{}, ops.EventAnswer{},
		ops.Lock{}, ops.LockResult{}, ops.Transaction{}, ops.Settlement{},
		ops.NextID{}, ops.LogAppend{}, ops.LogRead{}, ops.Versions{},
		ops.Txn{}, ops.TxnResult{}, ops.Kafka{}, ops.KafkaResult{},
		ops.Submit{}, ops.Effects{}, ops.Atomic{}, ops.Decisions{}, ops.Committed, map[string]ops.Decision{}, map[string]string{},
		ops.FencedWrite{}, ops.AcceptedTokens{}, ops.Issued{}, [][]byte{}} {
		gob.Register(v)
	}
}

// An Encoder is the guest's end of the stream.
type Encoder struct {
	buffer bytes.Buffer
	gob    *gob.Encoder
}

// Encode returns the next part of the stream, which is good until the next call.
func (e *Encoder) Encode(n *Note) ([]byte, error) {
	if err := check(n.Value); err != nil {
		return nil, err
	}
	if e.gob == nil {
		e.gob = gob.NewEncoder(&e.buffer)
	}
	e.buffer.Reset()
	if err := e.gob.Encode(n); err != nil {
		return nil, hint(err, fmt.Sprintf("%T", n.Value))
	}
	return e.buffer.Bytes(), nil
}

// A Decoder is the simulator's end.
type Decoder struct {
	reader bytes.Reader
	gob    *gob.Decoder
}

// Decode reads what one Encode has returned.
func (d *Decoder) Decode(data []byte) (Note, error) {
	if d.gob == nil {
		d.gob = gob.NewDecoder(&d.reader)
	}
	d.reader.Reset(data)
	var n Note
	if err := d.gob.Decode(&n); err != nil {
		return Note{}, hint(err, "a value")
	}
	return n, nil
}

func hint(err error, what string) error {
	return fmt.Errorf("guest.Do cannot pass %s to the checker: %w; call gob.Register for its type in an init function of the test", what, err)
}
