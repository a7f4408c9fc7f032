package modules

import (
	"bytes"
	"encoding/binary"
)

// funcName is the offset, in a function's entry, of its name's offset in the table of names.
const funcName = 4

// name returns the name of the function whose entry is at a position in memory. table is the position of the names.
func (d *image) name(table, entry int) []byte {
	name, _, _ := bytes.Cut(d.memory[table+int(d.offset(entry+funcName)):], []byte{0})
	return name
}

// shareNames gives one name to all functions that a stack trace can't tell apart, and clears the others. A trace then omits inlined calls
// of those. entries are the functions' positions in memory, and table that of the names.
func (d *image) shareNames(table int, entries []int) {
	shared := map[string]uint32{}
	var unused [][]byte
	for _, f := range entries {
		offset := d.offset(f + funcName)
		name := d.name(table, f)
		from, to := unsaid(name)
		key := string(name[:from]) + string(name[to:])
		if first, ok := shared[key]; !ok {
			shared[key] = offset
		} else if first != offset {
			binary.LittleEndian.PutUint32(d.memory[f+funcName:], first)
			unused = append(unused, name)
		}
	}
	for _, name := range unused {
		clear(name)
	}
}
