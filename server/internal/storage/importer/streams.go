package importer

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/internal/storage/natsfiles"
	"quorumlab/server/rooms/journal"
)

// A source has the streams of an earlier release. Read is as for [natsfiles.Store.Read].
type source interface {
	Read(ctx context.Context, stream, filter string, each func(natsfiles.Message) error) error
}

// The starts of subjects.
const (
	roomDocuments       = "$KV.ql-rooms.room."
	courseworkDocuments = "$KV.ql-coursework.room."
	buildDescriptions   = "$O.ql-builds.M."
	buildChunks         = "$O.ql-builds.C."
)

// A conversion turns the messages of a source into records, in one attempt at a transaction.
type conversion struct {
	journal *journal.Journal
	from    source
	put     func(journal.Record) error

	damage    []string
	lostTexts int
}

// convert copies everything, and returns a sentence for each loss that it finds beyond those that the source marks.
func convert(ctx context.Context, j *journal.Journal, from source, put func(journal.Record) error) (damage []string, _ error) {
	c := &conversion{journal: j, from: from, put: put}
	for _, step := range []func(context.Context) error{c.copyLogs, c.copyDocuments, c.copyBuilds, c.tidyCoursework} {
		if err := step(ctx); err != nil {
			return nil, err
		}
	}
	if err := classes.Upgrade(ctx, j); err != nil {
		return nil, err
	}
	if c.lostTexts > 0 {
		c.damage = append(c.damage, fmt.Sprintf("Lost submissions and drafts: %d.", c.lostTexts))
	}
	return c.damage, nil
}

func newRecord(bucket, owner, name string, m natsfiles.Message) journal.Record {
	r := journal.Record{Bucket: bucket, Owner: owner, Name: name, Stamp: m.Time.UnixMicro(), State: journal.Live}
	switch {
	case m.Lost:
		r.State = journal.Lost
	case m.Marker:
		r.State = journal.Deleted
	default:
		r.Body = m.Data
	}
	return r
}

func foreign(subject string) error {
	return fmt.Errorf("a message with the subject %q was not written by Quorumlab", subject)
}

func (c *conversion) copyLogs(ctx context.Context) error {
	lengths := map[string]uint64{}
	return c.from.Read(ctx, natsfiles.Logs, ">", func(m natsfiles.Message) error {
		words := strings.Split(m.Subject, ".")
		if len(words) < 3 {
			return foreign(m.Subject)
		}
		room := words[2]
		if words[1] == "r" {
			lengths[room]++
			return c.put(newRecord(journal.LogBucket, room, journal.MessageName(lengths[room]), m))
		}
		vote, err := voteRecord(m, words, lengths[room])
		isProbe := lengths[room] == 0 && len(bytes.TrimSpace(vote.Body)) == 0 // a server's test of whether it can write
		if err != nil || isProbe {
			return err
		}
		return c.put(vote)
	})
}

func voteRecord(m natsfiles.Message, words []string, logLength uint64) (journal.Record, error) {
	if len(words) != 5 {
		return journal.Record{}, foreign(m.Subject)
	}
	question, errQuestion := strconv.Atoi(words[3])
	voter, errVoter := strconv.Atoi(words[4])
	var answer string
	if errQuestion != nil || errVoter != nil || !m.Lost && json.Unmarshal(m.Data, &answer) != nil {
		return journal.Record{}, foreign(m.Subject)
	}
	m.Data = []byte(answer)
	return newRecord(journal.VotesBucket, words[2], journal.VoteName(question, voter, logLength), m), nil
}

// The first release with assignments kept them in the rooms' bucket. The next one moved each when it was first used, with assignmentName
// last. So the old documents are the assignment until the coursework bucket has that name or a marker for it, and are garbage from then on.
const assignmentName = "assignment"

func isOfAssignment(name string) bool {
	return name == assignmentName || strings.HasPrefix(name, "student.")
}

