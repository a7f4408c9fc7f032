package natsfiles

import (
	"fmt"
	"strings"
)

// The streams, which a cluster has too.
const (
	Logs       = "QL"               // ql.r.ROOM for a log, and ql.v.ROOM.QUESTION.VOTER for votes
	Rooms      = "KV_ql-rooms"      // $KV.ql-rooms.room.OWNER.NAME, $KV.ql-rooms.code.CODE and $KV.ql-rooms.once.CODE
	Coursework = "KV_ql-coursework" // $KV.ql-coursework.room.OWNER.NAME; only the last release has it
	Builds     = "OBJ_ql-builds"    // $O.ql-builds.M.NAME for a description, and $O.ql-builds.C.ID for the chunks
)

// MarkerHeader is the header of a message that deletes its document.
const MarkerHeader = "KV-Operation"

// The files and folders of a store, in its data directory.
const (
	StreamsDir    = "jetstream"
	InventoryFile = "inventory"
	RepairsDir    = "damaged"
)

func messagesDir(stream string) string      { return StreamsDir + "/$G/streams/" + stream + "/msgs" }
func indexFile(stream string) string        { return messagesDir(stream) + "/index.db" }
func blockFile(stream string, n int) string { return fmt.Sprintf("%s/%d.blk", messagesDir(stream), n) }

func isLog(subject string) bool   { return strings.HasPrefix(subject, "ql.r.") }
func isVote(subject string) bool  { return strings.HasPrefix(subject, "ql.v.") }
func isChunk(subject string) bool { return strings.HasPrefix(subject, "$O.ql-builds.C.") }
func isOnce(subject string) bool  { return strings.HasPrefix(subject, "$KV.ql-rooms.once.") }

// isListed reports whether an inventory lists a subject. It leaves out builds, one-time codes, and students' texts, which never change.
func isListed(subject string) bool {
	return !strings.HasPrefix(subject, "$O.") && !isOnce(subject) && !strings.Contains(subject, ".text.")
}

// matches reports whether a subject matches a filter, in which "*" stands for one word and a final ">" for any.
func matches(subject, filter string) bool {
	for {
		word, subjectRest, subjectGoesOn := strings.Cut(subject, ".")
		wanted, filterRest, filterGoesOn := strings.Cut(filter, ".")
		switch {
		case wanted == ">":
			return true
		case wanted != "*" && wanted != word:
			return false
		case !subjectGoesOn || !filterGoesOn:
			return subjectGoesOn == filterGoesOn
		}
		subject, filter = subjectRest, filterRest
	}
}

// describe names what a subject holds. It leaves out join codes, which are secret.
func describe(subject string) string {
	switch words := strings.SplitN(subject, ".", 5); {
	case isLog(subject):
		return "the log of room " + words[2]
	case isVote(subject):
		return "a vote in room " + words[2]
	case len(words) == 5 && words[2] == "room":
		return words[4] + " of " + words[3]
	}
	return "a join code"
}
