package protocoltest_test

import (
	"encoding/json"

	"distsim/nodes/wal"
	"distsim/sim"
)

// journal is a file of records, for the three implementations under test.
type journal[R any] struct{ log wal.Log }

func (j *journal[R]) open(env *sim.Env, replay func(R)) {
	j.log.Open(env, "log", func(payload []byte) error {
		var record R
		err := json.Unmarshal(payload, &record)
		replay(record)
		return err
	})
}

func (j *journal[R]) write(record R, sync bool) {
	payload, err := json.Marshal(record)
	if err != nil {
		panic(err)
	}
	j.log.Append(append(j.log.Begin(), payload...))
	if sync {
		j.log.Sync()
	}
}
