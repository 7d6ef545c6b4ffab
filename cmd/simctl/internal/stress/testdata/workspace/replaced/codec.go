// Package codec is a dependency that a folder replaces.
package codec

import (
	"path/filepath"
	"reflect"
	"runtime"
	"sync/atomic"
)

// Dir finds the folder of this file through runtime.FuncForPC.
func Dir() string {
	pc := reflect.ValueOf(Encode).Pointer()
	file, _ := runtime.FuncForPC(pc).FileLine(pc)
	return filepath.Dir(file)
}

var encoded atomic.Int64

// Encode takes many steps that explain no failure.
func Encode() {
	for range 15 {
		encoded.Load()
		encoded.Add(1)
	}
}
