package modules

import (
	"encoding/binary"
	"slices"
)

// A function with inlined calls has a tree of them, by which a stack trace shows each as a frame. Traces leave out the
// runtime's own functions, so their trees can go. That pays for inlining in the runtime, whose code is no larger for it.

// The layout of runtime.moduledata and runtime.inlinedCall in Go 1.27. Offsets and sizes are in bytes.
const (
	moduleOther = 43 * 8 // the address to which the offsets of functions' other data are relative

	callPadding = 1 // three bytes of zeros
	callName    = 4 // the offset of the callee's name in the table of names
	callSize    = 16
)

// otherData returns the position of the offset of a function's data of a kind. It reports false if there is none.
func (d *image) otherData(entry, kind int) (at int, ok bool) {
	at = entry + funcSize + 4*(int(d.offset(entry+funcData))+kind)
	return at, kind < int(d.memory[entry+funcMore]) && d.offset(at) != dataNone
}

// dropInlinedCalls unlinks the trees of the runtime's own functions, and clears them if the layout is familiar. entries are the
// positions of all functions, and head that of their header.
func (d *image) dropInlinedCalls(head int, entries []int) {
	names, namesEnd := head+int(d.number(head+headNames)), head+int(d.number(head+headFiles))
	var starts, trees []int // offsets of all other data, and of the trees to drop
	for _, f := range entries {
		for kind := range int(d.memory[f+funcMore]) {
			at, ok := d.otherData(f, kind)
			if !ok {
				continue
			}
			starts = append(starts, int(d.offset(at)))
			if kind == dataInlined && isHidden(d.name(names, f)) {
				trees = append(trees, int(d.offset(at)))
				binary.LittleEndian.PutUint32(d.memory[at:], dataNone)
			}
		}
	}
	module := d.moduleData(head)
	if module < 0 || !d.has(module+moduleOther, 8) {
		return
	}
	base := int(d.number(module + moduleOther))
	slices.Sort(starts)
	var unused [][]byte
	for _, from := range trees {
		next, _ := slices.BinarySearch(starts, from+1) // a tree ends where the next data begins
		if next == len(starts) {
			continue
		}
		size := (starts[next] - from) / callSize * callSize
		if !d.has(base+from, size) || !isTree(d.memory[base+from:][:size], d.memory[names:namesEnd]) {
			return
		}
		unused = append(unused, d.memory[base+from:][:size])
	}
	for _, tree := range unused {
		clear(tree)
	}
}

// isTree reports whether b consists of inlined calls, each of which refers to the start of a name.
func isTree(b, names []byte) bool {
	for call := range slices.Chunk(b, callSize) {
		name := int(binary.LittleEndian.Uint32(call[callName:]))
		padded := string(call[callPadding:callName]) == "\x00\x00\x00"
		named := name < len(names) && (name == 0 || names[name-1] == 0)
		if !padded || !named {
			return false
		}
	}
	return len(b) > 0
}
