package journal

import (
	"context"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/nats-io/nats.go/jetstream"
)

// Names lists the names of the documents that match, by owner, without reading them. The owner can be "*", and names is a pattern as for
// [Journal.Forget]. The list includes deletion markers, and in a cluster it can be out of date.
func (b *Bucket) Names(ctx context.Context, owner, names string) (map[string][]string, error) {
	subjects, err := b.journal.subjects(ctx, b.stream(), b.subject("room."+owner+"."+names))
	if err != nil {
		return nil, fmt.Errorf("journal: listing %s of %s: %w", names, owner, err)
	}
	all := map[string][]string{}
	for _, subject := range slices.Sorted(maps.Keys(subjects)) {
		owner, name := splitSubject(subject)
		all[owner] = append(all[owner], name)
	}
	return all, nil
}

// Count returns the number of an owner's names that [Bucket.Names] would list, without transferring them.
func (b *Bucket) Count(ctx context.Context, owner, names string) (int, error) {
	keys, err := documentKeys(owner, names)
	if err != nil {
		return 0, err
	}
	j := b.journal
	request := fmt.Appendf(nil, `{"next_by_subj":%q,"seq":1,"batch":1}`, b.subject(keys))
	return insist(ctx, j, j.readTime(), func(ctx context.Context) (int, error) {
		for m, err := range j.ask(ctx, b.stream(), request, j.readTime()) {
			if err != nil {
				return 0, err
			}
			if !ends(m) {
				others, err := strconv.Atoi(m.Header.Get("Nats-Num-Pending"))
				return 1 + others, err
			}
		}
		return 0, nil
	})
}

// Logs returns the set of rooms that have a log or votes.
func (j *Journal) Logs(ctx context.Context) (map[string]bool, error) {
	subjects, err := j.subjects(ctx, streamName, ">")
	if err != nil {
		return nil, fmt.Errorf("journal: listing logs: %w", err)
	}
	rooms := map[string]bool{}
	for subject := range subjects {
		room, _ := splitSubject(subject)
		rooms[room] = true
	}
	return rooms, nil
}

// Sizes returns how many bytes each room or other owner stores in its log, votes and documents. It reads them all.
func (j *Journal) Sizes(ctx context.Context) (map[string]int64, error) {
	sizes := map[string]int64{}
	for _, stream := range []string{streamName, bucketStream, courseworkStream} {
		for m, err := range j.messages(ctx, stream, ">") {
			if err != nil {
				return nil, fmt.Errorf("journal: measuring %s: %w", stream, err)
			}
			if owner, _ := splitSubject(m.header.Get("Nats-Subject")); owner != "" {
				sizes[owner] += int64(len(m.text))
			}
		}
	}
	return sizes, nil
}

// splitSubject returns the owner of a subject, or "" if it has none, and "log", "votes" or the name of a document.
func splitSubject(subject string) (owner, name string) {
	switch words := strings.SplitN(subject, ".", 5); {
	case strings.HasPrefix(subject, logSubject("")):
		return words[2], "log"
	case strings.HasPrefix(subject, "ql.v."):
		return words[2], "votes"
	case len(words) == 5 && words[2] == "room":
		return words[3], words[4]
	}
	return "", ""
}

// subjects returns the number of messages for each of a stream's subjects that match a filter.
func (j *Journal) subjects(ctx context.Context, stream, filter string) (map[string]uint64, error) {
	return insist(ctx, j, purgeTime, func(ctx context.Context) (map[string]uint64, error) {
		return subjectsOf(ctx, j.stream, stream, filter)
	})
}

func subjectsOf(ctx context.Context, js jetstream.JetStream, stream, filter string) (map[string]uint64, error) {
	s, err := js.Stream(ctx, stream)
	if err != nil {
		return nil, err
	}
	info, err := s.Info(ctx, jetstream.WithSubjectFilter(filter))
	if err != nil {
		return nil, err
	}
	return info.State.Subjects, nil
}

// messages reads the messages of a stream that match a filter, in order.
func (j *Journal) messages(ctx context.Context, stream, filter string) iter.Seq2[value, error] {
	return func(yield func(value, error) bool) {
		for next := uint64(1); ; {
			request := fmt.Appendf(nil, `{"next_by_subj":%q,"seq":%d,"batch":%d,"max_bytes":%d}`, filter, next, pageMessages, pageBytes)
			page, err := insist(ctx, j, purgeTime, func(ctx context.Context) ([]value, error) { return j.values(ctx, stream, request) })
			if err != nil {
				yield(value{}, err)
			}
			if len(page) == 0 {
				return
			}
			for _, v := range page {
				if !yield(v, nil) {
					return
				}
				next = v.revision + 1
			}
		}
	}
}
