package modules

import (
	"encoding/binary"
	"slices"
)

// The runtime finds the function at an address through three columns of rising numbers, and each function's entry repeats its address.
// Such numbers compress badly. The delta pass stores their differences instead, and gives the module a start function that adds them up
// again. Invariant: after instantiation, and so before any Go code runs, memory holds the same bytes as without the pass.

// The layout of runtime.moduledata, runtime.functab and runtime.findfuncbucket. Offsets and sizes are in bytes.
const (
	moduleList    = 16 * 8 // the address of the list of functions
	moduleBuckets = 19 * 8 // the address of the buckets, which index that list
	moduleMinPC   = 20 * 8
	moduleMaxPC   = 21 * 8
	moduleSize    = 22 * 8 // as far as the pass reads it

	rowAddress = 0 // in a row of the list: the function's address, which is also the first number of its entry
	rowEntry   = 4 // the offset of that entry from the list
	rowSize    = 8

	bucketSize = 20   // it begins with the index of a row
	bucketSpan = 4096 // the range of addresses that one bucket covers

	numberSize = 4
)

// A column is count 32-bit numbers in memory, from the address first on and stride bytes apart. Invariant: count >= 2.
type column struct{ first, count, stride int }

func (c column) at(i int) int { return c.first + i*c.stride }

// funcTables are the columns that the pass encodes. Invariant: they and the functions' entries are inside the image, and no two of their
// numbers overlap.
type funcTables struct {
	list                        int // its address
	addresses, entries, buckets column
}

func (t funcTables) columns() []column { return []column{t.addresses, t.entries, t.buckets} }

// withDeltas applies the delta pass. A module whose layout is unfamiliar stays as it is: it still works, and a test reports the lost saving.
func withDeltas(module []byte) []byte {
	data, err := segments(module)
	if err != nil {
		return module
	}
	tables, ok := findFuncTables(data)
	if !ok {
		return module
	}
	tables.encode(data)
	restoring, ok := withStart(data.merged(module), tables.decoder())
	if !ok {
		return module
	}
	return restoring
}

// findFuncTables returns false unless the tables are where and what the layout says.
func findFuncTables(data *image) (funcTables, bool) {
	head := data.find([]byte(headMagic))
	if head < 0 || !data.has(head, headList+8) {
		return funcTables{}, false
	}
	module := data.moduleData(head)
	if module < 0 || !data.has(module, moduleSize) {
		return funcTables{}, false
	}
	list, functions := head+int(data.number(head+headList)), int(data.number(head+headFuncs))
	buckets := int((data.number(module+moduleMaxPC) - data.number(module+moduleMinPC)) / bucketSpan)
	t := funcTables{
		list:      list,
		addresses: column{list + rowAddress, functions, rowSize},
		entries:   column{list + rowEntry, functions, rowSize},
		buckets:   column{int(data.number(module + moduleBuckets)), buckets, bucketSize},
	}
	sameList := data.number(module+moduleList) == uint64(list)
	return t, sameList && t.valid(data)
}

// moduleData returns the address of runtime.moduledata, or -1. It begins with the addresses of the header and of the functions' names.
func (d *image) moduleData(head int) int {
	names := uint64(head) + d.number(head+headNames)
	return d.find(binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(nil, uint64(head)), names))
}

// valid checks the invariant of funcTables, and that the numbers are as predictable as the pass assumes.
func (t funcTables) valid(data *image) bool {
	for _, c := range t.columns() {
		if !data.rises(c) {
			return false
		}
	}
	free := t.addresses.at(t.addresses.count) // the entries follow the list, and the buckets follow them
	for i := range t.entries.count {
		entry := t.entry(data, i)
		if entry < free || !data.has(entry, numberSize) {
			return false
		}
		if data.offset(entry) != data.offset(t.addresses.at(i)) {
			return false
		}
		free = entry + numberSize
	}
	return t.buckets.first >= free
}

// entry returns the address of the entry of the function in row i. The column entries must not be encoded yet.
func (t funcTables) entry(data *image, i int) int { return t.list + int(data.offset(t.entries.at(i))) }

// has reports whether the image has size bytes at an address.
func (d *image) has(at, size int) bool { return at >= 0 && size <= len(d.memory)-at }

// rises reports whether a column is inside the image, has at least two numbers, and never falls.
func (d *image) rises(c column) bool {
	if c.count < 2 || c.count > len(d.memory) || !d.has(c.first, (c.count-1)*c.stride+numberSize) {
		return false
	}
	for i := 1; i < c.count; i++ {
		if d.offset(c.at(i)) < d.offset(c.at(i-1)) {
			return false
		}
	}
	return true
}

// encode clears the address in each function's entry, and replaces each number of a column but the first with its distance from the
// previous one.
func (t funcTables) encode(data *image) {
	for i := range t.entries.count {
		binary.LittleEndian.PutUint32(data.memory[t.entry(data, i):], 0)
	}
	for _, c := range t.columns() {
		for i := c.count - 1; i > 0; i-- {
			delta := data.offset(c.at(i)) - data.offset(c.at(i-1))
			binary.LittleEndian.PutUint32(data.memory[c.at(i):], delta)
		}
	}
}

// decoder returns the body of a WebAssembly function that undoes encode, in the reverse order.
func (t funcTables) decoder() []byte {
	body := slices.Clone(oneLocal)
	for _, c := range t.columns() {
		allButLast := column{c.first, c.count - 1, c.stride}
		sum := add(load(cursor, 0), load(cursor, c.stride))
		body = append(body, forEach(allButLast, store(cursor, c.stride, sum))...)
	}
	rows := column{t.list, t.entries.count, rowSize}
	entry := add(constant(t.list), load(cursor, rowEntry))
	body = append(body, forEach(rows, store(entry, 0, load(cursor, rowAddress)))...)
	return append(body, end)
}
