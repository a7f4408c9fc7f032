package natsfiles

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// A repair is the report that the last release wrote when it removed damaged bytes.
type repair struct {
	Damage        []removal `json:"damage"`
	Lost          []string  `json:"lost"` // subjects
	InventoryLost bool      `json:"inventoryLost"`
	NoInventory   bool      `json:"noInventory"`
}

type removal struct {
	File       string `json:"file"`
	Unfinished bool   `json:"unfinished"`
}

// wasBlind reports whether the repair removed records without an intact inventory to tell what they were.
func (r repair) wasBlind() bool {
	inventory := r.NoInventory || slices.ContainsFunc(r.Damage, func(d removal) bool { return d.File == InventoryFile && !d.Unfinished })
	blocks := slices.ContainsFunc(r.Damage, func(d removal) bool { return filepath.Ext(d.File) == ".blk" && !d.Unfinished })
	return r.InventoryLost || inventory && blocks
}

// recallRepairs reports what earlier repairs may have undone. They left a lost document's previous version in place, and the next
// write to it built on that version and cleared the inventory's mark.
func (s *Store) recallRepairs() error {
	folders, err := os.ReadDir(filepath.Join(s.dir, RepairsDir))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for _, folder := range folders {
		if !folder.IsDir() {
			continue
		}
		text, err := os.ReadFile(filepath.Join(s.dir, RepairsDir, folder.Name(), "report.json"))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		var r repair
		if json.Unmarshal(text, &r) != nil { // the repair was interrupted before it changed anything
			continue
		}
		prefix := "The earlier repair " + folder.Name()
		if r.wasBlind() {
			s.recall(prefix + " could not tell what was lost, so changes and deletions from before it may be undone.")
		}
		rewritten := slices.DeleteFunc(r.Lost, func(subject string) bool {
			return len(s.streams[Rooms].verdicts[subject].seqs)+len(s.streams[Coursework].verdicts[subject].seqs) == 0
		})
		if len(rewritten) > 0 {
			s.recall(prefix + " lost records that have been changed since, perhaps starting from an older version: " + list(rewritten) + ".")
		}
	}
	return nil
}

func (s *Store) recall(sentence string) {
	s.Damage = append(s.Damage, sentence)
	s.Unnamed = append(s.Unnamed, sentence)
}
