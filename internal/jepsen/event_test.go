package jepsen

import (
	"fmt"
	"strings"
	"testing"

	"distsim/sim/history"
)

// entered is the operation that an invocation and its completion make, or the first error.
func entered(invocation, completion string) string {
	begin, _, err := ParseEvent([]byte(`{"process":0,"type":"invoke",` + invocation + `}`))
	if err != nil {
		return err.Error()
	}
	end, _, err := ParseEvent(fmt.Appendf(nil, `{"process":0,"type":"ok","f":%q,%s}`, begin.F, completion))
	if err != nil {
		return err.Error()
	}
	var o history.Op
	if o.Input, err = Input(begin.Call); err != nil {
		return err.Error()
	}
	if o.Outcome, o.Output, err = Output(begin.Call, o.Input, &end); err != nil {
		return err.Error()
	}
	return o.String()
}

func TestLinesBecomeValuesOfPackageOps(t *testing.T) {
	for _, c := range []struct{ invocation, completion, want string }{
		{`"f":":PUT","key":1.0,"value":{"b":1, "a":10.50}`, `"value":"OK"`, `put(1,"{\"a\":10.5,\"b\":1}") -> ok`},
		{`"f":"put","key":"k","value":null`, `"value":null`, `delete(k) -> ok`},
		{`"f":"put","key":"k","value":null`, `"value":"late"`, `must have the value of its invocation`},
		{`"f":"put","key":"k"`, `"value":1`, `put needs its value in the invocation`},
		{`"f":"get","key":"k"`, `"result":1`, `it has no "value"`},
		{`"f":"cas","key":"k","value":[1,2]`, `"type":"fail","saw":3`, `cas(k,"1","2") -> "3"`},
		{`"f":"cas","key":"k","value":[1,2]`, `"value":0`, `cas must return true`},
		{`"f":"cas","key":"k","value":2`, `"value":true`, `must be [expected, new]`},
		{`"f":"cas","value":[1,2]`, `"type":"fail","saw":3`, `cas([1,2]) -> found 3`},
		{`"f":"add","key":"s","value":"a"`, `"value":"a"`, `add(s,"a") -> ok`},
		{`"f":"read","value":1`, `"value":1`, `read(1) -> 1`},
		{`"f":"submit","value":1`, `"value":false`, `record a rejected one`},
		{`"f":"effects","value":"mail"`, `"value":[]`, `name the kind of effect in its key`},
		{`"f":"effects"`, `"value":[["a"]]`, `effects must return a list`},
		{`"f":"atomic","value":[]`, `"value":true`, `the value of atomic must be`},
		{`"f":"atomic","value":"t"`, `"value":"t"`, `a decision must be`},
		{`"f":"decisions"`, `"value":{}`, `needs the participant`},
		{`"f":"decisions","key":"x"`, `"value":["t"]`, `must return an object`},
		{`"f":"acquire","value":["l",null]`, `"value":"7"`, `acquire(l,0s) -> granted 7`},
		{`"f":"acquire","key":"l"`, `"value":0`, ErrNoGrant.Error()},
		{`"f":"renew","key":"l"`, `"value":null`, ErrNoGrant.Error()},
		{`"f":"fenced-write","key":["l","disk"],"value":[7,"v"]`, `"value":true`, `write(l,disk,token 7,"v") -> true`},
		{`"f":"fenced-write","value":"v"`, `"value":true`, `must be its token`},
		{`"f":"fenced-write","value":7`, `"value":7`, `must return true if the write was accepted`},
		{`"f":"accepted-tokens"`, `"value":[1,"x"]`, `must return a list with the token`},
		{`"f":"next-id"`, `"value":[1,null]`, `next-id must return`},
		{`"f":"next-id"`, `"value":null`, `next-id must return`},
		{`"f":7`, `"value":1`, `it has no "f"`},
		{`"f":"a","process":null`, `"value":1`, `it has no "process"`},
		{`"f":"a"`, `"type":"done"`, `its "type" must be`},
	} {
		if got := entered(c.invocation, c.completion); !strings.Contains(got, c.want) {
			t.Errorf("%s, then %s: got %s, want %s", c.invocation, c.completion, got, c.want)
		}
	}
}
