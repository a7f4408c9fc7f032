package guest

import (
	"fmt"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/wire"
)

// Teachers can also type these commands:
//
//	only me        everyone      set who can act
//	send out NAME  let in NAME   remove or readmit a participant
//	new code       close door    change the join code or lock the room (not logged)
//	code for NAME                get a transfer code for a participant who lost their device

var everyone = roomlog.Participants{roomlog.Everyone}

// parseGrant parses a command that changes permissions. For any other line, e.Is is "".
func (g *Guest) parseGrant(line string) (e roomlog.Entry, v roomlog.Void) {
	switch line {
	case "only me":
		return roomlog.Entry{Is: "grant", To: everyone, Can: roomlog.CanWatch}, v
	case "everyone":
		return roomlog.Entry{Is: "grant", To: everyone, Can: roomlog.CanWatch | roomlog.CanAct}, v
	}
	for what, can := range map[string]roomlog.Can{"send out ": 0, "let in ": roomlog.CanWatch} {
		if name, ok := strings.CutPrefix(line, what); ok {
			p, v := g.participantNamed(name)
			return roomlog.Entry{Is: "grant", To: roomlog.Participants{p}, Can: can}, v
		}
	}
	return e, v
}

// sendCodeCommand sends a command about join or transfer codes, and reports whether it sent one. The server's response
// goes to Config.Say.
func (g *Guest) sendCodeCommand(line string) (sent bool, v roomlog.Void) {
	var frame any
	switch name, isTransfer := strings.CutPrefix(line, "code for "); {
	case isTransfer:
		p, v := g.participantNamed(name)
		if v.Reason != "" {
			return false, v
		}
		frame = wire.Move{M: "move", P: p}
	case line == "new code", line == "close door":
		frame = wire.Door{M: "door", Open: line == "new code"}
	default:
		return false, v
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	g.send(frame)
	return true, v
}

// participantNamed returns the number of the participant with this name, ignoring case.
func (g *Guest) participantNamed(name string) (int, roomlog.Void) {
	g.mu.Lock()
	defer g.mu.Unlock()
	name = strings.TrimSpace(name)
	for i, p := range g.room.Participants() {
		if strings.EqualFold(p.Name, name) {
			return i + 1, roomlog.Void{}
		}
	}
	return 0, roomlog.Void{Reason: roomlog.Malformed, Say: "No participant is named " + engine.Quote(name) + "."}
}

// describeCode describes a new transfer code or a change of the join code.
func describeCode(r *roomlog.Room, m wire.Moved) string {
	switch {
	case m.M == "moved" && m.P > 0:
		return roomlog.Printable(fmt.Sprintf("Transfer code %s lets %s continue on another device. It works once and expires in %d minutes.", m.Code, name(r, m.P), int(wire.MoveTime.Minutes())))
	case m.M == "moved":
		return fmt.Sprintf("Transfer code %s lets you continue on another device. It works once and expires in %d minutes.", m.Code, int(wire.MoveTime.Minutes()))
	case m.Code == "":
		return "The room is locked. No one else can join."
	}
	return "The join code is " + m.Code + "."
}
