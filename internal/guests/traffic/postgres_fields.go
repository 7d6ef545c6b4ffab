package traffic

import (
	"cmp"
	"fmt"
	"math"
	"net/netip"
	"strconv"
	"strings"
	"time"
)

const maxColumns = maxTitle / len("0, ") // more do not fit a title

// name reads that of a statement or a portal.
func (r *reader) name() string { return cut(r.string(), maxValue) }

// counted reads a count and as many items, and returns the first of them.
func counted[T any](r *reader, item func(i int) T) (items []T) {
	for i, n := 0, int(r.uint(2)); i < n && len(*r) > 0; i++ {
		if x := item(i); i <= maxColumns {
			items = append(items, x)
		}
	}
	return items
}

// list reads numbers of a size: types or formats.
func (r *reader) list(size int) []uint32 {
	return counted(r, func(int) uint32 { return uint32(r.uint(size)) })
}

// columns reads the types in a RowDescription.
func (r *reader) columns() []uint32 {
	return counted(r, func(int) uint32 {
		r.string()
		r.take(6)
		oid := r.uint(4)
		r.take(8)
		return uint32(oid)
	})
}

// settings reads the parameters with which a client starts.
func (r *reader) settings() (list string) {
	for name := r.string(); name != ""; name = r.string() {
		list = join(list, " ", name+"="+word([]byte(r.string())))
	}
	return list
}

// A notice is an error or a warning.
type notice struct{ code, text string }

func (r *reader) notice() notice {
	fields := map[uint64]string{}
	for kind := r.uint(1); kind != 0; kind = r.uint(1) {
		fields[kind] = r.string()
	}
	text := join(fields['S']+" "+fields['C']+": "+fields['M'], ": ", fields['D'])
	return notice{code: fields['C'], text: hideInConnectionString(text)}
}

// quotesStatement reports whether it may quote any piece: it is about syntax, a value or a connection string.
func (n notice) quotesStatement() bool {
	return n.code == "42601" || strings.HasPrefix(n.code, "22") || strings.HasPrefix(n.code, "08")
}

// values reads parameters or a row. A single format applies to all values.
func (r *reader) values(types, formats []uint32, text func([]byte) string) []string {
	return counted(r, func(i int) string {
		var oid uint32
		if i < len(types) {
			oid = types[i]
		}
		return r.value(oid, len(formats) > 0 && formats[min(i, len(formats)-1)] == 1, text)
	})
}

// Types, as numbered in pg_type.
const (
	oidBool        = 16
	oidInt8        = 20
	oidInt2        = 21
	oidInt4        = 23
	oidOID         = 26
	oidFloat4      = 700
	oidFloat8      = 701
	oidCIDR        = 650
	oidInet        = 869
	oidDate        = 1082
	oidTime        = 1083
	oidTimestamp   = 1114
	oidTimestampTZ = 1184
	oidInterval    = 1186
	oidNumeric     = 1700
	oidUUID        = 2950
	oidJSONB       = 3802
)

// isArray knows the arrays of the common types.
func isArray(oid uint32) bool {
	return oid >= 1000 && oid <= 1022 || oid == 1115 || oid == 1185 || oid == 1231 || oid == 2951 || oid == 3807
}

func (r *reader) value(oid uint32, binary bool, text func([]byte) string) string {
	size := r.int(4)
	b := reader(r.take(int(size)))
	switch {
	case size < 0:
		return "NULL"
	case !binary || len(b) == 0:
		return b.text(text)
	case isArray(oid):
		return b.array()
	}
	return b.scalar(oid, text)
}

// scalar reads a value in binary format.
func (r *reader) scalar(oid uint32, text func([]byte) string) string {
	switch oid {
	case oidBool:
		return strconv.FormatBool(r.uint(1) != 0)
	case oidInt2, oidInt4, oidInt8:
		return fmt.Sprint(r.int(min(len(*r), 8)))
	case oidOID:
		return fmt.Sprint(r.uint(4))
	case oidFloat4:
		return fmt.Sprint(math.Float32frombits(uint32(r.uint(4))))
	case oidFloat8:
		return fmt.Sprint(math.Float64frombits(r.uint(8)))
	case oidDate:
		days := r.int(4)
		return cmp.Or(infinity(days, math.MaxInt32), time.Unix(year2000+days*86400, 0).UTC().Format(time.DateOnly))
	case oidTime:
		return timeOfDay(r.int(8))
	case oidTimestamp:
		return timestamp(r.int(8), "2006-01-02T15:04:05.999999")
	case oidTimestampTZ:
		return timestamp(r.int(8), time.RFC3339Nano)
	case oidInterval:
		return r.interval()
	case oidInet, oidCIDR:
		return r.inet()
	case oidNumeric:
		return r.numeric()
	case oidUUID:
		return fmt.Sprintf("%x-%x-%x-%x-%x", r.take(4), r.take(2), r.take(2), r.take(2), r.take(6))
	case oidJSONB:
		r.take(1) // the version
	}
	return r.text(text)
}

