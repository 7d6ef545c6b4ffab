package guests

import (
	"errors"
	"fmt"
	"testing"
)

func TestARefusalSkipsATestOnlyOnRequest(t *testing.T) {
	refused := fmt.Errorf("guest: %w", TracingRefused("no ptrace"))
	for value, want := range map[string]bool{"": false, "0": false, "maybe": false, "1": true} {
		t.Setenv(SkipEnv, value)
		if got := SkipsTest(refused); got != want {
			t.Errorf("with %s=%s, a refusal skips: %t, want %t", SkipEnv, value, got, want)
		}
		if !SkipsTest(errors.ErrUnsupported) || SkipsTest(NeedsCgo("cgo")) || SkipsTest(nil) {
			t.Errorf("%s=%s changes what other errors do", SkipEnv, value)
		}
	}
}
