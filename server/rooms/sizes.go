package rooms

import (
	"strings"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/scenario"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

// readMax is how much of a request or frame with a scenario is read. It allows for JSON escapes, and for any scenario that a page can run,
// so that one that is too large for a room is refused without closing its author's connection.
const readMax = 2 * scenario.TextMax

var tooLarge = roomlog.Void{Reason: roomlog.Limit,
	Say: "This run is too large for a room: its scenario and any program must fit in 64 kB. Share it as a file instead."}

// frameFits returns why an entry may not arrive in a frame of this size. A scenario is measured by encode instead.
func frameFits(e *roomlog.Entry, size int) roomlog.Void {
	switch {
	case e.Is == "scenario", e.Is == "revise", e.Is == "annotate":
	case len(e.Acts) > 0 && size > wire.BranchMax:
		return roomlog.Void{Reason: roomlog.Limit, Say: "This message is too large: the limit is 64 KiB."}
	case len(e.Acts) == 0 && size > wire.FrameMax:
		return roomlog.Void{Reason: roomlog.Limit, Say: "This message is too large: the limit is 16 KiB."}
	}
	return roomlog.Void{}
}

// scenarioFits returns why a room can't take this scenario. Call it before parsing one.
func scenarioFits(text string) roomlog.Void {
	if len(text) > wire.ScenarioMax {
		return tooLarge
	}
	return roomlog.Void{}
}

// shortEscapes rewrites the six-byte escapes of [roomlog.Entry.Append], which would add a quarter to a scenario of short lines. The first
// pair keeps an escaped backslash from being read as the start of an escape.
var shortEscapes = strings.NewReplacer(`\\`, `\\`, `\u000a`, `\n`, `\u0009`, `\t`, `\u000d`, `\r`)

// encode returns an entry as it is stored, or why the journal would not take it.
func encode(e *roomlog.Entry) ([]byte, roomlog.Void) {
	text := shortEscapes.Replace(string(e.Append(nil)))
	if len(text) > journal.EntryMax {
		return nil, tooLarge
	}
	return []byte(text), roomlog.Void{}
}

// attemptsLimit is how much text a room can have before its attempts stop growing. The rest is for its log.
const attemptsLimit = roomlog.BytesMax / 10 * 9

// textBytes is the size of the room's log and challenge attempts. The caller holds r.mu.
func (r *room) textBytes() int { return r.fold.Bytes() + r.tries.total }

// hasSpace returns why a room takes no more entries. The fold knows only of the log's own size. The caller holds r.mu.
func (r *room) hasSpace(e *roomlog.Entry) roomlog.Void {
	if r.tries.total > 0 && r.textBytes() > roomlog.BytesMax && e.Is != "end" {
		return roomlog.Void{Reason: roomlog.Limit, Say: "This room is full. Create a new room from here."}
	}
	return roomlog.Void{}
}
