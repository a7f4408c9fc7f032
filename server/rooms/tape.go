package rooms

import (
	"bytes"
	"encoding/json"
	"strconv"
	"time"

	"quorumlab/server/rooms/journal"
)

const (
	blockEntries = 500 // of a frame for who comes late

	// Frames with new entries leave at once while there are few, and share what there is when there are many.
	framesEach  = time.Second / 30
	framesBurst = 8
)

// A tape is a room's log as clients get it.
type tape struct {
	entries []json.RawMessage // entry n is at n−1
	stamp   int64             // of the last
	seq     uint64            // likewise
	saved   int               // messages, as the log store counts them
	told    int               // how many everybody has been sent
	until   int64             // up to when the log was complete then
	blocks  []*frame          // of so many entries each; nil if nobody has needed it
	bucket  bucket            // of frames to everybody
}

// add takes the log's next entry in, with its stamp.
func (t *tape) add(e journal.Entry) {
	if e.Seq != t.seq {
		t.seq = e.Seq
		t.saved++
	}
	b := make([]byte, 0, len(e.Body)+24)
	b = strconv.AppendInt(append(b, `{"t":`...), e.Stamp, 10)
	rest := bytes.TrimLeft(e.Body[1:], " \t\r\n")
	if rest[0] != '}' {
		b = append(b, ',')
	}
	t.entries, t.stamp = append(t.entries, append(b, rest...)), e.Stamp
}

// news is a frame with what was told after the first n entries.
func (t *tape) news(n int) *frame { return logFrame(n, t.until, t.entries[n:t.told]) }

// tell notes that everybody has all of it.
func (t *tape) tell(h int64) { t.told, t.until = len(t.entries), h }

// rest are frames with what everybody has but somebody with so many entries. Those who come late share them.
func (t *tape) rest(have int) (fs []*frame) {
	for have < t.told {
		block := have / blockEntries
		end := min((block+1)*blockEntries, t.told)
		switch {
		case have%blockEntries != 0 || end%blockEntries != 0:
			fs = append(fs, logFrame(have, 0, t.entries[have:end]))
		default:
			for len(t.blocks) <= block {
				t.blocks = append(t.blocks, nil)
			}
			if t.blocks[block] == nil {
				t.blocks[block] = logFrame(have, 0, t.entries[have:end])
			}
			fs = append(fs, t.blocks[block])
		}
		have = end
	}
	return fs
}

// logFrame is a frame of the entries after the first n. wire.Log is its form.
func logFrame(n int, h int64, entries []json.RawMessage) *frame {
	size := 64
	for _, e := range entries {
		size += len(e) + 1
	}
	b := strconv.AppendInt(append(make([]byte, 0, size), `{"m":"log","n":`...), int64(n)+1, 10)
	if h != 0 {
		b = strconv.AppendInt(append(b, `,"h":`...), h, 10)
	}
	b = append(b, `,"e":[`...)
	for i, e := range entries {
		if i > 0 {
			b = append(b, ',')
		}
		b = append(b, e...)
	}
	return prepared(append(b, "]}"...))
}

// A bucket lets so many things happen in a row, and then one in so long. The zero value is full.
type bucket struct {
	full time.Time // when it is full again
}

// take reports whether one more may happen now.
func (b *bucket) take(now time.Time) bool {
	if b.wait(now) > 0 {
		return false
	}
	if b.full.Before(now) {
		b.full = now
	}
	b.full = b.full.Add(framesEach)
	return true
}

// wait is how long until one more may happen.
func (b *bucket) wait(now time.Time) time.Duration { return b.due().Sub(now) }

// due is from when on one more may happen.
func (b *bucket) due() time.Time { return b.full.Add(-(framesBurst - 1) * framesEach) }
