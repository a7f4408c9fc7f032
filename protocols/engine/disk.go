package engine

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine/canon"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/engine/say"
)

// A Disk is what a crash leaves: values under keys, and logs of records, each as its canonical bytes.
type Disk struct {
	files  []file  // in the order of their creation, so that a new one moves no other
	sorted []int32 // positions in files: values first, then logs, each by key
	table  *canon.Table
	scope  string // of the embedded engine that reads it; what it reads bears it
}

// A file is what lies under one key: a value, or a log. The two have keys of their own.
type file struct {
	key   string
	isLog bool
	value []byte
	log   records
}

// records are one log: all its bytes in one piece, so that a long log is nothing to the garbage collector.
type records struct {
	bytes []byte
	ends  []uint32 // where each record ends
	begin uint32   // where the first one begins: what is before was dropped
}

func (r *records) len() int { return len(r.ends) }

func (r *records) at(i int) []byte {
	begin := r.begin
	if i > 0 {
		begin = r.ends[i-1]
	}
	return r.bytes[begin:r.ends[i]:r.ends[i]]
}

func (r *records) append(b []byte) {
	r.bytes = append(double(r.bytes, len(b)), b...)
	r.ends = append(double(r.ends, 1), uint32(len(r.bytes)))
}

// double makes room for n more by doubling: append grows long slices by a quarter, which copies a log five times over.
func double[S ~[]E, E any](s S, n int) S {
	if cap(s)-len(s) < n {
		return slices.Grow(s, max(n, len(s)))
	}
	return s
}

// truncate keeps the first n records. What was behind them may be shared with a copy, and is not written over.
func (r *records) truncate(n int) {
	if n >= len(r.ends) {
		return
	}
	end := r.begin
	if n > 0 {
		end = r.ends[n-1]
	}
	r.bytes, r.ends = r.bytes[:end:end], r.ends[:n:n]
}

// dropFirst forgets the first n records, and their bytes once they are most of all.
func (r *records) dropFirst(n int) {
	if n = min(n, len(r.ends)); n == 0 {
		return
	}
	r.begin, r.ends = r.ends[n-1], r.ends[n:]
	if int(r.begin) > len(r.bytes)/2 {
		kept := records{}
		for i := range r.ends {
			kept.append(r.at(i))
		}
		*r = kept
	}
}

// clip takes the room behind a log from it, so that a copy may have all of it in common: whoever appends first moves away.
func (r *records) clip() { r.bytes, r.ends = slices.Clip(r.bytes), slices.Clip(r.ends) }

// NewDisk is an empty disk for values of plain types.
func NewDisk(t *canon.Table) *Disk { return &Disk{table: t} }

// at is where a value or log is in sorted, or belongs.
func (d *Disk) at(key string, isLog bool) (at int, has bool) {
	low, high := 0, len(d.files)
	for low < high {
		mid := (low + high) / 2
		switch f := &d.files[d.sorted[mid]]; {
		case f.isLog == isLog && f.key == key:
			return mid, true
		case f.isLog == isLog && f.key < key, isLog && !f.isLog:
			low = mid + 1
		default:
			high = mid
		}
	}
	return low, false
}

// find is the value or log under a key, nil for none.
func (d *Disk) find(key string, isLog bool) *file {
	if i, has := d.at(key, isLog); has {
		return &d.files[d.sorted[i]]
	}
	return nil
}

// open is the value or log under a key, an empty one where there was none.
func (d *Disk) open(key string, isLog bool) *file {
	i, has := d.at(key, isLog)
	if !has {
		d.sorted = order.Insert(d.sorted, i, int32(len(d.files)))
		d.files = append(d.files, file{key: key, isLog: isLog})
	}
	return &d.files[d.sorted[i]]
}

// log is the log under a key, an empty one for none.
func (d *Disk) log(key string) *records {
	if f := d.find(key, true); f != nil {
		return &f.log
	}
	return &records{}
}

// Get reads the value under key into *p, which has the type that was written; false when there is none.
func (d *Disk) Get(key string, p any) bool {
	f := d.find(d.scope+key, false)
	if f == nil {
		return false
	}
	if err := d.table.LoadAny(f.value, p); err != nil {
		panic(say.Sprintf("engine: disk value %q is not of type %T: %v", key, p, err))
	}
	return true
}

// Empty tells whether nothing was ever written.
func (d *Disk) Empty() bool {
	for i := range d.files {
		if strings.HasPrefix(d.files[i].key, d.scope) {
			return false
		}
	}
	return true
}

// Records reads a log, whose records have type T.
func Records[T any](d *Disk, log string) []T {
	r := d.log(d.scope + log)
	ts := make([]T, r.len())
	for i := range ts {
		if err := d.table.LoadAny(r.at(i), &ts[i]); err != nil {
			panic(say.Sprintf("engine: record %d of log %q is not of type %T: %v", i, log, ts[i], err))
		}
	}
	return ts
}

// under is the disk as an embedded engine reads it: what was written in a scope.
func (d *Disk) under(scope string) *Disk {
	part := *d
	part.scope += scope
	return &part
}

// The kernel's side of a Disk.

// Len is how many records a log has.
func (d *Disk) Len(log string) int { return d.log(log).len() }

// Apply makes one write take effect: Persist with b, which the disk keeps; Append with b, which it copies; Truncate and
// DropFirst with n.
func (d *Disk) Apply(k EffectKind, key string, b []byte, n int) {
	f := d.open(key, k != Persist)
	switch k {
	case Persist:
		f.value = b
	case Append:
		f.log.append(b)
	case Truncate:
		f.log.truncate(n)
	case DropFirst:
		f.log.dropFirst(n)
	}
}

// Clone copies the disk; what lies on it is shared, since it never changes.
func (d *Disk) Clone() *Disk {
	files := slices.Clone(d.files)
	for i := range files {
		files[i].log.clip() // the room for more records stays with the original
	}
	return &Disk{files: files, sorted: slices.Clone(d.sorted), table: d.table}
}

// AppendCanon appends the canonical encoding of all that lies on the disk.
func (d *Disk) AppendCanon(b []byte) []byte {
	for _, i := range d.sorted {
		f := &d.files[i]
		if !f.isLog {
			b = appendChunk(appendChunk(append(b, 1), []byte(f.key)), f.value)
			continue
		}
		b = appendChunk(append(b, 2), []byte(f.key))
		for i := range f.log.len() {
			b = appendChunk(append(b, 3), f.log.at(i))
		}
	}
	return append(b, 0)
}

// Bytes is how much lies on the disk.
func (d *Disk) Bytes() int {
	n := 0
	for i := range d.files {
		f := &d.files[i]
		n += len(f.key) + len(f.value) + len(f.log.bytes) - int(f.log.begin)
	}
	return n
}

func appendChunk(b, chunk []byte) []byte {
	n := len(chunk)
	for ; n >= 0x80; n >>= 7 {
		b = append(b, byte(n)|0x80)
	}
	return append(append(b, byte(n)), chunk...)
}
