package recorded

// plainFields are those of an event, as slices of the buffer.
type plainFields struct{ process, kind, f, value, key, time []byte }

// plainAhead is how much text is fetched for a plain map, at least.
const plainAhead = 2048

// plainMap takes the next value if it is a map on one line, from keywords to plain words and canonical
// vectors. Otherwise it takes nothing and returns nil. The event is valid until the next call.
func (s *source) plainMap(at place) *event {
	ahead, _ := s.text.Peek(max(plainAhead, s.text.Buffered()))
	var f plainFields
	n := f.scan(ahead)
	if n == 0 {
		return nil
	}
	s.event = event{at: at, process: s.word(f.process), kind: s.word(f.kind), f: s.word(f.f), value: Value(f.value), key: Value(f.key), time: Value(f.time)}
	s.skipPlain(n)
	return &s.event
}

// scan returns the length of the plain map that text begins with, or 0.
func (f *plainFields) scan(text []byte) int {
	if len(text) == 0 || text[0] != '{' {
		return 0
	}
	for i := 1; i < len(text) && text[i] == ':'; {
		name := text[i : i+plainWord(text[i:])]
		if i += len(name) + 1; i >= len(text) || text[i-1] != ' ' {
			return 0
		}
		n := plainWord(text[i:])
		if text[i] == '[' {
			n = plainLength(text[i:], deepest-1)
		}
		if n == 0 || i+n == len(text) || !f.set(name, text[i:i+n]) {
			return 0
		}
		if i += n; text[i] == '}' {
			return i + 1
		}
		ended := i
		for i < len(text) && (text[i] == ',' || text[i] == ' ') {
			i++
		}
		if i == ended {
			return 0
		}
	}
	return 0
}

// set reports false for a field that is rare or repeated.
func (f *plainFields) set(name, value []byte) bool {
	var field *[]byte
	switch string(name) {
	case ":process":
		field = &f.process
	case ":type":
		field = &f.kind
	case ":f":
		field = &f.f
	case ":value":
		field = &f.value
	case ":key":
		field = &f.key
	case ":time":
		field = &f.time
	case ":saw", ":continues":
		return false
	default:
		return true
	}
	first := *field == nil
	*field = value
	return first
}

// word is the text of a value. Those that a file repeats are in memory once.
func (s *source) word(v []byte) string {
	text, known := s.texts[string(v)]
	if !known {
		if text = Value(v).text(); len(s.texts) < mostWords && len(v) < 100 {
			s.texts[string(v)] = text
		}
	}
	return text
}
