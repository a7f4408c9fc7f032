package natsfiles

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// A Store is a data directory whose files have been checked. Its memory use grows with the number of messages, but not with their size.
type Store struct {
	Fingerprint string   // of the blocks, so it changes with every write
	Damage      []string // a sentence for each fault in the files; none if they are sound
	Unnamed     []string // a sentence for each loss that Read can't name

	// Risks has a sentence for each reason not to use the store without its administrator's consent: a stream is missing, or Read would
	// return documents that may have been replaced or deleted.
	Risks []string

	dir     string
	streams map[string]*review
}

// Exists reports whether a directory has a store, or what is left of one.
func Exists(dir string) bool {
	streams, errStreams := os.Stat(filepath.Join(dir, StreamsDir))
	inventory, errInventory := os.Stat(filepath.Join(dir, InventoryFile))
	return errStreams == nil && streams.IsDir() || errInventory == nil && inventory.Size() > 0
}

// Open checks every checksum in a directory that no server is using. It fails only if a file can't be read.
func Open(dir string) (*Store, error) {
	v, err := readInventory(dir)
	if err != nil {
		return nil, err
	}
	repairs, err := readRepairs(dir)
	if err != nil {
		return nil, err
	}
	digest, scans := sha256.New(), map[string]*scan{}
	for _, stream := range slices.Sorted(maps.Keys(v.streams)) {
		scans[stream], err = scanStream(dir, stream, v, func(block []byte) { digest.Write(block) })
		if err != nil {
			return nil, err
		}
	}
	s := &Store{Fingerprint: hex.EncodeToString(digest.Sum(nil)), dir: dir, streams: map[string]*review{}}
	s.review(v, scans, repairs)
	s.recall(repairs, v.intact())
	return s, nil
}

func readInventory(dir string) (inventory, error) {
	file, err := os.Open(filepath.Join(dir, InventoryFile))
	if errors.Is(err, fs.ErrNotExist) {
		return parseInventory(strings.NewReader(""))
	}
	if err != nil {
		return inventory{}, err
	}
	defer file.Close()
	return parseInventory(file)
}

func (s *Store) review(v inventory, scans map[string]*scan, repairs []repair) {
	repaired := map[string]bool{}
	for _, r := range repairs {
		for _, subject := range r.Lost {
			repaired[subject] = true
		}
	}
	writes := scans[Logs].used + scans[Rooms].used + scans[Coursework].used
	// The release that has coursework also keeps an inventory, which a crash can leave one write behind.
	emptied := v.lines == 0 && len(scans[Coursework].blocks) > 0 && writes > 1
	broken := v.damaged || emptied
	confirmed := true // by the indexes
	for _, stream := range slices.Sorted(maps.Keys(scans)) {
		c := scans[stream]
		r := &review{scan: c, repaired: repaired}
		r.decideAll(broken || !c.trusted && c.indexDamaged)
		s.streams[stream] = r
		required := v.lines == 0 && writes > 0 && (stream == Logs || stream == Rooms)
		s.report(r, required)
		confirmed = confirmed && (stream == Builds || c.indexCurrent || c.used == 0 && !c.cutOff)
	}
	switch {
	case broken && !confirmed:
		s.risk("The earlier release's file " + InventoryFile + " is damaged or missing, so its last changes and deletions may be undone.")
	case broken:
		s.Damage = append(s.Damage, "The earlier release's file "+InventoryFile+" is damaged or missing.")
	}
}

// report adds what is wrong with one stream. A required one must exist even if no witness says so.
func (s *Store) report(r *review, required bool) {
	folder := "The earlier release's folder " + path.Dir(messagesDir(r.stream))
	lost := r.lost()
	restored := 0
	for _, v := range r.verdicts {
		if v.copyAt != 0 {
			restored++
		}
	}
	s.Damage = append(s.Damage, r.damaged...)
	if restored > 0 {
		s.Damage = append(s.Damage, fmt.Sprintf("%s lacks records that have a second copy: %d.", folder, restored))
	}
	if len(lost) > 0 {
		s.Damage = append(s.Damage, "Lost: "+list(lost)+".")
	}
	if r.firstIndexed != end && r.indexCurrent && len(r.damaged)+restored+len(lost) == 0 {
		s.Damage = append(s.Damage, folder+" lacks records that its index lists.")
	}
	switch {
	case r.stream == Builds:
	case len(r.blocks) == 0 && (required || restored+len(lost) > 0):
		s.risk(folder + " had data, and has none now.")
	case r.doubtful:
		s.risk(folder + " has lost writes that can't be identified, so changes and deletions may be undone.")
	case len(r.unwitnessed) > 0:
		s.note(folder + " has lost writes that can't be identified.")
	}
}

func (s *Store) note(sentence string) {
	s.Damage = append(s.Damage, sentence)
	s.Unnamed = append(s.Unnamed, sentence)
}

func (s *Store) risk(sentence string) {
	s.Risks = append(s.Risks, sentence)
	s.note(sentence)
}

// list describes the first of some subjects.
func list(subjects []string) string {
	const shownMax = 20
	var names []string
	for _, subject := range subjects {
		names = append(names, describe(subject))
	}
	names = slices.Compact(names)
	if len(names) > shownMax {
		names = append(names[:shownMax], fmt.Sprintf("and %d more", len(names)-shownMax))
	}
	return strings.Join(names, ", ")
}
