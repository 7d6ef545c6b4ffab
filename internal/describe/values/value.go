package values

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"
	"unsafe"

	"distsim/internal/describe/steps"
	"distsim/internal/self"
	"distsim/sim"
)

type shape uint8

const (
	scalar shape = iota
	record
	list
	table
)

// A value is a copy of a Go value, as text.
type value struct {
	name  string // of the field, or the key in a map
	text  string
	shape shape
	zero  bool
	cut   bool     // a limit has kept it from being read whole
	own   bool     // the text is that of its String method
	parts []*value // of any shape but scalar

	ambiguous bool // some of its keys print alike, so its entries cannot be compared one by one
	viewed    bool // a record with the name of a View's field, which probably shows a part of it
}

// Limits for a node that refers to a large graph.
const (
	maxDepth  = 12
	maxValues = 20_000
)

// A copier copies one node or message.
type copier struct {
	values int
	open   []pointer       // that lead to the value being copied
	seen   map[pointer]int // the least depth at which a struct has been copied
	home   map[pointer]int // seen of an earlier pass
	cycles int             // how often a pointer has led back, or to a struct that is copied elsewhere
	cuts   int             // how many values were not read
	ofKey  bool            // it copies the key of a map, and follows only pointers to flat values
	shares bool            // several paths lead to a linked struct
}

type pointer struct {
	typ     reflect.Type
	address unsafe.Pointer // keeps a temporary copy from giving its address to another
}

func newCopier() *copier { return &copier{seen: map[pointer]int{}} }

// twice is copy, but a linked struct appears only at the end of the shortest path to it.
func (c *copier) twice(v reflect.Value) *value {
	before := maps.Clone(c.seen)
	out := c.copy(v, 0)
	if !c.shares {
		return out
	}
	c.home, c.seen = c.seen, before
	return c.copy(v, 0)
}

// copy returns nil for what says nothing about a protocol, such as a function or a mutex.
func (c *copier) copy(v reflect.Value, depth int) *value {
	c.values++
	switch {
	case !v.IsValid():
		return &value{text: "nil", zero: true}
	case depth > maxDepth || c.values > maxValues:
		c.cuts++
		return &value{text: "…", cut: true}
	case v.Kind() == reflect.Interface:
		return c.copy(v.Elem(), depth)
	case v.Type().NumMethod() == 0:
		return c.content(v, depth)
	}
	boxed := v.Interface()
	switch x := boxed.(type) {
	case sim.ReplyTo:
		return &value{text: x.Node().String(), zero: v.IsZero()}
	case time.Time:
		layout := "2006-01-02T15:04:05.999999999"
		if x.IsZero() || x.Truncate(24*time.Hour).UnixNano() == sim.WallEpoch {
			layout = "15:04:05.999999999"
		}
		return &value{text: x.UTC().Format(layout), zero: x.IsZero()}
	case error:
		return &value{text: strconv.Quote(fmt.Sprint(x))}
	}
	cycles, cuts := c.cycles, c.cuts
	out := c.content(v, depth)
	if out == nil || c.cycles > cycles || c.cuts > cuts { // a String method might follow the pointers for ever
		return out
	}
	if s, ok := boxed.(fmt.Stringer); ok && out.text != "nil" && depth > 0 && !steps.IsProtobuf(v.Type()) {
		if text := fmt.Sprint(s); out.shape != record || isVocabulary(v.Type()) || !out.omittedBy(text) {
			out.text, out.own = cmp.Or(text, `""`), true
		}
	}
	return out
}

// isVocabulary reports whether a type is an operation or a result of the checkers, whose text is complete.
func isVocabulary(t reflect.Type) bool {
	return strings.HasPrefix(t.PkgPath(), self.Prefix+"sim/history") || strings.HasPrefix(t.PkgPath(), self.Prefix+"checker")
}

