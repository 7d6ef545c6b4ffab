package traffic

import (
	"fmt"
	"strings"
)

// A function is one that clients call by its number. The parameters after those listed are bytes.
type function struct {
	name       string
	result     uint32
	parameters []uint32
}

// functions are those for large objects, as numbered in pg_proc.
var functions = map[uint64]function{
	715:  {"lo_create", oidOID, []uint32{oidOID}},
	952:  {"lo_open", oidInt4, []uint32{oidOID, oidInt4}},
	953:  {"lo_close", oidInt4, []uint32{oidInt4}},
	954:  {"loread", 0, []uint32{oidInt4, oidInt4}},
	955:  {"lowrite", oidInt4, []uint32{oidInt4}},
	956:  {"lo_lseek", oidInt4, []uint32{oidInt4, oidInt4, oidInt4}},
	957:  {"lo_creat", oidOID, []uint32{oidInt4}},
	958:  {"lo_tell", oidInt4, []uint32{oidInt4}},
	964:  {"lo_unlink", oidInt4, []uint32{oidOID}},
	1004: {"lo_truncate", oidInt4, []uint32{oidInt4, oidInt4}},
	3170: {"lo_lseek64", oidInt8, []uint32{oidInt4, oidInt8, oidInt4}},
	3171: {"lo_tell64", oidInt8, []uint32{oidInt4}},
	3172: {"lo_truncate64", oidInt4, []uint32{oidInt4, oidInt8}},
}

// functionCall reads one, as a portal whose only column is the result.
func (r *reader) functionCall() *portal {
	oid := r.uint(4)
	f, known := functions[oid]
	if !known {
		f.name = fmt.Sprint(oid)
	}
	arguments := r.values(f.parameters, r.list(2), quoted)
	text := cut("FunctionCall "+f.name+"("+strings.Join(arguments, ", ")+")", maxTitle)
	return &portal{statement: &statement{text: text, columns: []uint32{f.result}}, formats: []uint32{uint32(r.uint(2))}}
}

// functionResult reads the answer to a call.
func (r *reader) functionResult(call *portal) string {
	if len(call.columns) == 0 || len(call.formats) == 0 {
		return "result " + r.value(0, false, quoted)
	}
	return "result " + r.value(call.columns[0], call.formats[0] == 1, quoted)
}
