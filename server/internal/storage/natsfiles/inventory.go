package natsfiles

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io"
	"strings"
)

// An inventory lists the length of each log, the revision of each document, and what was purged. A write was recorded after NATS had
// synced it, and a purge before NATS started it. So an inventory can be behind, but never lists more than the streams should have.
type inventory struct {
	streams map[string]*listing
	lines   int  // the intact ones
	damaged bool // a line fails its checksum
}

func (v inventory) intact() bool { return v.lines > 0 && !v.damaged }

// A listing is the inventory of one stream.
type listing struct {
	entries  map[string]entry  // the last one for each subject
	purges   map[string][]line // by the part of their filter before the first wildcard
	subjects map[uint64]string // of the messages whose lines remain
	last     uint64            // the highest sequence that it names
}

// An entry is the state of one subject.
type entry struct {
	seq    uint64 // of its last message
	count  int    // of its messages, for a log or votes
	lost   bool   // a repair found it damaged, and left what remained of it in place
	copyAt int64  // the offset of its line, or 0 if that has no copy
}

// A line of the file is a newline, the CRC-32 of some JSON in hexadecimal, a space, and the JSON.
type line struct {
	Stream  string `json:"stream"`
	Subject string `json:"subject"` // a filter, for a purge
	Seq     uint64 `json:"seq"`     // of the last message, or the last one that a purge covers
	Purge   bool   `json:"purge"`
	Count   int    `json:"count"`
	Copy    []byte `json:"copy"`    // a document's value; nil if it has more than 2 KiB
	Deleted bool   `json:"deleted"` // the document is a deletion marker
	Lost    bool   `json:"lost"`
}

func parseLine(text []byte) (l line, intact bool) {
	sum, text, _ := bytes.Cut(bytes.TrimSuffix(text, []byte("\n")), []byte(" "))
	return l, string(sum) == fmt.Sprintf("%08x", crc32.ChecksumIEEE(text)) && json.Unmarshal(text, &l) == nil
}

func parseInventory(file io.Reader) (inventory, error) {
	v := inventory{streams: map[string]*listing{}}
	for _, stream := range []string{Logs, Rooms, Coursework, Builds} {
		v.streams[stream] = &listing{entries: map[string]entry{}, purges: map[string][]line{}, subjects: map[uint64]string{}}
	}
	r := bufio.NewReader(file)
	for offset := int64(0); ; {
		text, err := r.ReadBytes('\n')
		if err != nil && err != io.EOF {
			return v, err
		}
		switch l, intact := parseLine(text); {
		case intact && v.streams[l.Stream] != nil:
			v.lines++
			v.streams[l.Stream].add(l, offset)
		case offset > 0 || len(text) > 0 && text[0] != '\n':
			v.damaged = true
		}
		if err == io.EOF {
			return v, nil
		}
		offset += int64(len(text))
	}
}

func (s *listing) add(l line, offset int64) {
	s.last = max(s.last, l.Seq)
	if l.Purge {
		prefix := l.Subject
		if wildcard := strings.IndexAny(prefix, "*>"); wildcard >= 0 {
			prefix = prefix[:wildcard]
		}
		s.purges[prefix] = append(s.purges[prefix], l)
		return
	}
	e := entry{seq: l.Seq, count: l.Count, lost: l.Lost}
	if l.Copy != nil {
		e.copyAt = offset
	}
	s.entries[l.Subject] = e
	s.subjects[l.Seq] = l.Subject
}

// purged returns the sequence up to which a subject's messages were purged.
func (s *listing) purged(subject string) (upTo uint64) {
	for end := 1; end <= len(subject); end++ {
		if end < len(subject) && subject[end-1] != '.' {
			continue
		}
		for _, purge := range s.purges[subject[:end]] {
			if matches(subject, purge.Subject) {
				upTo = max(upTo, purge.Seq)
			}
		}
	}
	return upTo
}