// unmoved returns the set of the assignments that are still in the rooms' bucket.
func (c *conversion) unmoved(ctx context.Context) (map[string]bool, error) {
	ids := map[string]bool{}
	err := c.from.Read(ctx, natsfiles.Rooms, roomDocuments+"*."+assignmentName, func(m natsfiles.Message) error {
		if id, _ := splitDocument(m.Subject, roomDocuments); !m.Marker {
			ids[id] = true
		}
		return nil
	})
	if err != nil || len(ids) == 0 {
		return ids, err
	}
	return ids, c.from.Read(ctx, natsfiles.Coursework, courseworkDocuments+"*."+assignmentName, func(m natsfiles.Message) error {
		id, _ := splitDocument(m.Subject, courseworkDocuments)
		delete(ids, id)
		return nil
	})
}

// splitDocument returns an empty name for a subject that doesn't start with prefix.
func splitDocument(subject, prefix string) (owner, name string) {
	if key, ok := strings.CutPrefix(subject, prefix); ok {
		owner, name, _ = strings.Cut(key, ".")
	}
	return owner, name
}

func (c *conversion) copyDocuments(ctx context.Context) error {
	unmoved, err := c.unmoved(ctx)
	if err != nil {
		return err
	}
	moved := map[string]bool{}
	err = c.from.Read(ctx, natsfiles.Coursework, ">", func(m natsfiles.Message) error {
		owner, name := splitDocument(m.Subject, courseworkDocuments)
		if name == "" || unmoved[owner] { // an interrupted move left copies, which can be out of date
			return nil
		}
		moved[owner] = true
		return c.put(newRecord(journal.CourseworkBucket, owner, name, m))
	})
	if err != nil {
		return err
	}
	return c.from.Read(ctx, natsfiles.Rooms, ">", func(m natsfiles.Message) error {
		owner, name := splitDocument(m.Subject, roomDocuments)
		switch words := strings.Split(m.Subject, "."); {
		case m.Marker:
		case len(words) == 4 && (words[2] == "code" || words[2] == "once"):
			return c.put(newRecord(journal.CodesBucket, words[3], words[2], m))
		case isOfAssignment(name) && !moved[owner]: // also the remains of one without assignmentName, which count as damaged
			return c.put(newRecord(journal.CourseworkBucket, owner, name, m))
		case name != "" && !isOfAssignment(name):
			return c.put(newRecord(journal.RoomsBucket, owner, name, m))
		}
		return nil
	})
}

// A build is the description of an object in NATS's object store.
type build struct {
	Name    string `json:"name"`
	NUID    string `json:"nuid"` // the last word of its chunks' subject
	Digest  string `json:"digest"`
	Deleted bool   `json:"deleted"`
}

func (c *conversion) copyBuilds(ctx context.Context) error {
	var builds []build
	err := c.from.Read(ctx, natsfiles.Builds, buildDescriptions+">", func(m natsfiles.Message) error {
		var b build
		if json.Unmarshal(m.Data, &b) == nil && !b.Deleted {
			builds = append(builds, b)
		}
		return nil
	})
	for _, b := range builds {
		if err == nil {
			err = c.copyBuild(ctx, b)
		}
	}
	return err
}

func (c *conversion) copyBuild(ctx context.Context, b build) error {
	var data []byte
	err := c.from.Read(ctx, natsfiles.Builds, buildChunks+b.NUID, func(m natsfiles.Message) error {
		data = append(data, m.Data...)
		return nil
	})
	if err != nil {
		return err
	}
	if sum := sha256.Sum256(data); b.Digest != "SHA-256="+base64.URLEncoding.EncodeToString(sum[:]) {
		note := "The stored engines of build " + b.Name + " were damaged before the import."
		c.damage = append(c.damage, note)
		return c.journal.NoteLoss(ctx, note)
	}
	return c.journal.KeepBuild(ctx, b.Name, data)
}