func (r reader) text(show func([]byte) string) string {
	return show([]byte(hideInConnectionString(string(r))))
}

// year2000 is when PostgreSQL's dates begin, in Unix time.
const year2000 = 946684800

// infinity names the extreme values of a date or a timestamp, and is "" for any other.
func infinity(x, largest int64) string {
	switch x {
	case largest:
		return "infinity"
	case -largest - 1:
		return "-infinity"
	}
	return ""
}

func timestamp(micros int64, layout string) string {
	return cmp.Or(infinity(micros, math.MaxInt64), time.Unix(year2000+micros/1e6, micros%1e6*1e3).UTC().Format(layout))
}

// timeOfDay may be 24:00:00.
func timeOfDay(micros int64) string {
	const hour = 3600e6
	return fmt.Sprintf("%02d:", micros/hour) + time.UnixMicro(micros%hour).UTC().Format("04:05.999999")
}

// interval keeps months, days and the rest apart, since their lengths vary.
func (r *reader) interval() (text string) {
	micros, days, months := r.int(8), r.int(4), r.int(4)
	if months != 0 {
		text = fmt.Sprintf("%d months", months)
	}
	if days != 0 {
		text = join(text, " ", fmt.Sprintf("%d days", days))
	}
	switch {
	case micros*1e3/1e3 != micros: // too long for a Duration
		return join(text, " ", fmt.Sprintf("%dµs", micros))
	case micros != 0 || text == "":
		return join(text, " ", (time.Duration(micros) * time.Microsecond).String())
	}
	return text
}

func (r *reader) inet() string {
	_, bits, _ := r.take(1), int(r.uint(1)), r.take(2)
	address, _ := netip.AddrFromSlice(*r)
	if bits == address.BitLen() {
		return address.String()
	}
	return fmt.Sprintf("%v/%d", address, bits)
}

// array writes an array as PostgreSQL does, with its bounds unless they begin at 1.
func (r *reader) array() string {
	const mostDimensions = 6
	dimensions, _, oid := min(r.uint(4), mostDimensions), r.take(4), uint32(r.uint(4))
	var lengths []int64
	bounds, shifted := "", false
	for range dimensions {
		length, first := r.int(4), r.int(4)
		lengths = append(lengths, length)
		bounds += fmt.Sprintf("[%d:%d]", first, first+length-1)
		shifted = shifted || first != 1
	}
	switch {
	case dimensions == 0 || isArray(oid):
		return "{}"
	case shifted:
		return bounds + "=" + r.elements(oid, lengths)
	}
	return r.elements(oid, lengths)
}

func (r *reader) elements(oid uint32, lengths []int64) (list string) {
	if len(lengths) == 0 {
		return r.value(oid, true, quoted)
	}
	for i := int64(0); i < lengths[0] && len(*r) > 0 && len(list) <= maxTitle; i++ {
		list = join(list, ",", r.elements(oid, lengths[1:]))
	}
	return "{" + list + "}"
}

// specialNumerics are told by the field of the sign.
var specialNumerics = map[uint64]string{0xc000: "NaN", 0xd000: "Infinity", 0xf000: "-Infinity"}

// numeric reads a decimal number, whose digits are to the base 10,000.
func (r *reader) numeric() string {
	const negative = 0x4000
	_, weight, sign, scale := r.take(2), int(r.int(2)), r.uint(2), int(min(r.uint(2), maxValue))
	if sign&^negative != 0 || weight > maxValue/4 {
		return cmp.Or(specialNumerics[sign], "(a long number)")
	}
	digits := ""
	for place := max(weight, 0); place >= -(scale+3)/4; place-- {
		var digit uint64
		if place <= weight {
			digit = r.uint(2)
		}
		digits += fmt.Sprintf("%04d", digit)
	}
	point := 4 * (max(weight, 0) + 1)
	text := join(strings.TrimLeft(digits[:point-1], "0")+digits[point-1:point], ".", digits[point:point+scale])
	if sign == negative {
		return "-" + text
	}
	return text
}
