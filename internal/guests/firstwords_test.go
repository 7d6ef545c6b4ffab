package guests

import "testing"

func TestFirstWordsEndBeforeAPassword(t *testing.T) {
	for data, want := range map[string]string{"PASS opensesame\r\n": "PASS", "auth opensesame\r\n": "auth", "USER alice\r\n": "USER alice"} {
		if got := FirstWords([]byte(data)); got != want {
			t.Errorf("%q: got %q, want %q", data, got, want)
		}
	}
}