// omittedBy reports whether a value has a number or a string that a description lacks.
func (v *value) omittedBy(description string) bool {
	switch {
	case v.zero || strings.Contains(description, strings.Trim(v.text, `"`)):
		return false
	case v.shape == scalar:
		return strings.ContainsAny(v.text, `0123456789"`)
	}
	return slices.ContainsFunc(v.parts, func(p *value) bool { return p.omittedBy(description) })
}

func (c *copier) content(v reflect.Value, depth int) *value {
	switch v.Kind() {
	case reflect.Func, reflect.Chan, reflect.UnsafePointer, reflect.Uintptr:
		return nil
	case reflect.Pointer:
		return c.target(v, depth)
	case reflect.Struct:
		return c.fields(v, depth)
	case reflect.Map:
		return c.entries(v, depth)
	case reflect.Slice, reflect.Array:
		return c.elements(v, depth)
	case reflect.String:
		return &value{text: quoted(v.String()), zero: v.Len() == 0}
	}
	return &value{text: scalarText(v), zero: v.IsZero()}
}

// scalarText is fmt.Sprint, but faster for the most common values.
func scalarText(v reflect.Value) string {
	switch {
	case v.Type().NumMethod() > 0:
	case v.CanInt():
		return strconv.FormatInt(v.Int(), 10)
	case v.CanUint():
		return strconv.FormatUint(v.Uint(), 10)
	}
	return fmt.Sprint(v.Interface())
}

func (c *copier) target(v reflect.Value, depth int) *value {
	p := pointer{v.Type(), v.UnsafePointer()}
	switch {
	case v.IsNil():
		return &value{text: "nil", zero: true}
	case c.ofKey && isFlat(v.Type().Elem()):
	case c.ofKey && (len(c.open) > 0 || v.Elem().Kind() != reflect.Struct || v.Elem().NumField() == 0):
		c.cycles++
		return &value{text: "&…"}
	case c.ofKey:
		c.cycles++
		c.open = append(c.open, p)
		return c.reference(v.Elem(), depth)
	case slices.Contains(c.open, p):
		c.cycles++
		return nil
	}
	if c.elsewhere(p, depth) {
		c.cycles++
		return c.reference(v.Elem(), depth)
	}
	c.open = append(c.open, p)
	out := c.copy(v.Elem(), depth)
	c.open = c.open[:len(c.open)-1]
	if out != nil {
		out.zero = false
	}
	return out
}

// isFlat reports whether a type is a number, a string, or a struct of those.
func isFlat(t reflect.Type) bool {
	if t.Kind() != reflect.Struct {
		return t.Kind() <= reflect.Complex128 || t.Kind() == reflect.String
	}
	for f := range t.Fields() {
		if !isFlat(f.Type) {
			return false
		}
	}
	return true
}

// elsewhere reports whether a struct that points to others is copied in another place.
func (c *copier) elsewhere(p pointer, depth int) bool {
	seen, copied := c.seen[p]
	home, known := c.home[p]
	if !copied && !known || !linked(p.typ.Elem()) {
		return false
	}
	c.shares = true
	return copied && seen <= depth || known && home < depth
}

// linked reports whether a struct has pointers, or collections that may hold some.
func linked(t reflect.Type) bool {
	if steps.IsProtobuf(t) { // a tree, which a library may share between its fields
		return false
	}
	for _, f := range steps.Fields(t) {
		inner := f.Type
		if inner.Kind() == reflect.Slice || inner.Kind() == reflect.Map {
			inner = inner.Elem()
		}
		if inner.Kind() == reflect.Pointer || inner != f.Type && inner.Kind() == reflect.Struct {
			return true
		}
	}
	return false
}

// reference stands for a struct by its first field, if that is short.
func (c *copier) reference(v reflect.Value, depth int) *value {
	shown := steps.Fields(v.Type())
	if len(shown) == 0 {
		return &value{text: "&{…}"}
	}
	if k := shown[0].Type.Kind(); k <= reflect.Complex128 || k == reflect.String || k == reflect.Struct {
		if first := c.copy(field(v, shown[0].Index[0]), depth+1); first != nil && len(first.text) <= shortRoom {
			return &value{text: "&{" + shown[0].Name + ":" + first.text + " …}"}
		}
	}
	return &value{text: "&{…}"}
}

