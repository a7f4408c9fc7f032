package filestore

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"
)

// A Store is a data directory that NATS can be started on.
type Store struct {
	Report
	dir     string
	streams []*diagnosis
}

// Repair checks a store that is not running. It moves damaged bytes to damagedDir, restores documents from the inventory, and completes
// purges. If it is interrupted, the next call finishes the work.
//
// It returns [ErrUnusable], and changes nothing, if a file can't be opened or read, or if a whole stream is gone and acceptLoss is false.
func Repair(dir string, streams []Stream, acceptLoss bool) (*Store, error) {
	snapshot, err := take(dir, streams, os.O_RDWR)
	if err != nil {
		return nil, err
	}
	s := &Store{dir: dir}
	s.streams, s.Report, err = snapshot.diagnose(acceptLoss)
	snapshot.Close()
	if err != nil {
		return nil, err
	}
	if len(s.Damage) > 0 || !s.Sound() {
		if err := s.checkSpace(); err != nil {
			return nil, fmt.Errorf("the store needs a repair, which needs some free disk space: %w", err)
		}
		if err := s.saveDamage(); err != nil {
			return nil, fmt.Errorf("saving damaged bytes before a repair: %w", err)
		}
	}
	for _, d := range s.streams {
		if err := s.repair(d); err != nil {
			return nil, fmt.Errorf("repairing %s: %w", d.dir(), err)
		}
	}
	return s, nil
}

func (s *Store) path(name string) string { return filepath.Join(s.dir, name) }

// checkSpace fails unless a block can be rewritten. A repair that fails halfway, and is retried, would use more space each time.
func (s *Store) checkSpace() error {
	const otherFiles = 1 << 20
	largest := slices.MaxFunc(s.streams, func(a, b *diagnosis) int { return a.repairBytes - b.repairBytes })
	probe := s.path(".space")
	defer os.Remove(probe)
	return os.WriteFile(probe, make([]byte, largest.repairBytes+otherFiles), 0o600)
}

func (s *Store) saveDamage() (err error) {
	if err := os.MkdirAll(s.path(damagedDir), 0o700); err != nil {
		return err
	}
	s.Saved, err = os.MkdirTemp(s.path(damagedDir), time.Now().UTC().Format("20060102-150405-"))
	if err != nil {
		return err
	}
	defer func() {
		if err != nil { // the store still has the bytes, and the next attempt saves them again
			os.RemoveAll(s.Saved)
		}
	}()
	for _, d := range s.Damage {
		source := strings.ReplaceAll(strings.TrimPrefix(d.File, streamsDir+"/"), "/", "-")
		if err := replaceFile(filepath.Join(s.Saved, fmt.Sprintf("%s.at-%d", source, d.Offset)), d.bytes); err != nil {
			return err
		}
	}
	text, err := json.MarshalIndent(s.Report, "", "  ")
	if err != nil {
		return err
	}
	return errors.Join(replaceFile(filepath.Join(s.Saved, "report.json"), text), syncDir(s.path(damagedDir)))
}

func (s *Store) repair(d *diagnosis) error {
	if err := s.repairMessages(d); err != nil {
		return err
	}
	if !d.exists || !d.needsMeta {
		return nil
	}
	meta, err := d.safeMeta()
	if err != nil {
		return err
	}
	if err := replaceFile(s.path(d.metaFile()), meta); err != nil {
		return err
	}
	return replaceFile(s.path(d.metaSumFile()), d.metaSum(meta))
}

