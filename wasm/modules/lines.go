package modules

import (
	"bytes"
	"encoding/binary"
	"errors"
)

// A module made by the Go toolchain says of each instruction from which line of which file it is, for stack traces alone. No
// linker flag leaves that out, nor which arguments a trace could print, where a thread could be stopped (there is one, and it is
// not), and names that traces leave out. It is a twelfth of what a reader downloads. dropLines takes it out: a trace then has the
// names of functions, and "?" for their lines.
//
// The runtime finds these tables through a header in the module's data (runtime.pcHeader), and for each function an entry
// (runtime._func) that says where its tables begin; 0 stands for none. Tables are shared: what another one needs stays.

// The layout of Go 1.20 to 1.27. Offsets are in bytes.
const (
	headMagic  = "\xf1\xff\xff\xff\x00\x00\x01\x08" // version, padding, size of an instruction and of a pointer
	headFuncs  = 8                                  // number of functions
	headNames  = 32                                 // from here to their names
	headFiles  = 40                                 // to which files there are, and their names
	headTables = 56                                 // from here to the tables
	headList   = 64                                 // and to the list of functions

	funcStack  = 16 // the table of stack depths
	funcFile   = 20
	funcLine   = 24
	funcData   = 28 // how many tables more there are
	funcUnit   = 32 // which of the files are its package's
	funcBegins = 36 // the line on which it begins
	funcMore   = 43 // how many offsets of other data follow these tables
	funcSize   = 44 // and then these tables

	// Among the tables and the other data (internal/abi, symtab.go):
	tableUnsafe   = 0
	tableInlined  = 2
	tableArgsLive = 3
	dataInlined   = 3
	dataArgs      = 5
	dataArgsLive  = 6
	dataNone      = 1<<32 - 1
)

// errLayout is what a module of another toolchain comes to.
var errLayout = errors.New("modules: unrecognized layout of the module's line tables")

// dropLines clears the data that only the lines and arguments of stack traces need.
func dropLines(data *image) error {
	head := data.find([]byte(headMagic))
	if head < 0 {
		return errLayout
	}
	n := int(data.number(head + headFuncs))
	names, files := head+int(data.number(head+headNames)), head+int(data.number(head+headFiles))
	tables, list := head+int(data.number(head+headTables)), head+int(data.number(head+headList))
	if n <= 0 || names <= head || files <= names || tables < files || list <= tables || list+8*n > len(data.memory) {
		return errLayout
	}
	drop, keep := make([]bool, list-tables), make([]bool, list-tables)
	var entries []int
	for i := range n {
		f := list + int(data.offset(list+8*i+4))
		if f+funcSize > len(data.memory) {
			return errLayout
		}
		entries = append(entries, f)
		data.mark(keep, tables, data.offset(f+funcStack))
		hidden := isHidden(data.name(names, f))
		count := int(data.offset(f + funcData))
		for t := range count {
			at := f + funcSize + 4*t
			if t == tableUnsafe || t == tableArgsLive || t == tableInlined && hidden {
				data.mark(drop, tables, data.offset(at))
				clear(data.memory[at : at+4])
			}
			data.mark(keep, tables, data.offset(at))
		}
		data.mark(drop, tables, data.offset(f+funcFile))
		data.mark(drop, tables, data.offset(f+funcLine))
		clear(data.memory[f+funcFile : f+funcLine+4])
		clear(data.memory[f+funcUnit : f+funcBegins+4])
	}
	data.dropInlinedCalls(head, entries) // it needs all offsets of other data
	for _, f := range entries {
		for _, kind := range []int{dataArgs, dataArgsLive} {
			if at, ok := data.otherData(f, kind); ok {
				binary.LittleEndian.PutUint32(data.memory[at:], dataNone)
			}
		}
	}
	clear(data.memory[files:tables])
	for name := range bytes.SplitSeq(data.memory[names:files], []byte{0}) {
		from, to := unsaid(name)
		copy(name[from:to], bytes.Repeat([]byte{'.'}, to-from))
	}
	data.shareNames(names, entries)
	for i := range drop {
		if drop[i] && !keep[i] {
			data.memory[tables+i] = 0
		}
	}
	return nil
}

// unsaid is the part of a function's name that no trace shows: which types a generic one is made for, and what the runtime's own
// are called (runtime.showfuncinfo), but for the one by which a panic is recognized.
func unsaid(name []byte) (from, to int) {
	if isHidden(name) {
		return len(runtimePrefix), len(name)
	}
	if generated := "type:.eq."; bytes.HasPrefix(name, []byte(generated)) {
		return len(generated), len(name)
	}
	if from, to = bytes.IndexByte(name, '['), bytes.LastIndexByte(name, ']'); from < 0 || to < from {
		return 0, 0
	}
	return from + 1, to
}

const runtimePrefix = "runtime."

// isHidden reports whether a function is one of the runtime's own, which traces leave out.
func isHidden(name []byte) bool {
	own, ok := bytes.CutPrefix(name, []byte(runtimePrefix))
	return ok && len(own) > 0 && (own[0] < 'A' || own[0] > 'Z') && string(own) != "gopanic"
}

// mark marks a table: pairs of numbers, up to the first that begins with 0, but for the first.
func (d *image) mark(bytes []bool, tables int, offset uint32) {
	if offset == 0 {
		return
	}
	at := tables + int(offset)
	for first := true; ; first = false {
		value, n := binary.Uvarint(d.memory[at:])
		last := value == 0 && !first
		if !last {
			_, m := binary.Uvarint(d.memory[at+n:])
			n += m
		}
		for i := range n {
			bytes[at+i-tables] = true
		}
		if at += n; last {
			return
		}
	}
}
