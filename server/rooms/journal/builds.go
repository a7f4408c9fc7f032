package journal

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/nats-io/nats.go/jetstream"
)

// Beside the logs lie the builds with which they are computed: large, few, and the same for many rooms.

const (
	buildsName   = "ql-builds"
	buildsStream = "OBJ_" + buildsName
	buildTime    = 10 * time.Second // for one to be read or written, until that is tried again
)

func (j *Journal) makeBuilds(ctx context.Context) (jetstream.ObjectStore, error) {
	js, err := jetstream.New(j.reads) // what is large holds up nothing live
	if err != nil {
		return nil, err
	}
	return js.CreateOrUpdateObjectStore(ctx, jetstream.ObjectStoreConfig{
		Bucket:      buildsName,
		Description: "Quorumlab: the engines of shared rooms",
		Replicas:    max(j.Replicas, 1),
	})
}

// KeepBuild saves a build in place of what was under its name.
func (j *Journal) KeepBuild(ctx context.Context, name string, data []byte) error {
	_, err := insist(ctx, j, buildTime, func(ctx context.Context) (*jetstream.ObjectInfo, error) {
		return j.builds.PutBytes(ctx, name, data)
	})
	if err != nil {
		return fmt.Errorf("journal: storing build %s: %w", name, err)
	}
	return nil
}

// Build returns a build as it was kept, or ErrNothing.
func (j *Journal) Build(ctx context.Context, name string) ([]byte, error) {
	data, err := insist(ctx, j, buildTime, func(ctx context.Context) ([]byte, error) {
		return j.builds.GetBytes(ctx, name)
	})
	if errors.Is(err, jetstream.ErrObjectNotFound) {
		return nil, ErrNothing
	}
	if err != nil {
		return nil, fmt.Errorf("journal: reading build %s: %w", name, err)
	}
	return data, nil
}

// Builds are the names of those that are kept, and when each was saved last.
func (j *Journal) Builds(ctx context.Context) (map[string]time.Time, error) {
	all, err := insist(ctx, j, buildTime, func(ctx context.Context) ([]*jetstream.ObjectInfo, error) {
		return j.builds.List(ctx)
	})
	if err != nil && !errors.Is(err, jetstream.ErrNoObjectsFound) {
		return nil, fmt.Errorf("journal: listing builds: %w", err)
	}
	saved := make(map[string]time.Time, len(all))
	for _, b := range all {
		saved[b.Name] = b.ModTime
	}
	return saved, nil
}

// DropBuild forgets a build.
func (j *Journal) DropBuild(ctx context.Context, name string) error {
	_, err := insist(ctx, j, buildTime, func(ctx context.Context) (any, error) { return nil, j.builds.Delete(ctx, name) })
	if err != nil && !errors.Is(err, jetstream.ErrObjectNotFound) {
		return fmt.Errorf("journal: deleting build %s: %w", name, err)
	}
	return nil
}
