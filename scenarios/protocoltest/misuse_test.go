package protocoltest_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/simtest"
)

type adapter interface {
	Config() simtest.Config
	Build(*sim.World)
}

// complaint is the panic or the findings of a run without faults.
func complaint(a adapter) (text string) {
	defer func() {
		if r := recover(); r != nil {
			text = fmt.Sprint(r)
		}
	}()
	cfg := a.Config()
	cfg.Faults = faults.Model{}
	return fmt.Sprint(simtest.Try(cfg, 1, a.Build).Findings)
}

func wantComplaint(t *testing.T, a adapter, want string) {
	t.Helper()
	if got := complaint(a); !strings.Contains(got, want) {
		t.Errorf("%T: got %q, want %q in it", a, got, want)
	}
}

func TestMissingFieldIsNamed(t *testing.T) {
	for _, complete := range []adapter{myRaft, myChain, mySet, myBank, myLock} {
		all := reflect.ValueOf(complete)
		for field, value := range all.Fields() {
			if value.IsZero() || field.Name == "Mix" || field.Name == "Quorum" || field.Name == "Sizes" {
				continue
			}
			partial := reflect.New(all.Type()).Elem()
			partial.Set(all)
			partial.FieldByName(field.Name).SetZero()
			wantComplaint(t, partial.Interface().(adapter), "set "+all.Type().Name()+"."+field.Name)
		}
	}
}

func TestIncompleteRaftStateFails(t *testing.T) {
	for field, want := range map[string]string{
		"Term":        "must set Term",
		"VotedFor":    "must set VotedFor",
		"Leader":      "never returned Leader",
		"CommitIndex": "never returned a CommitIndex",
		"LastIndex":   "its log ends at 0",
		"TermAt":      "must set TermAt",
	} {
		omit := func(s *protocoltest.RaftState) { reflect.ValueOf(s).Elem().FieldByName(field).SetZero() }
		wantComplaint(t, editRaft(omit), want)
	}
}

func TestRaftTermsMayCountFromZero(t *testing.T) {
	lower := func(s *protocoltest.RaftState) {
		termAt := s.TermAt
		s.TermAt = func(index uint64) uint64 { return termAt(index) - 1 }
	}
	fromZero := func(s *protocoltest.RaftState) {
		lower(s)
		s.Term = max(s.Term, 1) - 1
	}
	if got := complaint(editRaft(fromZero)); got != "[]" {
		t.Errorf("got %s, want no finding", got)
	}
	wantComplaint(t, editRaft(lower), "term 0 has had no leader")
}

func TestIncompleteTxStateFails(t *testing.T) {
	for hidden, want := range map[protocoltest.TxState]string{
		protocoltest.Prepared:  "never returned Prepared",
		protocoltest.Committed: "never returned Committed",
	} {
		b := myBank
		b.State = func(server sim.Node, id history.ID) protocoltest.TxState {
			if s := myBank.State(server, id); s != hidden {
				return s
			}
			return protocoltest.Unknown
		}
		wantComplaint(t, b, want)
	}
}

type neverValid struct{ lockClient }

func (*neverValid) Valid() bool { return false }

type noTokens struct{ lockClient }

func (c *noTokens) Acquire() (uint64, bool) { return 0, c.call(acquire{}, leaseTime*9/10) }

func TestIncompleteLockClientFails(t *testing.T) {
	l := myLock
	l.Client = func(p *sim.Proc) protocoltest.LockClient { return &noTokens{lockClient{p: p}} }
	wantComplaint(t, l, "tokens count from 1")
	l.Client = func(p *sim.Proc) protocoltest.LockClient { return &neverValid{lockClient{p: p}} }
	wantComplaint(t, l, "Valid returned false")
}
