package journal

import (
	"context"

	"quorumlab/server/internal/storage/disk"
)

const (
	// floorBytes is where the reserve ends. The rest of the disk is for deletions, which go through the WAL too.
	floorBytes = 32 << 20

	// reserveWrites is how many more writes of its size must fit for a write to use the reserve. The largest are thus refused first.
	reserveWrites = 1000
)

// Space returns ErrStoreFull if the store is out of space, apart from its reserve.
func (j *Journal) Space() error {
	if j.URL != "" && j.db.health() == ErrStoreFull {
		return ErrStoreFull
	}
	return j.needFree(disk.Reserve)
}

// SpaceForNew is [Journal.Space] for something new, such as a room.
func (j *Journal) SpaceForNew() error { return j.Space() }

// SpaceInReserve is like [Journal.Space] for a write of that many bytes that may use the reserve.
func (j *Journal) SpaceInReserve(bytes int) error {
	return j.needFree(floorBytes + reserveWrites*uint64(bytes))
}

func (j *Journal) needFree(needed uint64) error {
	if bytes, known := j.Free(); known && bytes < needed {
		return ErrStoreFull
	}
	return nil
}

// Free returns the free bytes on the disk of a SQLite store.
func (j *Journal) Free() (bytes uint64, known bool) {
	if j.URL != "" {
		return 0, false
	}
	return disk.Free(j.Dir)
}

// Usage returns the bytes that are stored for "rooms", "coursework" and "engines".
func (j *Journal) Usage(ctx context.Context) (map[string]int64, error) {
	all, err := j.summaries(ctx, `TRUE`)
	usage := map[string]int64{"rooms": 0, "coursework": 0, "engines": 0}
	for _, s := range all {
		switch s.bucket {
		case CourseworkBucket:
			usage["coursework"] += s.bytes
		case buildsBucket:
			usage["engines"] += s.bytes
		default:
			usage["rooms"] += s.bytes
		}
	}
	return usage, err
}

// Sizes returns how many bytes each room or other owner stores in its log, votes and documents.
func (j *Journal) Sizes(ctx context.Context) (map[string]int64, error) {
	all, err := j.summaries(ctx, `bucket IN ($1, $2, $3, $4)`, RoomsBucket, LogBucket, VotesBucket, CourseworkBucket)
	sizes := map[string]int64{}
	for _, s := range all {
		sizes[s.owner] += s.bytes
	}
	return sizes, err
}
