package filestore

import (
	"bytes"
	"encoding/json"
	"errors"

	"github.com/nats-io/nats-server/v2/server/stree"
)

// A scan is what one stream's files contain.
type scan struct {
	Stream
	subjects   stree.SubjectTree[*history]
	tombstones map[uint64]bool
	lastSeq    uint64 // the highest sequence that has been used
	lastBlock  int    // 0 if there are no blocks

	exists        bool // the stream has a configuration or a block
	needsMeta     bool // its configuration is missing or damaged, or makes messages expire
	indexed       bool // NATS would use its index
	damagedBlocks []int
	repairBytes   int      // the size of the largest of them
	suspects      []record // what the damaged records claim to be
}

// A history is the messages of one subject whose bytes are still in the blocks.
type history struct {
	subject string
	seqs    []uint64 // ascending, and never empty
	purged  uint64   // the messages up to this sequence are deleted
	copy    []byte   // of the last message, as for entry.Copy
	deleted bool     // the last message is a deletion marker
}

func (h *history) last() uint64 { return h.seqs[len(h.seqs)-1] }

// count returns the number of messages up to a sequence that are not purged.
func (h *history) count(upTo uint64) (n int) {
	for _, seq := range h.seqs {
		if h.purged < seq && seq <= upTo {
			n++
		}
	}
	return n
}

// scan reads every record of a stream, and adds the damage to a report.
func (s *Snapshot) scan(stream Stream, report *Report) (*scan, error) {
	c := &scan{Stream: stream, tombstones: map[uint64]bool{}}
	meta, errMeta := s.read(stream.metaFile())
	sum, errSum := s.read(stream.metaSumFile())
	index, errIndex := s.read(stream.indexFile())
	if err := errors.Join(errMeta, errSum, errIndex); err != nil {
		return nil, err
	}
	for _, n := range s.blocks[stream.Name] {
		block, err := s.read(stream.blockFile(n))
		if err != nil {
			return nil, err
		}
		report.addGaps(stream.blockFile(n), c.addBlock(n, block)...)
		c.indexed = stream.indexIsCurrent(index, block)
	}
	c.exists = meta != nil || c.lastBlock > 0
	intact, expires := stream.checkMeta(meta, sum)
	c.needsMeta = !intact || expires
	if !intact && c.lastSeq > 0 {
		report.addGaps(stream.metaFile(), gap{bytes: meta, unfinished: json.Valid(meta)}) // a kill can come between it and its checksum
	}
	return c, nil
}

func (c *scan) addBlock(n int, block []byte) []gap {
	c.lastBlock = n
	records, gaps := blockChecksummer(c.Name, n).split(block)
	for _, r := range records {
		c.add(r)
	}
	if len(gaps) > 0 {
		c.damagedBlocks = append(c.damagedBlocks, n)
		c.repairBytes = max(c.repairBytes, len(block))
	}
	for _, g := range gaps {
		r, _ := claimed(g.bytes)
		plausible := r.subject != "" && r.seq <= c.lastSeq+1
		if plausible && !g.unfinished {
			c.suspects = append(c.suspects, r)
		}
	}
	return gaps
}

func (c *scan) add(r record) {
	seq := r.seq &^ (tombstoneBit | erasedBit)
	c.lastSeq = max(c.lastSeq, seq)
	if !r.isMessage() {
		c.tombstones[seq] = true
		return
	}
	h := c.history(r.subject)
	if h == nil {
		h = &history{subject: r.subject}
		c.subjects.Insert([]byte(r.subject), h)
	}
	h.seqs = append(h.seqs, seq)
	if c.Documents && c.Lists(r.subject) {
		h.copy = copyOf(r.data)
		h.deleted = bytes.Contains(r.header, []byte("KV-Operation:"))
	}
}

// history returns nil for a subject without messages.
func (c *scan) history(subject string) *history {
	if h, ok := c.subjects.Find([]byte(subject)); ok {
		return *h
	}
	return nil
}

func (c *scan) histories(filter string) (found []*history) {
	c.subjects.Match([]byte(filter), func(_ []byte, h **history) { found = append(found, *h) })
	return found
}

// markPurged works out which messages are deleted, and returns those among them that have no tombstone. NATS would revive these when it
// rebuilds its index. A subject is only ever purged from its start, so a tombstone also covers the subject's earlier messages.
func (c *scan) markPurged(purges []entry) (unmarked []uint64) {
	for _, purge := range purges {
		for _, h := range c.histories(purge.Subject) {
			h.purged = max(h.purged, purge.Seq)
		}
	}
	for _, h := range c.histories(">") {
		for _, seq := range h.seqs {
			if c.tombstones[seq] {
				h.purged = max(h.purged, seq)
			}
		}
		for _, seq := range h.seqs {
			if seq <= h.purged && !c.tombstones[seq] {
				unmarked = append(unmarked, seq)
			}
		}
	}
	return unmarked
}

// lacks reports whether a message that an entry lists is gone without having been replaced or deleted.
func (c *scan) lacks(e entry) bool {
	h := c.history(e.Subject)
	switch {
	case c.tombstones[e.Seq]:
		return false
	case h == nil:
		return true
	case c.Documents || h.purged >= e.Seq:
		return h.last() < e.Seq && h.purged < e.Seq
	}
	return h.count(e.Seq) < e.Count
}
