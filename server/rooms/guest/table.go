package guest

import (
	"context"
	"slices"

	"quorumlab/protocols/play/roleplay"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/internal/deals"
)

// A Place is a guest's table at one moment. Its methods return entries for [Guest.Do].
type Place struct {
	Table int // from 1
	Of    int // the entry that began the deal
	Seat  int // −1 while the guest waits for one
	Deal  roleplay.Deal
	Game  *roleplay.Game // the round as far as the deal takes it
}

// Place waits until the guest is at a table that has changed since an earlier Place, which is the zero value at first.
func (g *Guest) Place(ctx context.Context, since Place) (p Place, err error) {
	var name string
	err = g.Wait(ctx, func(r *roomlog.Room) bool {
		tables := r.Tables()
		n := slices.IndexFunc(tables.All, func(t roomlog.Table) bool { return slices.Contains(t.Members, g.p) })
		if n < 0 || len(g.log) < g.conn.upto {
			return false
		}
		t := &tables.All[n]
		name, p = tables.Protocol, Place{Table: n + 1, Of: t.Of, Seat: tables.Seat(t, slices.Index(t.Members, g.p)), Deal: deals.Copy(t.Deal)}
		return p.Table != since.Table || p.Of != since.Of || p.Seat != since.Seat || len(p.Deal.Answers) != len(since.Deal.Answers)
	})
	if err != nil {
		return p, err
	}
	protocol, err := deals.Protocol(g.Protocol, name)
	if err == nil {
		p.Game, err = roleplay.Play(protocol, p.Deal)
	}
	return p, err
}

// Choice answers the open question with an option, or with "" lets the protocol decide. The round must not be over.
func (p Place) Choice(option string) roomlog.Entry {
	turn := p.Game.Turn()
	return roomlog.Entry{Is: "choice", Table: p.Table, Of: p.Of, Q: turn.Q, Seat: turn.Seat, Do: option}
}

// Round starts a round, with the members moved on by shift seats from their first.
func (p Place) Round(round, shift int, seed int64) roomlog.Entry {
	return roomlog.Entry{Is: "deal", Table: p.Table, Of: p.Of, Round: round, Shift: shift, Seed: seed}
}
