package traffic

import (
	"bytes"
	"compress/zlib"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
)

func TestCompressedDataIsNotQuoted(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	var b bytes.Buffer
	w := zlib.NewWriter(&b)
	for range 60 {
		b.Reset()
		w.Reset(&b)
		for range 2 << r.IntN(8) { // one alone would be stored as it is
			fmt.Fprintf(w, `{"type": "append_entries", "term": %d, "commit": %d}`, r.Uint32(), r.Uint32())
		}
		w.Close()
		blob := b.String()
		for _, x := range []struct{ data, want string }{
			{blob, ""},
			{"\x00c1.3\x00" + blob, `"c1.3"`},
			{fmt.Sprintf("POST / HTTP/1.1\r\nContent-Length: %d\r\n\r\n%s", len(blob), blob), "POST / (binary)"},
			{resp([]string{"SET", "a b c", blob}), `SET "a b c" (binary)`},
		} {
			if got := new(reportedConn).send(Client, x.data).Title; got != x.want {
				t.Errorf("%d compressed bytes read %s, want %s", len(blob), got, x.want)
			}
		}
	}
}

func TestTextInBinaryDataIsQuoted(t *testing.T) {
	data := "\xff\xff\xff\xfe" + sized(5) + "/lock" + strings.Repeat("\x00", shortBinary) + "K7=x\x81"
	if got, want := Undecoded([]byte(data)), `"/lock" "K7=x"`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestStringsBesideRandomBytesStay(t *testing.T) {
	id := strings.Repeat("\x9c\xf7\x01", shortProtobuf)[:shortProtobuf]
	for data, want := range map[string]string{
		preface + grpcMessage([]string{id, "k1", "lock", "A-17"}): `gRPC /shop.Payments/Charge "k1" "lock" "A-17"`,
		resp([]string{"HSET", "a b c", "d e f", id}):              `HSET "a b c" "d e f" (binary)`,
		id + sized(4) + "lock":                                    `"lock"`,
	} {
		if got := new(reportedConn).send(Client, data).Title; got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