// field reads one of an addressable struct, even if it is not exported.
func field(v reflect.Value, i int) reflect.Value {
	f := v.Field(i)
	if f.CanInterface() {
		return f
	}
	return reflect.NewAt(f.Type(), unsafe.Pointer(f.UnsafeAddr())).Elem()
}

// fields prints those that are zero only at the top, and never of a protobuf message.
func (c *copier) fields(v reflect.Value, depth int) *value {
	if steps.IsPerNode(v.Type()) {
		return c.entries(reflect.ValueOf(steps.ByNode(v)), depth)
	}
	t := v.Type()
	if t.PkgPath() == "sync/atomic" && v.CanAddr() {
		if load := v.Addr().MethodByName("Load"); load.IsValid() {
			return c.copy(load.Call(nil)[0], depth)
		}
	}
	if steps.Opaque(t) && t != reflect.TypeFor[sim.Envelope]() {
		return nil
	}
	if !v.CanAddr() { // unexported fields are read through their addresses
		addressable := reflect.New(t).Elem()
		addressable.Set(v)
		v = addressable
	}
	c.seen[pointer{v.Addr().Type(), v.Addr().UnsafePointer()}] = depth
	shown := steps.Fields(t)
	out := &value{shape: record, parts: make([]*value, 0, len(shown))}
	for _, f := range shown {
		i := f.Index[0]
		part := c.copy(field(v, i), depth+1)
		switch {
		case part == nil:
		case f.Anonymous && part.shape == record && !part.own && promotesAll(t, i, part):
			out.parts = append(out.parts, part.parts...)
		default:
			part.name = f.Name
			out.parts = append(out.parts, part)
		}
	}
	if len(out.parts) == 0 && len(shown) > 0 {
		return nil
	}
	all := depth == 0 && !steps.IsProtobuf(t)
	out.describe(func(p *value) bool { return all || !p.zero })
	return out
}

// promotesAll reports whether no field of an embedded struct is shadowed.
func promotesAll(t reflect.Type, field int, embedded *value) bool {
	return !slices.ContainsFunc(embedded.parts, func(p *value) bool {
		f, ok := t.FieldByName(p.name)
		return !ok || f.Index[0] != field
	})
}

func (c *copier) entries(v reflect.Value, depth int) *value {
	type entry struct {
		key   string
		value reflect.Value
	}
	if v.Len() > maxValues {
		c.cuts++
		return &value{text: fmt.Sprintf("(%d entries)", v.Len())}
	}
	all := make([]entry, 0, v.Len())
	for k, x := range v.Seq2() {
		if key := (&copier{seen: map[pointer]int{}, ofKey: true}).copy(k, depth+1); key != nil {
			all = append(all, entry{key.text, x})
		}
	}
	slices.SortFunc(all, func(a, b entry) int { return compareKeys(a.key, b.key) })
	out := &value{shape: table, parts: make([]*value, 0, len(all))}
	for _, e := range all {
		part := cmp.Or(c.copy(e.value, depth+1), &value{text: "_"})
		part.name = e.key
		out.parts = append(out.parts, part)
	}
	slices.SortStableFunc(out.parts, func(a, b *value) int { // different keys may print alike
		return cmp.Or(compareKeys(a.name, b.name), cmp.Compare(a.text, b.text))
	})
	for i := 1; i < len(out.parts); i++ {
		out.ambiguous = out.ambiguous || out.parts[i].name == out.parts[i-1].name
	}
	out.describe(func(*value) bool { return true })
	return out
}

// compareKeys puts n2 before n10.
func compareKeys(a, b string) int { return cmp.Or(len(a)-len(b), cmp.Compare(a, b)) }

