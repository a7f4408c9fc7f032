package natsfiles

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"
)

// A Message is a current message of a stream, or stands for a missing one.
type Message struct {
	Subject string
	Time    time.Time
	Data    []byte
	Marker  bool // it says that its document is deleted
	Lost    bool // the subject's document, or the rest of its messages, are missing
}

// Read calls each for the messages of a stream that match a filter, in order. Restored and lost ones come last.
func (s *Store) Read(ctx context.Context, stream, filter string, each func(Message) error) error {
	r := s.streams[stream]
	var wanted []uint64
	var absent []string
	for subject, v := range r.verdicts {
		if !matches(subject, filter) {
			continue
		}
		wanted = append(wanted, v.seqs...)
		if v.lost || v.copyAt != 0 {
			absent = append(absent, subject)
		}
	}
	slices.Sort(wanted)
	slices.Sort(absent) // logs before votes
	for _, b := range r.blocks {
		n := countUpTo(wanted, b.last)
		if err := s.readBlock(ctx, stream, b.number, wanted[:n], each); err != nil {
			return err
		}
		wanted = wanted[n:]
	}
	for _, subject := range absent {
		m, err := s.standIn(subject, r.verdicts[subject])
		if err == nil {
			err = each(m)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (s *Store) readBlock(ctx context.Context, stream string, n int, wanted []uint64, each func(Message) error) error {
	if len(wanted) == 0 || ctx.Err() != nil {
		return context.Cause(ctx)
	}
	name := filepath.Join(s.dir, blockFile(stream, n))
	data, err := os.ReadFile(name)
	blockChecksummer(stream, n).split(data, func(r record) {
		if err == nil && len(wanted) > 0 && r.seq == wanted[0] {
			wanted, r = wanted[1:], s.streams[stream].refile(r)
			err = each(Message{Subject: r.subject, Time: time.Unix(0, int64(r.time)), Data: slices.Clone(r.data), Marker: r.isMarker()})
		}
	}, func(gap) {})
	if err == nil && len(wanted) > 0 {
		return changed(name)
	}
	return err
}

// standIn returns the message for a subject whose last one is not in the blocks.
func (s *Store) standIn(subject string, v verdict) (Message, error) {
	m := Message{Subject: subject, Time: time.Now(), Lost: v.lost}
	if v.lost {
		return m, nil
	}
	file, err := os.Open(filepath.Join(s.dir, InventoryFile))
	if err != nil {
		return m, err
	}
	defer file.Close()
	text, err := bufio.NewReader(io.NewSectionReader(file, v.copyAt, recordMax)).ReadBytes('\n')
	if err != nil && err != io.EOF {
		return m, err
	}
	l, intact := parseLine(text)
	if !intact || l.Subject != subject {
		return m, changed(file.Name())
	}
	m.Data, m.Marker = l.Copy, l.Deleted
	return m, nil
}

func changed(file string) error {
	return fmt.Errorf("%s changed while it was being read; check the disk, and that no other server uses it", file)
}
