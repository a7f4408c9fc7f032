package cassandra

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/sstable"
)

// A storage is a node's memtable and SSTables. The cells of an SSTable never change, so copies of a node share them.
type storage struct {
	sstable.Store
	files    []int // for each of Tables, the file that holds it; 0: it has none of its own
	lastFile int
	obsolete []int // files to delete at the next save
}

// ownFileFrom is the number of cells from which an SSTable gets a file of its own, which is written once. Smaller ones are rewritten
// together at each flush.
const ownFileFrom = 1000

// A manifest lists the SSTables once any of them has had a file of its own. It then replaces the record diskTables.
type manifest struct {
	Tables   []sstable.Table // without cells where there is a file
	Files    []int
	LastFile int
}

func fileName(file int) string { return "sstable " + strconv.Itoa(file) }

// load reads the SSTables from a disk, and replays the commit log into the memtable.
func load(disk *engine.Disk) (s storage) {
	var m manifest
	if !disk.Get(diskManifest, &m) {
		disk.Get(diskTables, &m.Tables)
		m.Files = make([]int, len(m.Tables))
	}
	s.Tables, s.files, s.lastFile = m.Tables, m.Files, m.LastFile
	for i, file := range s.files {
		if file != 0 {
			disk.Get(fileName(file), &s.Tables[i].Cells)
		}
	}
	for _, cells := range engine.Records[[]sstable.Cell](disk, diskLog) {
		for _, c := range cells {
			s.Write(c)
		}
	}
	return s
}

// save persists the SSTables. New files precede the manifest and deletions follow it, since a crash can tear the batch.
func (s *storage) save(out *engine.Out) {
	listed := slices.Clone(s.Tables)
	for i, t := range s.Tables {
		if s.files[i] == 0 && len(t.Cells) >= ownFileFrom {
			s.lastFile++
			s.files[i] = s.lastFile
			out.Persist(fileName(s.lastFile), t.Cells)
		}
		if s.files[i] != 0 {
			listed[i].Cells = nil
		}
	}
	if s.lastFile == 0 {
		out.Persist(diskTables, listed)
		return
	}
	out.Persist(diskManifest, manifest{listed, s.files, s.lastFile})
	for _, file := range s.obsolete {
		out.Persist(fileName(file), []sstable.Cell(nil))
	}
	s.obsolete = nil
}

// flush turns the memtable into the newest SSTable, and returns its number of cells.
func (s *storage) flush() int {
	t, some := s.Compact(0, sstable.Filters{}, func(sstable.Cell) bool { return false })
	if some {
		s.files = append([]int{0}, s.files...)
	}
	return len(t.Cells)
}

// replace removes the SSTables at these positions, and adds a newest one with the cells, if there are any.
func (s *storage) replace(positions []int, cells []sstable.Cell) {
	tables, files := s.Tables, s.files
	s.Tables, s.files = nil, nil
	if len(cells) > 0 {
		s.Tables, s.files = []sstable.Table{{Cells: cells}}, []int{0}
	}
	for i, t := range tables {
		if !slices.Contains(positions, i) {
			s.Tables, s.files = append(s.Tables, t), append(s.files, files[i])
		} else if files[i] != 0 {
			s.obsolete = append(s.obsolete, files[i])
		}
	}
}

// erase removes cells from the memtable and from every SSTable.
func (s *storage) erase(covered func(sstable.Cell) bool) {
	s.Memtable = slices.DeleteFunc(s.Memtable, covered)
	for i := range s.Tables {
		if t := &s.Tables[i]; slices.ContainsFunc(t.Cells, covered) {
			t.Cells = slices.DeleteFunc(slices.Clone(t.Cells), covered)
			if s.files[i] != 0 {
				s.obsolete, s.files[i] = append(s.obsolete, s.files[i]), 0
			}
		}
	}
}

// CopyCanon implements canon.Copier.
func (s *storage) CopyCanon(dst any) {
	c := dst.(*storage)
	c.Memtable, c.Tables, c.files = slices.Clone(s.Memtable), slices.Clone(s.Tables), slices.Clone(s.files)
}

// AppendCanon implements canon.Appender. Between steps obsolete is empty.
func (s *storage) AppendCanon(b []byte) []byte {
	b = appendCells(appendNumber(appendNumber(b, int64(s.lastFile)), int64(len(s.Tables))), s.Memtable)
	for i, t := range s.Tables {
		b = appendCells(appendNumber(b, int64(s.files[i])), t.Cells)
	}
	return b
}

func appendCells(b []byte, cells []sstable.Cell) []byte {
	b = appendNumber(b, int64(len(cells)))
	for _, c := range cells {
		for _, text := range [...]string{c.Row, c.Column, c.Value} {
			b = append(appendNumber(b, int64(len(text))), text...)
		}
		if b = append(appendNumber(b, c.Stamp), 0); c.Deleted {
			b[len(b)-1] = 1
		}
	}
	return b
}

// appendNumber appends a varint.
func appendNumber(b []byte, n int64) []byte {
	u := uint64(n)
	for ; u >= 0x80; u >>= 7 {
		b = append(b, byte(u)|0x80)
	}
	return append(b, byte(u))
}
