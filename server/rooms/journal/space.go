package journal

import (
	"context"
	"fmt"
)

const (
	// minFreeBytes is where the reserve begins, and floorBytes is where it ends. The rest of the disk is for deletions and repairs: on a
	// full disk the embedded NATS server stops writing, and must be restarted.
	minFreeBytes = 256 << 20
	floorBytes   = 32 << 20

	// lastBytes is where documents stop changing altogether, because a failed write would also stop reads.
	lastBytes = 1 << 20

	// reserveWrites is how many more writes of its size must fit for a write to use the reserve. The largest are thus refused first.
	reserveWrites = 1000

	// accountReserve is the fraction of a NATS account's storage limit that is the reserve.
	accountReserve = 0.1
)

// Space returns ErrStoreFull if the store is out of space, apart from the embedded store's reserve.
func (j *Journal) Space() error { return j.needFree(minFreeBytes) }

// SpaceForNew is like [Journal.Space] for something new, such as a room. It also keeps a reserve in an external NATS account.
func (j *Journal) SpaceForNew() error {
	if j.accountLow.Load() {
		return ErrStoreFull
	}
	return j.Space()
}

// SpaceInReserve is like [Journal.Space] for a write of that many bytes that may use the reserve.
func (j *Journal) SpaceInReserve(bytes int) error {
	return j.needFree(floorBytes + reserveWrites*uint64(bytes))
}

func (j *Journal) needFree(needed uint64) error {
	if bytes, known := j.Free(); j.full.Load() || known && bytes < needed {
		return ErrStoreFull
	}
	return nil
}

// Free returns the free bytes on the embedded store's disk.
func (j *Journal) Free() (bytes uint64, known bool) {
	if j.server == nil {
		return 0, false
	}
	return free(j.Dir)
}

// measureAccount updates accountLow. It keeps the last result if the servers don't answer.
func (j *Journal) measureAccount() {
	if j.server != nil {
		return
	}
	ctx, cancel := context.WithTimeout(j.ctx, answerTime)
	defer cancel()
	account, err := j.stream.AccountInfo(ctx)
	if err != nil {
		return
	}
	used, limit := float64(account.Store), float64(account.Limits.MaxStore)
	replicas := max(j.Replicas, 1)
	if tier, ok := account.Tiers[fmt.Sprint("R", replicas)]; ok { // a tier's limit applies to one replica
		used, limit = float64(tier.Store), float64(tier.Limits.MaxStore)*float64(replicas)
	}
	j.accountLow.Store(limit > 0 && used > limit*(1-accountReserve))
}

// Usage returns the bytes that one replica stores for "rooms", "coursework" and "engines".
func (j *Journal) Usage(ctx context.Context) (map[string]int64, error) {
	kinds := map[string]string{streamName: "rooms", bucketStream: "rooms", courseworkStream: "coursework", buildsStream: "engines"}
	usage := map[string]int64{}
	for stream, kind := range kinds {
		s, err := j.stream.Stream(ctx, stream)
		if err != nil {
			return nil, fmt.Errorf("journal: measuring %s: %w", stream, err)
		}
		usage[kind] += int64(s.CachedInfo().State.Bytes)
	}
	return usage, nil
}
