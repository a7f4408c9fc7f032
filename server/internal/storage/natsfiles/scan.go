package natsfiles

import (
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// A scan is what one stream's files contain, without the messages' data.
type scan struct {
	stream     string
	blocks     []block
	subjects   map[string][]uint64 // the sequences of the intact messages, ascending; replaced and deleted ones too
	tombstones map[uint64]bool
	last       uint64 // the sequence of the last intact message
	used       uint64 // the highest sequence of any intact record

	holes   []hole
	skips   []skip
	cutOff  bool     // the last block ends with an unfinished record, as after a crash
	damaged []string // a sentence for each damaged file

	listing *listing
	trusted bool // the inventory is intact

	index        index
	indexDamaged bool
	indexCurrent bool // nothing was written after it
}

type block struct {
	number int
	span   // of its intact messages
}

// end stands for the sequence after a hole that no message follows.
const end = math.MaxUint64

// A hole is a place where records may be missing, between two intact messages.
type hole struct {
	after, before uint64
	single        bool   // it is one record, going by its length
	claims        string // the subject that it seems to start with, or ""
}

// A skip is a run of sequences without a message. NATS leaves those too, when it drops deleted messages from its blocks.
type skip struct {
	span
	clean bool // it is between two adjacent records of one block
}

func scanStream(dir, stream string, v inventory, digest func([]byte)) (*scan, error) {
	s := &scan{stream: stream, listing: v.streams[stream], trusted: v.intact(), subjects: map[string][]uint64{}, tombstones: map[uint64]bool{}}
	file, err := os.ReadFile(filepath.Join(dir, indexFile(stream)))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	if err == nil {
		var intact bool
		s.index, intact = parseIndex(stream, file)
		s.indexDamaged = !intact
	}
	numbers, err := listBlocks(filepath.Join(dir, messagesDir(stream)))
	if err != nil {
		return nil, err
	}
	for i, n := range numbers {
		data, err := os.ReadFile(filepath.Join(dir, blockFile(stream, n)))
		if err != nil {
			return nil, err
		}
		digest(data)
		s.addBlock(n, data, i == len(numbers)-1)
		s.indexCurrent = s.index.ends(data) || s.indexCurrent && len(data) == 0
	}
	return s, nil
}

func listBlocks(dir string) (numbers []int, _ error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, e := range entries {
		number, isBlock := strings.CutSuffix(e.Name(), ".blk")
		if n, err := strconv.Atoi(number); isBlock && err == nil {
			numbers = append(numbers, n)
		}
	}
	slices.Sort(numbers)
	return numbers, err
}

func (s *scan) addBlock(n int, data []byte, isLast bool) {
	b := block{number: n, span: span{first: s.last + 1}}
	clean, damagedBytes := false, 0
	intact := func(r record) {
		seq := r.seq &^ (tombstoneBit | erasedBit)
		s.used = max(s.used, seq)
		if !r.isMessage() {
			s.tombstones[seq] = true
			return
		}
		if seq <= s.last { // the disk has put it in the place of something else
			s.holes = append(s.holes, hole{after: s.last, before: end})
			clean, damagedBytes = false, damagedBytes+len(r.data)+prefixBytes
			return
		}
		s.addMessage(s.refile(r).subject, seq, clean)
		clean = true
	}
	blockChecksummer(s.stream, n).split(data, intact, func(g gap) {
		if g.unfinished && isLast {
			s.cutOff = true
			return
		}
		r, length := claimed(g.bytes)
		s.holes = append(s.holes, hole{after: s.last, before: end, single: int(length&^headerBit) == len(g.bytes), claims: r.subject})
		clean, damagedBytes = false, damagedBytes+len(g.bytes)
	})
	b.last = s.last
	s.blocks = append(s.blocks, b)
	if damagedBytes > 0 {
		s.damaged = append(s.damaged, fmt.Sprintf("%s has %d damaged bytes.", blockFile(s.stream, n), damagedBytes))
	}
}

// refile corrects a flipped bit in the length of a message's subject. That moves the start of its data, which the checksum doesn't show.
func (s *scan) refile(r record) record {
	if r.header != nil || s.expects(r.subject, r.seq) {
		return r
	}
	both := r.subject + string(r.data[:min(len(r.data), subjectMax)])
	for bit := 1; bit < subjectMax; bit <<= 1 {
		if n := len(r.subject) ^ bit; n <= len(both) && s.expects(both[:n], r.seq) && validSubject.MatchString(both[:n]) {
			r.subject, r.data = both[:n], slices.Concat([]byte(r.subject), r.data)[n:]
			break
		}
	}
	return r
}

// expects reports whether a message can have a subject, as far as the witnesses know.
func (s *scan) expects(subject string, seq uint64) bool {
	if listed, known := s.listing.subjects[seq]; known {
		return listed == subject
	}
	if seq <= s.index.last && !s.index.dead(seq) {
		return s.index.counts[subject] > 0
	}
	return !s.trusted || !isListed(subject) || seq <= max(s.listing.entries[subject].seq, s.listing.purged(subject))
}

func (s *scan) addMessage(subject string, seq uint64, clean bool) {
	for i := len(s.holes) - 1; i >= 0 && s.holes[i].before == end; i-- {
		s.holes[i].before = seq
	}
	if seq > s.last+1 {
		s.skips = append(s.skips, skip{span{s.last + 1, seq - 1}, clean})
	}
	s.subjects[subject] = append(s.subjects[subject], seq)
	s.last = seq
}