// repairMessages makes the blocks complete, and has NATS rebuild its index from them: an index can list messages that they have lost.
func (s *Store) repairMessages(d *diagnosis) error {
	// A sequence that the inventory names must not be given to another message.
	highest := d.lastSeq
	for _, e := range slices.Concat(d.expected.matching(">"), d.expected.purges) {
		highest = max(highest, e.Seq)
	}
	damaged := d.shrunk || len(d.damagedBlocks) > 0 || highest > d.lastSeq
	indexWillDo := d.indexed && !damaged
	if indexWillDo && s.NoInventory { // it may be the only record of an earlier release's purges
		return nil
	}
	if damaged || len(d.unmarked) > 0 {
		err := s.addCorrections(d, highest)
		if indexWillDo && errors.Is(err, syscall.ENOSPC) { // a full store can still be read
			return nil
		}
		if err != nil {
			return err
		}
	}
	if err := os.Remove(s.path(d.indexFile())); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return s.removeGaps(d)
}

func (s *Store) addCorrections(d *diagnosis, highest uint64) error {
	next := d.lastBlock + 1
	name := s.path(d.blockFile(next))
	if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
		return err
	}
	block := blockChecksummer(d.Name, next).encode(d.corrections(highest))
	if err := replaceFile(name, block); err != nil {
		return err
	}
	d.addBlock(next, block)
	d.exists = true
	return nil
}

func (s *Store) removeGaps(d *diagnosis) error {
	for _, n := range d.damagedBlocks {
		block, err := os.ReadFile(s.path(d.blockFile(n)))
		if err != nil {
			return err
		}
		c := blockChecksummer(d.Name, n)
		records, _ := c.split(block)
		if err := replaceFile(s.path(d.blockFile(n)), c.encode(records)); err != nil {
			return err
		}
	}
	return nil
}

// corrections returns the missing tombstones and documents. One more tombstone makes NATS continue after the highest sequence.
func (d *diagnosis) corrections(highest uint64) (records []record) {
	now := uint64(time.Now().UnixNano())
	for _, seq := range append(d.unmarked, highest+1) {
		records = append(records, record{seq: seq | tombstoneBit, time: now})
	}
	for i, e := range d.restorable {
		r := record{seq: highest + 2 + uint64(i), time: now, subject: e.Subject, data: e.Copy}
		if e.Deleted {
			r.header = []byte("NATS/1.0\r\nKV-Operation: DEL\r\n\r\n")
		}
		records = append(records, r)
	}
	return records
}

// IsNew reports whether the directory has no streams yet.
func (s *Store) IsNew() bool {
	return !slices.ContainsFunc(s.streams, func(d *diagnosis) bool { return d.exists })
}

// Inventory takes stock of the store once NATS has started on it, and before anything is written. recovered returns the number of messages
// that NATS has for each subject of a stream. [Inventory.Maintain] saves the result.
func (s *Store) Inventory(recovered func(stream string) (map[string]uint64, error)) (*Inventory, error) {
	v := &Inventory{streams: map[string]*listing{}, path: s.path(inventoryFile), behind: true}
	for _, d := range s.streams {
		var counts map[string]uint64
		var err error
		if d.exists {
			counts, err = recovered(d.Name)
		}
		if err != nil {
			return nil, unreadable(fmt.Errorf("NATS could not load %s: %w", d.dir(), err))
		}
		v.streams[d.Name] = d.listing(counts, s.NoInventory)
	}
	return v, nil
}

// listing lists what NATS has recovered. It also lists each purged subject whose bytes remain, in case its tombstone is damaged later.
func (d *diagnosis) listing(counts map[string]uint64, first bool) *listing {
	l := &listing{Stream: d.Stream}
	for _, h := range d.histories(">") {
		if !d.Lists(h.subject) {
			continue
		}
		count := int(counts[h.subject])
		if first && count == 0 { // an earlier release purged it, which only NATS's index knows
			h.purged = h.last()
		}
		if h.purged >= h.seqs[0] {
			l.apply(entry{Stream: d.Name, Subject: h.subject, Seq: h.purged, Purge: true})
		}
		count = min(count, h.count(h.last()))
		if count > 0 {
			l.apply(entry{Stream: d.Name, Subject: h.subject, Seq: h.last(), Count: count, Copy: h.copy, Deleted: h.deleted})
		}
	}
	for _, e := range d.lost {
		e.Lost = true
		l.apply(e)
	}
	return l
}
