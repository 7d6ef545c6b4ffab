package traffic

import (
	"fmt"
	"math"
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

// notice reads an error or a warning.
func (r *reader) notice() string {
	fields := map[uint64]string{}
	for kind := r.uint(1); kind != 0; kind = r.uint(1) {
		fields[kind] = r.string()
	}
	return join(fields['S']+" "+fields['C']+": "+fields['M'], ": ", fields['D'])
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
	oidDate        = 1082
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
		return text(b)
	case isArray(oid):
		return b.array(text)
	}
	return b.scalar(oid, text)
}

// scalar reads a value in binary format.
func (r *reader) scalar(oid uint32, text func([]byte) string) string {
	const year2000 = 946684800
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
		return time.Unix(year2000+r.int(4)*86400, 0).UTC().Format(time.DateOnly)
	case oidTimestamp, oidTimestampTZ:
		return time.UnixMicro(year2000*1e6 + r.int(8)).UTC().Format(time.RFC3339Nano)
	case oidInterval:
		d := time.Duration(r.int(8))*time.Microsecond + time.Duration(r.int(4))*24*time.Hour
		return strings.TrimPrefix(fmt.Sprintf("%d months %v", r.int(4), d), "0 months ")
	case oidNumeric:
		return r.numeric()
	case oidUUID:
		return fmt.Sprintf("%x-%x-%x-%x-%x", r.take(4), r.take(2), r.take(2), r.take(2), r.take(6))
	case oidJSONB:
		r.take(1) // the version
	}
	return text(*r)
}

// array lists the elements of all dimensions.
func (r *reader) array(text func([]byte) string) (list string) {
	dimensions, _, oid := uint8(r.uint(4)), r.take(4), uint32(r.uint(4))
	r.take(8 * int(dimensions))
	for len(*r) > 0 && len(list) <= maxTitle && !isArray(oid) {
		list = join(list, ",", r.value(oid, true, text))
	}
	return "{" + list + "}"
}

// numeric reads a decimal number, whose digits are to the base 10,000.
func (r *reader) numeric() string {
	const negative = 0x4000
	_, weight, sign, scale := r.take(2), int(r.int(2)), r.uint(2), int(min(r.uint(2), maxValue))
	if sign&^negative != 0 || weight > maxValue/4 {
		return "(numeric)" // NaN, infinite or too long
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
