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

	name string // of its folder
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

func readRepairs(dir string) (repairs []repair, _ error) {
	folders, err := os.ReadDir(filepath.Join(dir, RepairsDir))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	for _, folder := range folders {
		if !folder.IsDir() {
			continue
		}
		text, err := os.ReadFile(filepath.Join(dir, RepairsDir, folder.Name(), "report.json"))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
		if r := (repair{name: folder.Name()}); json.Unmarshal(text, &r) == nil { // without a report, it changed nothing
			repairs = append(repairs, r)
		}
	}
	return repairs, nil
}

// recall reports what earlier repairs may have undone. They left a lost document's previous version in place, and the next write to it
// built on that version and cleared the inventory's mark. Unless marked is set, those marks are gone.
func (s *Store) recall(repairs []repair, marked bool) {
	for _, r := range repairs {
		if r.wasBlind() {
			s.note("The earlier repair " + r.name + " could not tell what was lost, so changes and deletions from before it may be undone.")
		}
		rewritten := slices.DeleteFunc(r.Lost, func(subject string) bool {
			return marked && len(s.streams[Rooms].verdicts[subject].seqs)+len(s.streams[Coursework].verdicts[subject].seqs) == 0
		})
		if len(rewritten) > 0 {
			s.note("The earlier repair " + r.name + " lost records that are missing, or were changed from an older version: " +
				list(rewritten) + ".")
		}
	}
}
