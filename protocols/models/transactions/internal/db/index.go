package db

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// Search returns the first i below n for which reached holds, or n. reached must hold for every later i too.
func Search(n int, reached func(i int) bool) (low int) {
	for low < n {
		if middle := (low + n) / 2; reached(middle) {
			n = middle
		} else {
			low = middle + 1
		}
	}
	return low
}

// seek returns the place of a version's entry in the index.
func (d *DB) seek(key string, id int) int {
	return Search(len(d.Index), func(i int) bool {
		v := &d.Heap[d.Index[i]]
		return v.Key > key || v.Key == key && v.ID >= id
	})
}

// store adds a version to the heap and the index.
func (d *DB) store(v Version) *Version {
	v.Defines = CreatedIn([]Row{v.row()})
	d.Index = order.Insert(d.Index, d.seek(v.Key, v.ID), int32(len(d.Heap)))
	d.Heap = append(d.Heap, v)
	return &d.Heap[len(d.Heap)-1]
}

// chain returns the positions of a key's versions, oldest first. The result is valid until the next write.
func (d *DB) chain(key string) []int32 { return d.Index[d.seek(key, 0):d.seek(key, d.LastVersion+1)] }

// covered returns the positions of the versions that a condition's scan visits, in physical order.
func (d *DB) covered(w *sql.Where) (positions []int) {
	add := func(entries []int32) {
		for _, at := range entries {
			positions = append(positions, int(at))
		}
	}
	for _, key := range w.Keys {
		add(d.chain(key))
	}
	if len(w.Keys) == 0 && !w.Never {
		rest := d.Index[d.seek(w.Prefix, 0):]
		add(rest[:Search(len(rest), func(i int) bool { return !strings.HasPrefix(d.Heap[rest[i]].Key, w.Prefix) })])
	}
	if w.Prefix == "" {
		positions = slices.DeleteFunc(positions, func(i int) bool { return !w.Covers(d.Heap[i].Key) })
	}
	order.Numbers(positions)
	return positions
}

// removable reports whether no snapshot can see a version, now or later.
func (d *DB) removable(v *Version) bool { return v.Aborted || v.Superseded() && d.Txn(v.Xmax) == nil }

// prune takes a removable version out of the index, so that no scan visits it again.
func (d *DB) prune(id int) {
	if v := d.Version(id); v != nil && d.removable(v) {
		if i := d.seek(v.Key, id); i < len(d.Index) && d.Heap[d.Index[i]].ID == id {
			d.Index = slices.Delete(d.Index, i, i+1)
		}
	}
}

// compact takes all removable versions out of the heap and the index.
func (d *DB) compact() {
	moved, kept := make([]int32, len(d.Heap)), d.Heap[:0]
	for i := range d.Heap {
		if moved[i] = -1; !d.removable(&d.Heap[i]) {
			moved[i], kept = int32(len(kept)), append(kept, d.Heap[i])
		}
	}
	index := d.Index[:0]
	for _, at := range d.Index {
		if moved[at] >= 0 {
			index = append(index, moved[at])
		}
	}
	d.Heap, d.Index = kept, index
}
