package modules

import (
	"encoding/binary"
	"slices"
)

// The sections that say which functions a module has (WebAssembly Core Specification, 5.5).
const (
	typeSection     = 1
	importSection   = 2
	functionSection = 3
	startSection    = 8
	elementSection  = 9 // the start section comes right before it
	codeSection     = 10
)

// noSignature is the type of a function without parameters and results.
var noSignature = []byte{0x60, 0, 0}

type section struct {
	id      byte
	content []byte
}

// count returns the number of items in a section that is a list.
func (s section) count() uint64 {
	count, _ := binary.Uvarint(s.content)
	return count
}

// with returns a section that is a list, with one more item at its end.
func (s section) with(item []byte) section {
	count, n := binary.Uvarint(s.content)
	return section{s.id, slices.Concat(binary.AppendUvarint(nil, count+1), s.content[n:], item)}
}

// sections splits a well-formed module.
func sections(module []byte) (all []section) {
	for at := wasmHeader; at < len(module); {
		size, n := binary.Uvarint(module[at+1:])
		from := at + 1 + n
		all = append(all, section{module[at], module[from : from+int(size)]})
		at = from + int(size)
	}
	return all
}

// withStart returns module with one more function, which runs when it is instantiated. The function comes last, so all others keep
// their indexes. It returns false if the module already has a start function, or lacks a section that Go's linker writes.
func withStart(module, body []byte) ([]byte, bool) {
	all := sections(module)
	counts := map[byte]uint64{}
	for _, s := range all {
		counts[s.id] = s.count()
	}
	if _, starts := counts[startSection]; starts {
		return nil, false
	}
	for _, id := range []byte{typeSection, functionSection, elementSection, codeSection} {
		if counts[id] == 0 {
			return nil, false
		}
	}
	index := counts[importSection] + counts[functionSection] // Go imports nothing but functions
	out := slices.Clone(module[:wasmHeader])
	for _, s := range all {
		switch s.id {
		case typeSection:
			s = s.with(noSignature)
		case functionSection:
			s = s.with(binary.AppendUvarint(nil, counts[typeSection]))
		case elementSection:
			out = appendSized(append(out, startSection), binary.AppendUvarint(nil, index))
		case codeSection:
			s = s.with(appendSized(nil, body))
		}
		out = appendSized(append(out, s.id), s.content)
	}
	return out, true
}

// appendSized appends the size of content, and then content.
func appendSized(out, content []byte) []byte {
	return append(binary.AppendUvarint(out, uint64(len(content))), content...)
}
