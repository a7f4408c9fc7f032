package rooms

import (
	"encoding/json"
	"log/slog"
	"time"

	"quorumlab/server/rooms/wire"
)

const (
	neighbourTime = 15 * time.Second // until a server that says nothing of a room has nobody there
	remindTime    = 5 * time.Second  // to say again who is here
)

// A word is what servers of the same rooms tell each other of one. It is lost when nobody listens, so whatever lasts is
// said again.
type word struct {
	Here    []wire.Presence `json:"here,omitempty"`    // all who are there; when nothing else is said, nobody may be
	Claim   *claim          `json:"claim,omitempty"`   // where somebody is who can be in one place only
	Q       int             `json:"q,omitempty"`       // P has answered it
	P       int             `json:"p,omitempty"`       // whom it is about
	C       int             `json:"c,omitempty"`       // the challenge of Attempt
	Attempt *wire.Attempt   `json:"attempt,omitempty"` // what somebody says of his
	Hash    *wire.Hash      `json:"hash,omitempty"`    // what P has computed
	Door    *codeChange     `json:"door,omitempty"`    // has changed
	Plan    bool            `json:"plan,omitempty"`    // the class plan has changed
	Recheck bool            `json:"recheck,omitempty"` // the roster of the meeting's class has changed

	textSizes // of Attempt
}

// A claim says that participant P has a connection, known by its lot, at the server that says so.
type claim struct {
	P    int           `json:"p"`
	Lot  uint64        `json:"lot,omitempty"`
	Age  time.Duration `json:"age,omitempty"`
	Over uint64        `json:"over,omitempty"` // the lot of his other connection, which it has heard of
	Ends bool          `json:"ends,omitempty"` // that one ends
}

// contend settles which connection of a participant stays, if he has one here, too: the newer. That he has come to another server may
// be old news, which a server heard of late that stood still or was cut off: so the other is asked, and a connection ends only when it
// was meant. Of both servers the one whose connection has the lower lot decides.
func (r *room) contend(c claim) {
	s := r.socketOf(c.P)
	switch {
	case s == nil, c.Over != 0 && c.Over != s.lot:
	case c.Ends:
		r.elsewhere(c.P, nil)
	case c.Over == 0, s.lot > c.Lot:
		r.tellOthers(word{Claim: &claim{P: c.P, Lot: s.lot, Age: time.Since(s.came), Over: c.Lot}})
	case s.over == c.Lot, time.Since(s.came) < c.Age:
		s.over = c.Lot
		r.tellOthers(word{Claim: &claim{P: c.P, Over: c.Lot, Ends: true}})
	default:
		r.elsewhere(c.P, nil)
	}
}

// socketOf is a participant's connection at this server; nil when he has none.
func (r *room) socketOf(p int) *socket {
	for s := range r.sockets {
		if s.p == p && s.ctx.Err() == nil {
			return s
		}
	}
	return nil
}

// A neighbour is another server of a room.
type neighbour struct {
	here  []wire.Presence
	heard time.Time
}

// tellOthers passes something on to the other servers.
func (r *room) tellOthers(w word) {
	text, err := json.Marshal(w)
	if err == nil {
		r.journal.Tell(r.id, text)
	} else {
		r.Log.Debug("rooms: failed to notify other instances", slog.Any("error", err))
	}
}

// tellAll tells every server of a room something, including this one.
func (h *Rooms) tellAll(id string, w word) {
	text, err := json.Marshal(w)
	if err == nil {
		h.hear(id, "", text)
		h.journal.Tell(id, text)
	}
	h.warn("rooms: failed to notify other instances", err)
}

// hear takes what another server tells.
func (h *Rooms) hear(id, from string, text []byte) {
	h.mu.Lock()
	r := h.rooms[id]
	h.mu.Unlock()
	var w word
	if r == nil || !r.isReady() || json.Unmarshal(text, &w) != nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case w.Claim != nil:
		r.contend(*w.Claim)
		r.spoken = time.Time{} // his server may not know yet who is here
	case w.Door != nil:
		r.applyCodeChange(*w.Door)
	case w.Recheck:
		r.recheck()
	case w.Plan:
		r.teachers(planChanged)
	case w.Q > 0:
		r.hasVoted(w.Q, w.P)
	case w.Attempt != nil:
		r.hasTried(w.C, *w.Attempt, w.textSizes)
	case w.Hash != nil:
		r.compare(w.P, *w.Hash)
	default:
		r.others[from] = neighbour{w.Here, time.Now()}
		r.presence.due = true
		r.rouse()
	}
}

// elsewherePresent are those at other servers.
func (r *room) elsewherePresent() map[int]wire.Presence {
	all := map[int]wire.Presence{}
	for from, n := range r.others {
		if time.Since(n.heard) > neighbourTime {
			delete(r.others, from)
			r.presence.due = true
			continue
		}
		for _, p := range n.here {
			all[p.P] = p
		}
	}
	return all
}

// listHere are those at this server.
func (r *room) listHere() []wire.Presence {
	var all []wire.Presence
	for _, p := range r.presentHere() {
		all = append(all, p)
	}
	return all
}
