//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"debug/elf"
	"encoding/binary"
	"slices"

	"github.com/go-delve/delve/pkg/dwarf/frame"

	"distsim/internal/guests/system/linux"
)

// code is what the tracer knows about executable files.
type code struct {
	files map[linux.File]*symbols
	notes map[string][]uint64 // see randomSites
}

// symbols are the tables of an ELF file that tell where its functions are. Any may be missing.
type symbols struct {
	segments  []*elf.Prog
	frames    frame.FrameDescriptionEntries
	functions []elf.Symbol
}

func (c *code) symbolsOf(f linux.File) *symbols {
	if c.files == nil {
		c.files = map[linux.File]*symbols{}
	}
	if c.files[f] == nil {
		c.files[f] = new(symbols)
		c.files[f].read(f)
	}
	return c.files[f]
}

func (s *symbols) read(f linux.File) {
	defer func() { _ = recover() }() // package frame panics at tables that it does not understand
	x, err := elf.NewFile(f)
	if err != nil {
		return
	}
	static, _ := x.Symbols()
	dynamic, _ := x.DynamicSymbols()
	s.segments = x.Progs
	isOther := func(y elf.Symbol) bool { return elf.ST_TYPE(y.Info) != elf.STT_FUNC }
	s.functions = slices.DeleteFunc(append(static, dynamic...), isOther)
	if section := x.Section(".eh_frame"); section != nil {
		data, _ := section.Data()
		frames, _ := frame.Parse(data, binary.LittleEndian, 0, 8, section.Addr)
		s.frames = frames.Append(nil) // which sorts them
	}
}

// address turns an offset in the file into an address of its tables; 0 if it is not loaded.
func (s *symbols) address(off uint64) uint64 {
	loads := func(p *elf.Prog) bool { return p.Type == elf.PT_LOAD && off-p.Off < p.Filesz }
	if p := find(s.segments, loads); p != nil {
		return off - p.Off + p.Vaddr
	}
	return 0
}

// function returns the zero symbol if none has the address.
func (s *symbols) function(address uint64) elf.Symbol {
	if i := slices.IndexFunc(s.functions, func(y elf.Symbol) bool { return address-y.Value < y.Size }); i >= 0 {
		return s.functions[i]
	}
	return elf.Symbol{}
}

// start returns where the function with an address begins, or 0.
func (s *symbols) start(address uint64) uint64 {
	if entry, err := s.frames.FDEForPC(address); err == nil {
		return entry.Begin()
	}
	return s.function(address).Value
}

// rules says how to find the caller's registers at an address, or returns nil.
func (s *symbols) rules(address uint64) *frame.FrameContext {
	defer func() { _ = recover() }() // as in read
	if entry, err := s.frames.FDEForPC(address); err == nil {
		if rules, err := entry.EstablishFrame(address); err == nil {
			return rules
		}
	}
	return nil
}
