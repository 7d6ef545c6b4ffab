package cover

import (
	"encoding/binary"
	"errors"
	"math"
	"slices"
)

// This file has version 1 of the formats that Go's package internal/coverage defines.

const (
	metaMagic    = "\x00cvm\x01\x00\x00\x00"
	counterMagic = "\x00cwm\x01\x00\x00\x00"
	metaHeader   = 56 // bytes
	hashSize     = 16
)

var errFormat = errors.New("this version of Go has an unknown format for coverage data")

// A pkg is the meta-data of one package.
type pkg struct {
	path      string
	encoded   []byte
	functions [][]block
}

type block struct {
	total uint64 // of the processes that have ended
}

// A reader panics if its data ends early.
type reader []byte

func (r *reader) take(n int) []byte {
	taken := slices.Clip(*r)[:n:n]
	*r = (*r)[n:]
	return taken
}

func (r *reader) word() int { return int(order.Uint32(r.take(4))) }

func (r *reader) varint() int {
	v, n := binary.Uvarint(*r)
	r.take(max(n, 1))
	return int(v)
}

// decodePackages reads the meta-data of one package after another.
func decodePackages(r reader) (all []pkg, err error) {
	defer func() {
		if recover() != nil {
			all, err = nil, errFormat
		}
	}()
	for len(r) > 0 {
		all = append(all, decodePackage(r.take(int(order.Uint32(r)))))
	}
	return all, nil
}

func decodePackage(data []byte) pkg {
	r := reader(data[8:]) // after its size and name
	path := r.word()
	r.take(4 + hashSize + 8) // from its module on
	offsets := reader(r.take(4 * r.word()))
	var texts []string
	for range r.varint() {
		texts = append(texts, string(r.take(r.varint())))
	}
	p := pkg{path: texts[path], encoded: data}
	for len(offsets) > 0 {
		r = data[offsets.word():]
		p.functions = append(p.functions, make([]block, r.varint()))
	}
	return p
}

// decodeMetaFile is the inverse of metaFile.
func decodeMetaFile(data []byte) ([]pkg, error) {
	if len(data) < metaHeader+8 || string(data[:len(metaMagic)]) != metaMagic || order.Uint64(data[metaHeader:]) > uint64(len(data)) {
		return nil, errFormat
	}
	return decodePackages(data[order.Uint64(data[metaHeader:]):])
}

// noStrings is a table with only the empty string.
const noStrings = "\x01\x00"

// metaFile describes the blocks of a program, for a value of -covermode.
func metaFile(packages []pkg, mode string, hash [hashSize]byte) []byte {
	const perBlock = 1
	tableAt := metaHeader + 16*len(packages)
	var offsets, sizes []byte
	rest := []byte(noStrings)
	for _, p := range packages {
		offsets, sizes = order.AppendUint64(offsets, uint64(tableAt+len(rest))), order.AppendUint64(sizes, uint64(len(p.encoded)))
		rest = append(rest, p.encoded...)
	}
	b := order.AppendUint64([]byte(metaMagic), uint64(tableAt+len(rest)))
	b = append(order.AppendUint64(b, uint64(len(packages))), hash[:]...)
	b = appendWords(b, tableAt, len(noStrings))
	b = append(b, byte(1+slices.Index([]string{"set", "count", "atomic"}, mode)), perBlock, 0, 0, 0, 0, 0, 0)
	return slices.Concat(b, offsets, sizes, rest)
}

// counterFile has the totals of all blocks, so its size never changes. Only its name ties it to the meta-data.
func counterFile(packages []pkg) []byte {
	const rawWords, noArguments, segments = 1, "\x00\x00", 1
	functions := 0
	for _, p := range packages {
		functions += len(p.functions)
	}
	b := append([]byte(counterMagic), make([]byte, hashSize)...)
	b = appendWords(b, rawWords, 0, functions, 0, len(noStrings), len(noArguments))
	b = append(b, noStrings+noArguments...)
	for i, p := range packages {
		for j, blocks := range p.functions {
			b = appendWords(b, len(blocks), i, j)
			for k := range blocks {
				b = order.AppendUint32(b, uint32(min(blocks[k].total, math.MaxUint32)))
			}
		}
	}
	return appendWords(append(b, counterMagic[:4]...), 0, segments, 0)
}

func appendWords(b []byte, words ...int) []byte {
	for _, w := range words {
		b = order.AppendUint32(b, uint32(w))
	}
	return b
}
