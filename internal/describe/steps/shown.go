package steps

import (
	"reflect"
	"runtime/debug"
	"slices"
	"strings"
	"sync"

	"distsim/internal/self"
)

// Opaque reports whether a struct is part of the simulator, a library or the test, and not of the protocol.
func Opaque(t reflect.Type) bool { return traitsOf(t).opaque }

func isOpaque(t reflect.Type) bool {
	pkg := t.PkgPath()
	return slices.Contains(opaquePackages, pkg) || strings.HasPrefix(pkg, "math/rand") || isUtility(pkg, t.Name(), mainModule())
}

var opaquePackages = []string{self.Prefix + "sim", self.Prefix + "nodes/wal", self.Prefix + "nodes/internal/slab",
	"testing", "sync", "sync/atomic", "time", "reflect", "os", "log", "log/slog", "context", "bytes", "strings", "bufio"}

// isUtility reports whether a type is a library's logger or the like. A user's type of such a name may be the protocol.
func isUtility(pkg, name, module string) bool {
	name, _, _ = strings.Cut(name, "[")
	ends := func(suffix string) bool { return strings.HasSuffix(name, suffix) }
	return isLibrary(pkg, module) && slices.ContainsFunc([]string{"Logger", "Mutex", "Cache", "Stats", "Metrics"}, ends)
}

// isLibrary reports whether a package is from a third party: not of Go, of distsim or of the module under test.
func isLibrary(pkg, module string) bool {
	host, _, _ := strings.Cut(pkg, "/")
	return strings.Contains(host, ".") && !strings.HasPrefix(pkg, module) && !strings.HasPrefix(pkg, self.Prefix)
}

// mainModule is "" if it is not known, and then nothing counts as a library.
var mainModule = sync.OnceValue(func() string {
	if info, ok := debug.ReadBuildInfo(); ok {
		return info.Main.Path
	}
	return ""
})

// IsProtobuf reports whether a type is a protobuf message or a pointer to one. The String method of such a message
// changes it, and its text differs between builds.
func IsProtobuf(t reflect.Type) bool { return traitsOf(t).protobuf }

func isProtobuf(t reflect.Type) bool {
	if t.Kind() == reflect.Struct {
		t = reflect.PointerTo(t)
	}
	if t.Kind() != reflect.Pointer || t.Elem().Kind() != reflect.Struct || !t.Implements(reflect.TypeFor[interface{ ProtoMessage() }]()) {
		return false
	}
	for f := range t.Elem().Fields() {
		if f.Anonymous { // it only has the methods of a message
			return false
		}
	}
	return true
}

// Fields returns the fields of a struct that reports show. Those that hold a library's struct come after the others.
func Fields(t reflect.Type) []reflect.StructField { return traitsOf(t).fields }

// traits are the answers about a type. They are cached, because they are needed for every value that is read.
type traits struct {
	opaque, protobuf bool
	fields           []reflect.StructField
}

var knownTraits sync.Map // by type

func traitsOf(t reflect.Type) *traits {
	if known, ok := knownTraits.Load(t); ok {
		return known.(*traits)
	}
	out := &traits{opaque: isOpaque(t), protobuf: isProtobuf(t)}
	if t.Kind() == reflect.Struct {
		out.fields = fieldsOf(t, mainModule())
	}
	knownTraits.Store(t, out)
	return out
}

func fieldsOf(t reflect.Type, module string) []reflect.StructField {
	var own, foreign []reflect.StructField
	isMessage := isProtobuf(t)
	for f := range t.Fields() {
		held := f.Type
		if held.Kind() == reflect.Pointer {
			held = held.Elem()
		}
		switch {
		case f.Tag.Get("sim") == "-", isMessage && f.Tag.Get("protobuf")+f.Tag.Get("protobuf_oneof") == "":
		case held.Kind() == reflect.Struct && isLibrary(held.PkgPath(), module) && !isLibrary(t.PkgPath(), module):
			foreign = append(foreign, f)
		default:
			own = append(own, f)
		}
	}
	return append(own, foreign...)
}
