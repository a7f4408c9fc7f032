package importer

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"maps"
	"path"
	"strings"
	"testing"

	"quorumlab/server/internal/storage/natsfiles"
	"quorumlab/server/rooms/journal"
)

// messages is a source. Each is a subject, a space, and the data or "deleted".
type messages []string

func streamOf(subject string) string {
	words := strings.Split(subject, ".")
	return map[string]string{"ql": natsfiles.Logs, "$KV": "KV_" + words[1], "$O": natsfiles.Builds}[words[0]]
}

func (all messages) Read(_ context.Context, stream, filter string, each func(natsfiles.Message) error) (err error) {
	for _, m := range all {
		subject, data, _ := strings.Cut(m, " ")
		if wanted, _ := path.Match(strings.ReplaceAll(filter, ">", "*"), subject); wanted && streamOf(subject) == stream {
			err = errors.Join(err, each(natsfiles.Message{Subject: subject, Data: []byte(data), Marker: data == deleted}))
		}
	}
	return err
}

const (
	earlier = roomDocuments
	current = courseworkDocuments
)

func TestAnAssignmentIsInTheRoomsBucketUntilItsMoveIsComplete(t *testing.T) {
	t.Parallel()
	got, _ := preview(t, open(t, journal.Config{Dir: t.TempDir()}), messages{
		earlier + "room.record {}",
		earlier + "unmoved.assignment 1", earlier + "unmoved.student.a.record {}",

		earlier + "0b1f4d4e-7c1c-4a55-9d56-3f6a1c2b9e10.student.a.record {}",

		earlier + "half.assignment 2", earlier + `half.student.a.record {"name":"changed since"}`,
		current + "half.student.a.record {}", current + "half.student.b.record {}",

		earlier + "moved.assignment 3", earlier + "moved.student.a.record {}", current + "moved.assignment 4",
		earlier + "gone.assignment 5", earlier + "gone.student.a.record {}", current + "gone.assignment deleted",
	})
	got.expect(t, contents{
		"rooms/room/record":             "{}",
		"coursework/unmoved/assignment": "1", "coursework/unmoved/student.a.record": "{}",
		"coursework/half/assignment": "2", "coursework/half/student.a.record": `{"name":"changed since"}`,
		"coursework/0b1f4d4e-7c1c-4a55-9d56-3f6a1c2b9e10/student.a.record": "{}",

		"coursework/moved/assignment": "4",
		"coursework/gone/assignment":  deleted,
	})
}

func TestWhatACrashLeftOfDeletedWorkIsNotImported(t *testing.T) {
	t.Parallel()
	want := contents{
		"coursework/class-gone/class":        deleted,
		"coursework/class-c/student.ben":     deleted,
		"coursework/class-c/grade.ana.hw":    "9",
		"coursework/gone/assignment":         deleted,
		"coursework/hw/student.ben.record":   deleted,
		"coursework/hw/student.ana.record":   `{"onTime":{"text":"new"},"draft":{"text":"missing"}}`,
		"coursework/hw/student.ana.text.new": "work",
	}
	var from messages
	for key, body := range want {
		from = append(from, current+strings.ReplaceAll(strings.TrimPrefix(key, "coursework/"), "/", ".")+" "+body)
	}
	for _, leftover := range []string{"class-gone.student.ana", "class-c.grade.ben.hw", "class-c.grade.ana.gone", "gone.student.ana.record",
		"hw.student.ben.text.t", "hw.student.ana.text.old"} {
		from = append(from, current+leftover+" {}")
	}
	got, damage := preview(t, open(t, journal.Config{Dir: t.TempDir()}), from)
	want["coursework/hw/student.ana.text.missing"] = lost
	got.expect(t, want)
	if len(damage) != 1 {
		t.Errorf("the damage is %q", damage)
	}
}

func buildMessages(name, data string, chunks ...string) messages {
	sum := sha256.Sum256([]byte(data))
	var all messages
	for _, chunk := range chunks {
		all = append(all, buildChunks+name+" "+chunk)
	}
	digest := base64.URLEncoding.EncodeToString(sum[:])
	return append(all, fmt.Sprintf(`%s%s {"name":%[2]q,"nuid":%[2]q,"digest":"SHA-256=%s"}`, buildDescriptions, name, digest))
}

func importAll(t *testing.T, from messages) (j *journal.Journal, damage []string) {
	j = open(t, journal.Config{Dir: t.TempDir()})
	must(t, j.Import(t.Context(), func(ctx context.Context, put func(journal.Record) error) (err error) {
		damage, err = convert(ctx, j, from, put)
		return err
	}))
	return j, damage
}

func TestABuildIsImportedOnlyIfItMatchesItsDigest(t *testing.T) {
	t.Parallel()
	j, damage := importAll(t, append(buildMessages("whole", "abcd", "ab", "cd"), buildMessages("short", "abcd", "ab")...))
	whole, err := j.Build(t.Context(), "whole")
	must(t, err)
	if _, err := j.Build(t.Context(), "short"); string(whole) != "abcd" || !errors.Is(err, journal.ErrNothing) || len(damage) != 1 {
		t.Errorf("got %q and %v, with the damage %q", whole, err, damage)
	}
}

func TestVotesKeepTheirPlaceInTheLog(t *testing.T) {
	t.Parallel()
	j, _ := importAll(t, messages{
		`ql.r.room [{"ask":1}]`, `ql.v.room.1.7 "first"`, `ql.v.room.1.7 "second"`, `ql.v.probe.0.0 "  "`,
		`ql.r.room [{"close":1}]`, `ql.v.room.1.7 "late"`, `ql.v.room.1.8 "late"`,
	})
	votes, err := j.Votes(t.Context(), "room", 1, 2)
	must(t, err)
	if rooms, err := j.RoomIDs(t.Context()); !maps.Equal(votes, map[int]string{7: "second"}) || len(rooms) != 1 {
		t.Errorf("got the votes %v, and the rooms %v (%v)", votes, rooms, err)
	}
}
