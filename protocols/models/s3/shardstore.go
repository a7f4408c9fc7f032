package s3

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// A shardStore holds the shards on one disk.
type shardStore struct {
	pieces   []storedShard // by write, then by number
	arrivals int
	corrupt  int // number of shards that don't match their checksum
}

type storedShard struct {
	Piece
	Arrival int
}

// compare orders writes by number first, so that new ones sort near the end whichever client made them.
func (r Request) compare(o Request) int {
	return cmp.Or(cmp.Compare(r.N, o.N), cmp.Compare(r.Client, o.Client))
}

// loadShards replays a disk's log.
func loadShards(disk *engine.Disk) (s shardStore) {
	for _, r := range engine.Records[record](disk, logPieces) {
		s.apply(r)
	}
	return s
}

// at returns a shard's position, or where it would be inserted.
func (s *shardStore) at(write Request, n int) (at int, has bool) {
	return slices.BinarySearchFunc(s.pieces, n, func(p storedShard, n int) int { return cmp.Or(p.Write.compare(write), cmp.Compare(p.N, n)) })
}

// find returns a shard, or nil.
func (s *shardStore) find(write Request, n int) *Piece {
	if at, has := s.at(write, n); has {
		return &s.pieces[at].Piece
	}
	return nil
}

// of returns the range of positions of a write's shards.
func (s *shardStore) of(write Request) (from, to int) {
	from, _ = s.at(write, 0)
	to = from
	for to < len(s.pieces) && s.pieces[to].Write == write {
		to++
	}
	return from, to
}

func (s *shardStore) apply(r record) {
	if r.Gone {
		from, to := s.of(r.Piece.Write)
		for i := from; i < to; i++ {
			s.countRot(&s.pieces[i].Piece, -1)
		}
		s.pieces = slices.Delete(s.pieces, from, to)
		return
	}
	at, has := s.at(r.Piece.Write, r.Piece.N)
	if has {
		s.countRot(&s.pieces[at].Piece, -1)
		s.pieces[at].Piece = r.Piece
	} else {
		s.arrivals++
		s.pieces = order.Insert(s.pieces, at, storedShard{r.Piece, s.arrivals})
	}
	s.countRot(&r.Piece, 1)
}

func (s *shardStore) countRot(p *Piece, by int) {
	if !p.intact() {
		s.corrupt += by
	}
}

// within returns the shards in a page, in order of arrival.
func (s *shardStore) within(p page) (all []*storedShard) {
	for at, _ := s.at(p.From, 0); at < len(s.pieces) && p.has(s.pieces[at].Write); at++ {
		all = append(all, &s.pieces[at])
	}
	earlier := func(i, j int) bool { return all[i].Arrival < all[j].Arrival }
	for i := 1; i < len(all); i++ {
		if earlier(i, i-1) {
			order.Sort(len(all), earlier, func(i, j int) { all[i], all[j] = all[j], all[i] })
			break
		}
	}
	return all
}
