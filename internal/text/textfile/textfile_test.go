package textfile

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/iotest"
)

func TestBytesBecomeTextOrAnError(t *testing.T) {
	long := strings.Repeat("é€\n", 5000) // several buffers
	for data, want := range map[string]string{
		"":                         "",
		"a":                        "a",
		"a\ufffd":                  "a\ufffd",
		"\ufeffé":                  "é",
		long:                       long,
		"\xff\xfea\x00\xe9\x00":    "aé",
		"\xfe\xff\xd8\x3d\xde\x00": "😀",

		"a\né\xe9b":                  "2:2: byte 0xe9 is not UTF-8; save the file as UTF-8",
		"\ufeffa\xff":                "1:2: byte 0xff is not UTF-8; save the file as UTF-8",
		"a\xe2\x82":                  "1:2: byte 0xe2 is not UTF-8; save the file as UTF-8",
		long + "a\x80":               "5001:2: byte 0x80 is not UTF-8; save the file as UTF-8",
		"\xff\xfea\x00\x00\xd8b\x00": "1:2: a character is not valid UTF-16, or is U+FFFD; save the file as UTF-8",
		"\xff\xfea\x00b":             "1:2: a character is not valid UTF-16, or is U+FFFD; save the file as UTF-8",
		"a\x00b\x00":                 "1:1: the file has a zero byte at its start, and may be UTF-16 without a byte order mark; save the file as UTF-8",
	} {
		if got := outcome(Decode([]byte(data))); got != want {
			t.Errorf("%.40q: got %.200q, want %.200q", data, got, want)
		}
		stream := NewReader(bufio.NewReader(iotest.OneByteReader(strings.NewReader(data))))
		if got := outcome(io.ReadAll(stream)); got != want {
			t.Errorf("%.40q, byte by byte: got %.200q, want %.200q", data, got, want)
		}
	}
}

func outcome(text []byte, err error) string {
	if e, ok := errors.AsType[*Error](err); ok {
		return fmt.Sprintf("%d:%d: %s", e.Line, e.Column, e.Problem)
	}
	return string(text)
}

func TestAnErrorOfTheFileIsNotLost(t *testing.T) {
	file := iotest.TimeoutReader(iotest.OneByteReader(strings.NewReader("abc")))
	if text, err := io.ReadAll(NewReader(bufio.NewReader(file))); err != iotest.ErrTimeout {
		t.Errorf("got %q and %v, want the timeout", text, err)
	}
}
