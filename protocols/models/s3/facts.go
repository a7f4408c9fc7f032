package s3

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// Facts reported by the index and the disks.
type (
	// Listed reports the write that a key refers to. A zero Write means that the key was deleted.
	Listed struct {
		Key   string
		Write Request
		Data  int
	}
	// Restarted reports the whole index after a restart, because facts from the step in which it crashed are lost.
	Restarted struct{ Lists []Listed }
	// Kept reports that a disk has stored a shard with the given checksum.
	Kept struct {
		Key   string
		Write Request
		N     int
		Sum   uint64
	}
	// Dropped reports that a disk has deleted a write's shards at the index's request.
	Dropped struct {
		Key   string
		Write Request
	}
)

func monitors() []engine.Monitor {
	return []engine.Monitor{{Name: "durable", Title: "An indexed object was stored with enough shards, and none is deleted early or rebuilt incorrectly",
		Counterpart: engine.Counterpart{Counter: "lost-writes",
			OnlyCounter: "An object is lost if too many of its shards fail or rot before they are repaired."},
		New: func() engine.Observer { return &durable{map[Request]*stored{}, map[string]Request{}} }}}
}

// durable tracks which shards were stored. A disk failure is not a violation; only the protocol's own actions are.
type durable struct {
	Writes map[Request]*stored
	Listed map[string]Request // by key
}

// stored tracks the shards of one write.
type stored struct {
	Key    string
	Data   int // shards needed; 0 if the write is not in the index
	Pieces []shardLocation
}

type shardLocation struct {
	N     int
	Sum   uint64
	Disks []engine.NodeID
}

func (d *durable) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Kept:
		p := d.of(f.Key, f.Write).piece(f.N, f.Sum)
		if p.Sum != f.Sum {
			return engine.Violated("%v rebuilt shard %d of %s, but it differs from the original", at, f.N+1, engine.Plain(f.Key))
		}
		if i, has := slices.BinarySearch(p.Disks, at); !has {
			p.Disks = slices.Insert(p.Disks, i, at)
		}
	case Restarted:
		for _, s := range d.Writes { // order: the resets are independent
			s.Data = 0
		}
		clear(d.Listed)
		for _, l := range f.Lists {
			if err := d.list(l); err != nil {
				return err
			}
		}
	case Listed:
		return d.list(f)
	case Dropped:
		s := d.of(f.Key, f.Write)
		for i := range s.Pieces {
			s.Pieces[i].Disks = slices.DeleteFunc(s.Pieces[i].Disks, func(id engine.NodeID) bool { return id == at })
		}
		return s.check()
	}
	return nil
}

func (d *durable) list(l Listed) error {
	if old, listed := d.Listed[l.Key]; listed {
		d.Writes[old].Data = 0
		delete(d.Listed, l.Key)
	}
	if l.Write == (Request{}) {
		return nil
	}
	s := d.of(l.Key, l.Write)
	s.Data, d.Listed[l.Key] = l.Data, l.Write
	return s.check()
}

func (d *durable) of(key string, write Request) *stored {
	if d.Writes[write] == nil {
		d.Writes[write] = &stored{Key: key}
	}
	return d.Writes[write]
}

func (s *stored) piece(n int, sum uint64) *shardLocation {
	i := slices.IndexFunc(s.Pieces, func(p shardLocation) bool { return p.N >= n })
	if i < 0 {
		i = len(s.Pieces)
	}
	if i == len(s.Pieces) || s.Pieces[i].N != n {
		s.Pieces = slices.Insert(s.Pieces, i, shardLocation{N: n, Sum: sum})
	}
	return &s.Pieces[i]
}

func (s *stored) check() error {
	there := 0
	for i := range s.Pieces {
		if len(s.Pieces[i].Disks) > 0 {
			there++
		}
	}
	if there < s.Data {
		return engine.Violated("%s is in the index with %s stored, but it needs %d", engine.Plain(s.Key), say.Count(there, "shard", "shards"), s.Data)
	}
	return nil
}
