package s3

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/erasure"
	"quorumlab/protocols/kit/hashring"
)

// A disk is a storage node. It stores shards and rebuilds missing ones.
type disk struct {
	engine.Config[Params]
	shardStore
	rebuilds []rebuild
	lost     bool // it restarted empty
}

// A rebuild is a shard reconstruction in progress.
type rebuild struct {
	By engine.NodeID
	N  int
	shardReader
}

// A record is an entry in a disk's log: a stored shard, or the deletion of all of a write's shards.
type record struct {
	Piece Piece
	Gone  bool
}

const logPieces = "pieces"

func newPiece(key string, write Request, n int, bytes []byte) Piece {
	return Piece{key, write, n, bytes, hashring.FNV1a(string(bytes))}
}

// intact reports whether a shard matches its checksum.
func (p *Piece) intact() bool { return p.Sum == hashring.FNV1a(string(p.Bytes)) }

func (d *disk) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		d.shardStore = loadShards(e.Disk)
		d.lost = e.Restart && e.Disk.Empty()
		if e.Restart && d.lost {
			out.Note("% restarts with an empty replacement disk.", d.ID)
		}
		if d.Joining {
			out.Send(theIndex(), Inventory{})
		}
	case Store:
		d.store(e.Piece, out)
		out.Aside("% stores shard % of %.", d.ID, e.Piece.N+1, e.Piece.Key)
		out.Send(in.From, Stored{e.Piece.Write, e.Piece.N})
	case Fetch:
		d.fetch(in.From, e, out)
	case Rot:
		d.rot(in.Op, e.Key, out)
	case Check:
		d.check(in.From, e.Round, page{}, out)
	case checkPage:
		d.check(in.From, e.Round, e.Page, out)
	case Drop:
		d.drop(e.Writes, out)
	case Repair:
		d.repair(in.From, e, out)
	case Fetched:
		d.fetched(e, out)
	}
}

func (d *disk) write(r record, out *engine.Out) {
	d.apply(r)
	out.Append(logPieces, r)
}

// usable reports whether the disk may serve a shard.
func (d *disk) usable(p *Piece) bool { return d.Params.NoChecksums || p.intact() }

func (d *disk) store(p Piece, out *engine.Out) {
	if had := d.find(p.Write, p.N); had == nil || !had.intact() {
		d.write(record{Piece: p}, out)
	}
	d.lost = false
	out.Observe(Kept{p.Key, p.Write, p.N, p.Sum})
}

func (d *disk) fetch(from engine.NodeID, e Fetch, out *engine.Out) {
	p := d.find(e.Write, e.N)
	if p == nil || !d.usable(p) {
		if p != nil {
			out.Note("% detects a checksum mismatch: shard % of % is corrupt.", d.ID, e.N+1, p.Key)
		}
		out.Send(from, Fetched{Write: e.Write, N: e.N})
		return
	}
	out.Send(from, Fetched{e.Write, e.N, p.Bytes, true})
}

// firstShard returns the shard of an object that arrived first, or nil.
func (d *disk) firstShard(key string) *Piece {
	for _, p := range d.within(page{}) {
		if p.Key == key && len(p.Bytes) > 0 {
			return &p.Piece
		}
	}
	return nil
}

func (d *disk) rot(op engine.OpID, key string, out *engine.Out) {
	shard := d.firstShard(key)
	if shard == nil {
		out.Return(op, NoSuchKey{})
		return
	}
	p := *shard
	p.Bytes = slices.Clone(p.Bytes)
	p.Bytes[0] ^= 1
	out.Note("A bit flips in shard % of % on %. The corruption is silent.", p.N+1, key, d.ID)
	out.Remember(rottedTopic, key, int64(p.N))
	d.write(record{Piece: p}, out)
	out.Discards()
	out.Return(op, OK{})
}

// check replies with the intact shards in a page.
func (d *disk) check(from engine.NodeID, round int, of page, out *engine.Out) {
	all := d.within(of)
	has := make([]Held, 0, len(all))
	for _, p := range all {
		if d.corrupt == 0 || d.usable(&p.Piece) {
			has = append(has, Held{p.Key, p.Write, p.N})
		} else {
			out.Note("% detects a checksum mismatch: shard % of % is corrupt.", d.ID, p.N+1, p.Key)
		}
	}
	out.Aside("% verifies % and reports its inventory.", d.ID, say.Count(len(all), "shard", "shards"))
	out.Send(from, Inventory{round, has})
}

func (d *disk) drop(writes []Request, out *engine.Out) {
	for _, w := range writes {
		d.rebuilds = slices.DeleteFunc(d.rebuilds, func(m rebuild) bool { return m.Entry.Write == w })
		if i, end := d.of(w); i < end {
			key := d.pieces[i].Key
			out.Aside("% deletes its obsolete shards of %.", d.ID, key)
			d.write(record{Piece{Write: w}, true}, out)
			out.Observe(Dropped{key, w})
		}
	}
}

func (d *disk) repair(from engine.NodeID, e Repair, out *engine.Out) {
	i := slices.IndexFunc(d.rebuilds, func(m rebuild) bool { return m.Entry.Write == e.Entry.Write && m.N == e.N })
	if i >= 0 { // the index is retrying, so some responses were lost
		d.rebuilds = slices.Delete(d.rebuilds, i, i+1)
	}
	d.rebuilds = append(d.rebuilds, rebuild{from, e.N, newShardReader(e.Entry)})
	d.rebuilds[len(d.rebuilds)-1].more(nil, out)
}

func (d *disk) fetched(e Fetched, out *engine.Out) {
	for i := 0; i < len(d.rebuilds); i++ {
		m := &d.rebuilds[i]
		if m.Entry.Write != e.Write {
			continue
		}
		if m.take(e); !m.enough() {
			m.more(nil, out)
			continue
		}
		made := newPiece(m.Entry.Key, e.Write, m.N, erasure.Piece(m.Parts, m.Entry.Data, m.N))
		out.Note("% rebuilds shard % of % from %.", d.ID, m.N+1, m.Entry.Key, say.Count(m.Entry.Data, "surviving shard", "surviving shards"))
		out.Remember(rebuiltTopic, m.Entry.Key, int64(m.N))
		d.store(made, out)
		out.Send(m.By, Stored{e.Write, m.N})
		d.rebuilds = slices.Delete(d.rebuilds, i, i+1)
		i--
	}
}
