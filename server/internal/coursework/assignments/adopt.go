package assignments

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"

	"quorumlab/server/internal/storage/retention"
	"quorumlab/server/rooms/journal"
)

// Lone is what an assignment that was stored without a class has in place of one.
type Lone struct {
	Title   string `json:"title"`
	Created int64  `json:"created"`
	Due     int64  `json:"due"`
	Deletes int64  `json:"deletes"`
	Locked  bool   `json:"locked"`
	KeyHash []byte `json:"keyHash"`
	retention.Mark

	Students map[string]LoneStudent `json:"-"` // by ID
	Lost     []string               `json:"-"` // the IDs of those whose records the store has lost
}

// A LoneStudent is a student of a Lone.
type LoneStudent struct {
	Name    string `json:"name"`
	Joined  int64  `json:"joined"`
	KeyHash []byte `json:"keyHash"`
}

// Adopt gives an assignment a class if it has none. It takes the keys, names and dates out of the assignment's documents, and returns
// them for that class, which the caller must store in the same transaction. For any other assignment, it returns nil.
func (s Store) Adopt(ctx context.Context, id, class string) (*Lone, error) {
	text, err := s.Journal.Get(ctx, id, RecordName)
	if err != nil {
		return nil, ignore(err, journal.ErrNothing)
	}
	a, lone := assignment{id: id}, &Lone{Students: map[string]LoneStudent{}}
	if err := errors.Join(json.Unmarshal(text, &a), json.Unmarshal(text, lone)); err != nil || a.Course != "" {
		return nil, err
	}
	documents, errRecords := s.Journal.All(ctx, id, recordName("*"))
	listed, errListed := s.listing(ctx, id, "student.>")
	if err := errors.Join(errRecords, errListed); err != nil {
		return nil, err
	}
	lone.Lost = slices.Sorted(maps.Keys(listed.lostRecords()))
	for _, d := range documents {
		var student LoneStudent
		var rec record
		if err := errors.Join(json.Unmarshal(d.Text, &student), json.Unmarshal(d.Text, &rec)); err != nil {
			return nil, err
		}
		lone.Students[studentOf(d.Name)] = student
		if err := s.put(ctx, id, d.Name, rec); err != nil {
			return nil, err
		}
	}
	a.Course = class
	return lone, s.keep(ctx, a)
}
