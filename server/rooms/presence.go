package rooms

import (
	"encoding/json"
	"maps"
	"math/rand/v2"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/wire"
)

const (
	awayTime  = 20 * time.Second // without a connection, until the log says that somebody is away
	askedTime = 5 * time.Second  // until the same is written again
	seenTime  = 15 * time.Minute // to note again that a room is in use, which may be kept for an hour without
)

// presence is who is here, and where he looks. It is in no log.
type presence struct {
	due    bool                 // something has changed
	known  map[int]string       // what everybody knows, by participant: a wire.Presence as JSON
	others map[string]neighbour // by server: those whom it has said to be there
	gone   map[int]time.Time    // since when somebody who is not away has not been here
	noted  map[int]remark       // that somebody is away or back
	seen   time.Time            // when it was last kept that somebody was here
	spoken time.Time            // when other servers were last told who is here
}

func newPresence() presence {
	return presence{known: map[int]string{}, others: map[string]neighbour{}, gone: map[int]time.Time{}, noted: map[int]remark{}}
}

// come notes that somebody has come in. His other connections end.
func (r *room) come(s *socket) {
	s.say(wire.Who{M: "who", Here: r.everybody()})
	if s.p == 0 {
		return
	}
	s.came, s.lot = time.Now(), rand.Uint64()
	r.tellOthers(word{Claim: &claim{P: s.p, Lot: s.lot}})
	r.elsewhere(s.p, s)
	r.presence.due = true
	if r.teaches(s.p) {
		r.brief(s)
	}
}

// elsewhere ends the connections of a participant, but for one.
func (r *room) elsewhere(p int, but *socket) {
	for s := range r.sockets {
		if s.p == p && s != but {
			s.bye(wire.Elsewhere, "You opened this room in another tab or on another device.", -1)
		}
	}
}

// left notes that a connection has ended.
func (r *room) left(s *socket) {
	wasUsing := r.class == "" || s.p == meetingTeacher
	if wasUsing && !r.isUsed() {
		r.see()
	}
	r.presence.due = r.presence.due || s.p > 0
}

// isHere takes what a participant shows of himself.
func (s *socket) isHere(h wire.Here) {
	if s.watches() {
		return
	}
	if len(h.At) > 2 || len(h.On) > wire.OnMax || engine.Plain(h.On) != h.On {
		s.refuse(wire.No{Code: string(roomlog.Malformed), Say: "Invalid presence update: \"at\" must be a position, and \"on\" at most 64 printable characters."})
		return
	}
	h.M = ""
	s.room.mu.Lock()
	defer s.room.mu.Unlock()
	s.here, s.room.presence.due = h, true
	s.room.rouse()
}

// present is who is here, at this server or another.
func (r *room) present() map[int]wire.Presence {
	all := r.elsewherePresent()
	maps.Copy(all, r.presentHere())
	return all
}

func (r *room) presentHere() map[int]wire.Presence {
	all := map[int]wire.Presence{}
	for s := range r.sockets {
		if s.p > 0 && s.ctx.Err() == nil {
			all[s.p] = wire.Presence{P: s.p, Here: s.here}
		}
	}
	return all
}

// everybody is what all others know. Of what is newer somebody who comes in hears with them, also that who came just before has left.
func (r *room) everybody() []wire.Presence {
	all := []wire.Presence{}
	for _, text := range r.known {
		var p wire.Presence
		if err := json.Unmarshal([]byte(text), &p); err != nil {
			panic(err)
		}
		all = append(all, p)
	}
	return all
}

// tellPresence sends everybody what has changed.
func (r *room) tellPresence() {
	if !r.presence.due {
		return
	}
	r.presence.due = false
	var changed []wire.Presence
	now := r.present()
	for n, p := range now {
		text, err := json.Marshal(p)
		if err != nil {
			panic(err)
		}
		if r.known[n] != string(text) {
			r.known[n] = string(text)
			changed = append(changed, p)
		}
	}
	for n := range r.known {
		if _, here := now[n]; !here {
			delete(r.known, n)
			changed = append(changed, wire.Presence{P: n, Gone: true})
		}
	}
	if len(changed) > 0 {
		r.all(newFrame(wire.Who{M: "who", Here: changed}))
	}
	r.spoken = time.Time{}
}

// attend writes who has been away for long, and who is back.
func (r *room) attend(now time.Time) {
	if now.Sub(r.seen) > seenTime && r.isUsed() {
		r.see()
	}
	if now.Sub(r.spoken) > remindTime && r.Config.Journal.URL != "" {
		r.spoken = now
		r.tellOthers(word{Here: r.listHere()})
	}
	here := r.present()
	for i, p := range r.fold.Participants() {
		n := i + 1
		_, present := here[n]
		if present || p.Away || p.Can == 0 {
			delete(r.presence.gone, n)
		} else if r.presence.gone[n].IsZero() {
			r.presence.gone[n] = now
		}
		since, gone := r.presence.gone[n]
		switch {
		case r.fold.Ended():
		case present && p.Away:
			r.remark(n, "back", now)
		case gone && now.Sub(since) >= awayTime:
			r.remark(n, "away", now)
		}
	}
}

// remark writes that somebody is away or back, and does not do so again before the log can have it.
func (r *room) remark(p int, is string, now time.Time) {
	if last := r.noted[p]; last.is != is || now.Sub(last.at) > askedTime {
		r.noted[p] = remark{is, now}
		r.note(roomlog.Entry{Is: is, P: p})
	}
}

// A remark is what was last written of whether somebody is here.
type remark struct {
	is string
	at time.Time
}
