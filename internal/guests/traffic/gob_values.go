package traffic

import (
	"fmt"
	"math"
	"math/bits"
	"strconv"
	"time"
)

// The format is that of "Encoding Details" in the documentation of encoding/gob.

// The IDs of the predefined types.
const (
	gobBool = iota + 1
	gobInt
	gobUint
	gobFloat
	gobBytes
	gobString
	gobComplex
	gobInterface

	gobFirstDefined = 64
)

// The kinds of defined types, in the order of the fields of gob's wireType. The last three encode themselves.
const (
	gobArray = iota
	gobSlice
	gobStruct
	gobMap

	gobKinds = gobMap + 1 + 3
)

type gobType struct {
	kind      int
	name      string
	key, elem int64
	fields    []gobField
}

type gobField struct {
	name string
	id   int64
}

// gobTypes are those that one side has defined.
type gobTypes struct {
	byID map[int64]*gobType
	size int // of their definitions
}

type gobReader struct {
	cursor
	types *gobTypes
	end   int // of the current message of the stream
}

func (r *gobReader) uint() uint64 {
	first := r.bigEndian(1)
	if first < 0x80 {
		return first
	}
	r.require(0x100-first <= 8)
	return r.bigEndian(0x100 - first)
}

func (r *gobReader) int() int64 {
	x := r.uint()
	return int64(x>>1) ^ -int64(x&1)
}

func (r *gobReader) float() float64 { return math.Float64frombits(bits.ReverseBytes64(r.uint())) }
func (r *gobReader) bytes() []byte  { return r.take(r.uint()) }

// count reads the length of a message, or of a part of an interface's value.
func (r *gobReader) count() {
	const longest = 1 << 30
	outermost := r.at == r.end
	n := r.uint()
	if r.require(0 < n && n <= longest) && outermost {
		r.end = r.at + int(n)
	}
}

// message reads a value with the definitions before it. Only a struct has a name.
func (r *gobReader) message() (name string, value datum) {
	r.count()
	id := r.typeID()
	value = r.standalone(id, 0)
	r.require(r.at == r.end)
	r.invalid = r.invalid || r.short && len(r.data) > r.end+9 // more than the next count has arrived
	if r.isStruct(id) {
		name = afterDot(r.types.byID[id].name)
	}
	return name, value
}

// typeID reads the definitions that precede one. Each ends its message, even within the value of an interface.
func (r *gobReader) typeID() int64 {
	id := r.int()
	for id < 0 {
		r.define(-id)
		r.count()
		id = r.int()
	}
	return id
}

// eachField reads a struct of n fields.
func (r *gobReader) eachField(n int, read func(field int)) {
	field := -1
	for delta := r.uint(); delta != 0 && r.require(delta < uint64(n-field)); delta = r.uint() {
		field += int(delta)
		read(field)
	}
}

func (r *gobReader) define(id int64) {
	start, t := r.at, &gobType{kind: -1}
	r.eachField(gobKinds, func(kind int) {
		t.kind = kind
		r.eachField(3, func(field int) { r.attribute(t, field) })
	})
	valid := t.kind >= 0 && id >= gobFirstDefined && r.at <= r.end && r.types.size < maxMessage
	if !r.require(valid) || r.types.byID[id] != nil { // an incomplete message is read again
		return
	}
	if r.types.byID == nil {
		r.types.byID = map[int64]*gobType{}
	}
	r.types.byID[id] = t
	r.types.size += r.at - start
}

// attribute reads a field of a definition.
func (r *gobReader) attribute(t *gobType, field int) {
	switch {
	case field == 0:
		t.name = r.nameAndID().name
	case t.kind == gobStruct:
		for n := r.uint(); n > 0 && r.require(len(t.fields) < maxEntries); n-- {
			t.fields = append(t.fields, r.nameAndID())
		}
	case t.kind == gobMap && field == 1:
		t.key = r.int()
	case t.kind == gobArray && field == 2:
		r.int() // each value repeats the length
	default:
		t.elem = r.int()
	}
}

func (r *gobReader) nameAndID() (f gobField) {
	r.eachField(2, func(field int) {
		if field == 0 {
			f.name = string(r.bytes())
		} else {
			f.id = r.int()
		}
	})
	return f
}

func (r *gobReader) isStruct(id int64) bool {
	return r.types.byID[id] != nil && r.types.byID[id].kind == gobStruct
}

// standalone reads the value of a message or an interface.
func (r *gobReader) standalone(id int64, depth int) datum {
	if !r.isStruct(id) {
		r.require(r.uint() == 0)
	}
	return r.value(id, depth)
}

func (r *gobReader) value(id int64, depth int) datum {
	r.require(depth < 4*maxDepth)
	switch id {
	case gobBool:
		return datum{text: strconv.FormatBool(r.uint() != 0)}
	case gobInt:
		return datum{text: strconv.FormatInt(r.int(), 10)}
	case gobUint:
		return datum{text: strconv.FormatUint(r.uint(), 10)}
	case gobFloat:
		return datum{text: fmt.Sprint(r.float())}
	case gobComplex:
		return datum{text: fmt.Sprint(complex(r.float(), r.float()))}
	case gobBytes, gobString:
		return bytesOf(r.bytes())
	case gobInterface:
		return r.concrete(depth + 1)
	}
	if !r.require(r.types.byID[id] != nil) {
		return datum{}
	}
	return r.defined(r.types.byID[id], depth+1)
}

// concrete reads an interface.
func (r *gobReader) concrete(depth int) datum {
	name := string(r.bytes())
	if name == "" {
		return datum{text: "nil"}
	}
	id := r.typeID()
	r.count()
	value := r.standalone(id, depth)
	if r.isStruct(id) {
		value.text = afterDot(name) + value.text
	}
	return value
}

func (r *gobReader) defined(t *gobType, depth int) datum {
	switch t.kind {
	case gobStruct:
		return r.structure(t, depth)
	case gobArray, gobSlice:
		return r.list(r.uint(), func() datum { return r.value(t.elem, depth) })
	case gobMap:
		return r.list(r.uint(), func() datum { return datum{text: r.value(t.key, depth).text + ":" + r.value(t.elem, depth).text} })
	}
	b := r.bytes()
	var at time.Time
	if t.name == "Time" && at.UnmarshalBinary(b) == nil {
		return datum{text: at.UTC().Format(time.RFC3339Nano)}
	}
	return bytesOf(b)
}

// structure also has the fields that gob omits because they are zero. Those after the end of the data are unknown.
func (r *gobReader) structure(t *gobType, depth int) datum {
	members := make([]member, min(len(t.fields), maxTitle/len("A:0 ")+1))
	for i := range members {
		members[i] = member{t.fields[i].name, r.zero(t.fields[i].id)}
	}
	known := 0
	r.eachField(len(t.fields), func(i int) {
		value := r.value(t.fields[i].id, depth)
		known = i
		if r.ok() && i < len(members) {
			members[i].text, known = value.text, i+1
		}
	})
	for i := known; i < len(members) && !r.ok(); i++ {
		members[i].text = "…"
	}
	return structOf(members)
}

// zero is the text of an omitted field. A struct or an array is omitted only behind a nil pointer.
func (r *gobReader) zero(id int64) string {
	switch t := r.types.byID[id]; {
	case id == gobBool:
		return "false"
	case id == gobBytes, id == gobString:
		return `""`
	case id < gobInterface:
		return "0"
	case t != nil && (t.kind == gobSlice || t.kind == gobMap):
		return "[]"
	}
	return "nil"
}
