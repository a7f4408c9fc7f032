package filestore

import (
	"errors"
	"fmt"
	"slices"
)

// ErrUnusable is returned for a store that must not be opened, because an administrator may be able to bring its files back.
var ErrUnusable = errors.New("storage files are missing or unreadable")

func unreadable(err error) error {
	return fmt.Errorf("%w: %w. Nothing was changed. Check the disk and the file's owner, then run `quorumlab admin verify`", ErrUnusable, err)
}

func missing(dir string) error {
	return fmt.Errorf("%w: %s had data, and has none now. Nothing was changed. Put its files back, restore a backup, "+
		"or start the server and run `quorumlab admin repair --accept-loss` to continue without them", ErrUnusable, dir)
}

// A Report lists what is wrong with a store's files.
type Report struct {
	Damage        []Damage `json:"damage,omitempty"`
	Restorable    []string `json:"restorable,omitempty"`    // the subjects of missing documents, of which the inventory has copies
	Lost          []string `json:"lost,omitempty"`          // the other subjects that lack messages
	NoInventory   bool     `json:"noInventory,omitempty"`   // the store has data, but nothing to compare it with
	InventoryLost bool     `json:"inventoryLost,omitempty"` // and it is not from a release that kept none
	Saved         string   `json:"saved,omitempty"`         // after a repair, the folder with the damaged bytes
}

// Damage is a part of a file that fails its checksum.
type Damage struct {
	File       string `json:"file"`
	Offset     int    `json:"offset"`
	Size       int    `json:"size"`
	Unfinished bool   `json:"unfinished,omitempty"` // it looks like a write that a crash or a full disk interrupted

	bytes []byte
}

// Sound reports whether everything that was acknowledged is intact.
func (r Report) Sound() bool {
	corrupt := slices.ContainsFunc(r.Damage, func(d Damage) bool { return !d.Unfinished })
	return !corrupt && !r.InventoryLost && len(r.Restorable) == 0 && len(r.Lost) == 0
}

func (r *Report) addGaps(file string, gaps ...gap) {
	for _, g := range gaps {
		r.Damage = append(r.Damage, Damage{file, g.offset, len(g.bytes), g.unfinished, g.bytes})
	}
}
