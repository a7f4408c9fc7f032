package natsfiles

import (
	"bytes"
	"encoding/binary"
	"sort"
)

// An index is what NATS knew about a stream at one moment. What was deleted then stays deleted. The zero index knows nothing.
type index struct {
	last     uint64         // the highest sequence that had been used
	counts   map[string]int // the live messages of each subject
	spans    []span         // one for each block with messages, in order
	deleted  map[uint64]bool
	checksum []byte // of the stream's last record
}

// A span is a range of sequences, with both ends.
type span struct{ first, last uint64 }

// dead reports whether the message with a sequence had been replaced or deleted.
func (x index) dead(seq uint64) bool {
	i := sort.Search(len(x.spans), func(i int) bool { return x.spans[i].last >= seq })
	return seq <= x.last && (i == len(x.spans) || seq < x.spans[i].first || x.deleted[seq])
}

// ends reports whether a block ends with the record that was the stream's last, so that nothing was written after the index.
func (x index) ends(block []byte) bool {
	return len(bytes.Trim(x.checksum, "\x00")) > 0 && bytes.HasSuffix(block, x.checksum)
}

const indexHeader = "\x0b\x04" // a magic number and the version

// parseIndex reports false for a file that is damaged. Its numbers are varints.
func parseIndex(stream string, file []byte) (x index, intact bool) {
	end := len(file) - checksumBytes
	if end < len(indexHeader) || !bytes.HasPrefix(file, []byte(indexHeader)) || !bytes.Equal(newChecksummer(stream).of(file[:end]), file[end:]) {
		return index{}, false
	}
	r := bytes.NewBuffer(file[len(indexHeader):end])
	// after skips some numbers, and returns the next one. The checksum rules out errors.
	after := func(skipped int) (n uint64) {
		for range skipped + 1 {
			n, _ = binary.ReadUvarint(r)
		}
		return n
	}
	x = index{counts: map[string]int{}, deleted: map[uint64]bool{}}
	x.last = after(4)    // messages, bytes, the first sequence and its time
	for range after(1) { // the last sequence's time
		subject := string(r.Next(int(after(0))))
		x.counts[subject] = int(after(0))
		after(1) // its first and last block
	}
	for range after(0) {
		first := after(2)   // the block's number and bytes
		last := after(1)    // the first sequence's time
		deleted := after(1) // the last sequence's time
		after(1)            // two counts of features that were never used
		if deleted > 0 {
			x.readDeleted(r)
		}
		if first <= last && last > 0 {
			x.spans = append(x.spans, span{first, last})
		}
	}
	after(0) // the last block's number
	x.checksum = bytes.Clone(r.Bytes())
	return x, len(x.checksum) == checksumBytes
}

// readDeleted reads a set of sequences, with little-endian numbers:
//
//	magic(1) version(1) nodes(4) size(4), and for each node: base(8) bitmap(256) height(2)
func (x index) readDeleted(r *bytes.Buffer) {
	const headerBytes, bitmapBytes = 10, 256
	le := binary.LittleEndian
	for range le.Uint32(r.Next(headerBytes)[2:]) {
		node := r.Next(8 + bitmapBytes + 2)
		base, bitmap := le.Uint64(node), node[8:]
		for bit := range uint64(8 * bitmapBytes) {
			if bitmap[bit/8]&(1<<(bit%8)) != 0 {
				x.deleted[base+bit] = true
			}
		}
	}
}
