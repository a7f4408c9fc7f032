package rooms

import (
	"fmt"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roleplay"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/internal/deals"
)

// tableKinds are the kinds of entry that checkTable judges.
var tableKinds = []string{"tables", "deal", "choice"}

// checkTable returns why an entry about tables must not be logged. The fold's verdict comes first, so a resent entry is a duplicate, and
// one that lost a race is stale. The rest takes the protocol's rounds, which the fold doesn't know.
//
// Entries in flight, here or through another server, can't make a checked choice wrong: a deal or a choice that lands first makes it
// stale, and a new player is not asked before the next answer. The entry has no timestamp yet, so only the log judges whether a slow
// player has had their time.
//
// The caller holds r.mu. It is released while a round is replayed, so that one table doesn't hold up the room.
func (r *room) checkTable(e roomlog.Entry) roomlog.Void {
	if v := r.fold.Try(e).Void; v.Reason != "" {
		return v
	}
	tables := r.fold.Tables()
	if e.Is == "tables" {
		tables.Protocol = e.Do
	}
	p, err := deals.Protocol(r.Protocol, tables.Protocol)
	switch {
	case err != nil:
	case e.Is == "tables" && e.Limit != len(p.Roleplay.Seats):
		err = fmt.Errorf("a table of %s has %d seats, not %d", p.Name, len(p.Roleplay.Seats), e.Limit)
	case e.Is != "choice" && e.Round >= len(p.Roleplay.Rounds):
		err = fmt.Errorf("%s has rounds 0 to %d, not %d", p.Name, len(p.Roleplay.Rounds)-1, e.Round)
	case e.Is == "choice" && r.build == r.Rooms.build(): // other engines may ask other questions, and a refusal would block the table
		deal := deals.Copy(tables.All[e.Table-1].Deal)
		r.mu.Unlock()
		defer r.mu.Lock()
		err = checkChoice(p, deal, e)
	}
	if err != nil {
		return invalid(err)
	}
	return roomlog.Void{}
}

// checkChoice returns why a choice does not answer a deal's open question.
func checkChoice(p *engine.Protocol, deal roleplay.Deal, e roomlog.Entry) error {
	game, err := roleplay.Play(p, deal)
	if err != nil {
		return err
	}
	return game.Check(e.Seat, roleplay.Answer{Q: e.Q, Option: e.Do})
}
