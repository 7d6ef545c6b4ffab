package mounts

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
)

// This package is linked into Go guests, where the initialization of debug/elf's imports would change their runs.

const elfMagic = "\x7fELF"

// The constants of elf(5).
const (
	elfClass64, emX8664                    = 2, 62
	ptLoad, ptDynamic, ptInterp            = 1, 2, 3
	dtNeeded, dtStrtab, dtRpath, dtRunpath = 1, 5, 15, 29
)

type elfHeader struct {
	Magic        [4]byte
	Class        byte
	_            [13]byte
	Machine      uint16
	_            [12]byte
	SegmentsAt   int64
	_            [16]byte
	SegmentCount uint16
}

type segment struct {
	Type, _                        uint32
	Offset, Address, _, Size, _, _ int64
}

// An object is what an executable or a library asks of the loader.
type object struct {
	loader             string
	needed, searchPath []string
}

// readObject's errors complete a sentence about the file.
func readObject(file string) (*object, error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, fmt.Errorf("cannot be read: %w", errors.Unwrap(err))
	}
	defer f.Close()
	var h elfHeader
	if !decode(f, 0, &h) || string(h.Magic[:]) != elfMagic {
		return nil, errors.New("is neither a Linux executable nor a script; begin a script with a line such as #!/usr/bin/env python3")
	}
	if h.Class != elfClass64 || h.Machine != emX8664 {
		return nil, errors.New("is built for another processor; use a build for x86-64")
	}
	segments := make([]segment, h.SegmentCount)
	if !decode(f, h.SegmentsAt, segments) {
		return nil, errors.New("is truncated; build or install it again")
	}
	o := new(object)
	for _, s := range segments {
		switch s.Type {
		case ptInterp:
			o.loader = textAt(f, s.Offset)
		case ptDynamic:
			o.readDynamic(f, s, segments)
		}
	}
	return o, nil
}

func (o *object) readDynamic(f io.ReaderAt, dynamic segment, segments []segment) {
	const entrySize, most = 16, 4096
	entries := make([]struct{ Tag, Value int64 }, min(uint64(dynamic.Size)/entrySize, most))
	if !decode(f, dynamic.Offset, entries) {
		return
	}
	var texts int64
	for _, e := range entries {
		for _, s := range segments {
			if e.Tag == dtStrtab && s.Type == ptLoad && s.Address <= e.Value && e.Value < s.Address+s.Size {
				texts = e.Value - s.Address + s.Offset
			}
		}
	}
	for _, e := range entries {
		switch e.Tag {
		case dtNeeded:
			o.needed = append(o.needed, textAt(f, texts+e.Value))
		case dtRpath, dtRunpath:
			o.searchPath = append(o.searchPath, strings.Split(textAt(f, texts+e.Value), ":")...)
		}
	}
}

func decode(f io.ReaderAt, off int64, into any) bool {
	return binary.Read(io.NewSectionReader(f, off, int64(binary.Size(into))), binary.LittleEndian, into) == nil
}

func textAt(f io.ReaderAt, off int64) string {
	b := make([]byte, 4096)
	n, _ := f.ReadAt(b, off) // it may end sooner
	text, _, _ := bytes.Cut(b[:n], []byte{0})
	return string(text)
}