// describe makes the text of a record or table from some of its parts.
func (v *value) describe(shown func(*value) bool) {
	pieces := make([]string, 0, 64) // on the stack
	before := "{"
	for _, p := range v.parts {
		if shown(p) {
			pieces = append(pieces, before, p.name, ":", p.text)
			before = " "
		}
	}
	v.text, v.zero = "{}", len(pieces) == 0
	if !v.zero {
		v.text = strings.Join(append(pieces, "}"), "")
	}
}

func (c *copier) elements(v reflect.Value, depth int) *value {
	if v.Kind() == reflect.Slice && v.Type().Elem() == reflect.TypeFor[byte]() {
		return &value{text: quoted(string(v.Bytes())), zero: v.Len() == 0}
	}
	if v.Len() > maxValues {
		c.cuts++
		return &value{text: fmt.Sprintf("(%d elements)", v.Len())}
	}
	out := &value{shape: list, zero: v.Len() == 0 || v.IsZero(), parts: make([]*value, 0, v.Len())}
	for i := range v.Len() {
		out.parts = append(out.parts, cmp.Or(c.copy(v.Index(i), depth+1), &value{text: "_"}))
	}
	out.text = listText(out.parts)
	return out
}

func listText(parts []*value) string {
	texts := make([]string, len(parts))
	for i, p := range parts {
		texts[i] = p.text
	}
	return "[" + strings.Join(texts, " ") + "]"
}

// quoted prints a string. Of binary data it prints a few bytes, or else the size and a checksum.
func quoted(s string) string {
	const fewBytes = 8
	binary := func(r rune) bool {
		return r == utf8.RuneError || !unicode.IsPrint(r) && !strings.ContainsRune("\n\r\t", r)
	}
	switch {
	case !strings.ContainsFunc(s, binary):
		return strconv.Quote(s)
	case len(s) <= fewBytes:
		return fmt.Sprint([]byte(s))
	}
	return fmt.Sprintf("(%d bytes #%04x)", len(s), uint16(crc32.ChecksumIEEE([]byte(s))))
}

// brief is the text in about so many characters. A collection keeps its ends, and a record all its fields.
func (v *value) brief(room int) string {
	const leastRoom = 40
	switch {
	case len(v.text) <= room:
		return v.text
	case v.shape == scalar || v.own:
		return Shorten(v.text, room)
	case v.shape != record:
		return v.ends(room)
	}
	long := 0
	for _, p := range v.parts {
		if len(p.text) > leastRoom {
			long++
		}
	}
	var texts []string
	for _, p := range v.parts {
		if !p.zero || v.name == wholeMessage {
			texts = append(texts, p.name+":"+p.brief(max(room/max(long, 1), leastRoom)))
		}
	}
	return "{" + strings.Join(texts, " ") + "}"
}

// wholeMessage is the name of a message, as opposed to a part of one.
const wholeMessage = "."

// ends prints the first part of a collection, and as many of the last as there is room for.
func (v *value) ends(room int) string {
	text := func(p *value) string { return strings.TrimPrefix(p.name+":", ":") + p.brief(room/min(len(v.parts), 2)) }
	texts := []string{text(v.parts[0])}
	used := len(texts[0])
	for i := len(v.parts) - 1; i > 0; i-- {
		next := text(v.parts[i])
		used += len(next) + 1
		if used > room && len(texts) > 1 {
			texts = slices.Insert(texts, 1, fmt.Sprintf("…%d more…", i))
			break
		}
		texts = slices.Insert(texts, 1, next)
	}
	return v.text[:1] + strings.Join(texts, " ") + v.text[len(v.text)-1:]
}

// Shorten cuts the middle out of a text of more than so many characters.
func Shorten(text string, room int) string {
	runes := []rune(text)
	if len(runes) <= room {
		return text
	}
	return string(runes[:room/2]) + "…" + string(runes[len(runes)-room/2:])
}
