package rooms

import (
	"regexp"
	"time"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/wire"
)

const (
	hashKeys   = 512 // moments of which hashes are remembered
	hashValues = 8   // different hashes of one

	hashesBurst = 5 // of one connection; then one in hashesEach
	hashesEach  = 2 * time.Second
)

// A moment is what a hash is of: honest clients of the same engines have the same.
type moment struct {
	b  int
	ev int64
	a  int
}

// hashes are who has which hash of a moment. Somebody whose hash others have, too, and as many as have his, is told; he
// computes the run again. The server computes nothing, so it does not know who is right.
type hashes struct {
	heard map[moment]*opinions
	order []moment // as they came, to forget the oldest
}

// opinions are the hashes of one moment.
type opinions struct {
	who  map[string]map[int]bool // by hash
	told map[int]string          // by participant: the other hash that he was told of
}

func newHashes() hashes { return hashes{heard: map[moment]*opinions{}} }

var hashForm = regexp.MustCompile(`^[0-9a-f]{16}$`)

// hash takes what somebody has computed.
func (s *socket) hash(h wire.Hash) {
	if s.p == 0 {
		return // a screen counts as nobody
	}
	if !hashForm.MatchString(h.X) {
		s.refuse(wire.No{Code: string(roomlog.Malformed), Say: "Field \"x\" must be a hash of 16 hexadecimal digits."})
		return
	}
	if !s.hashes.Allow() {
		s.refuse(wire.No{Code: "rate", Say: "Too many hashes: the limit is one every 2 seconds. Wait before sending the next."})
		return
	}
	s.room.mu.Lock()
	defer s.room.mu.Unlock()
	s.room.compare(s.p, h)
	s.room.tellOthers(word{P: s.p, Hash: &h})
}

// compare notes a hash, and tells those who are not with most.
func (r *room) compare(p int, h wire.Hash) {
	o := r.opinions(moment{h.B, h.Ev, h.A})
	for _, who := range o.who {
		delete(who, p)
	}
	if o.who[h.X] == nil {
		if len(o.who) == hashValues {
			return
		}
		o.who[h.X] = map[int]bool{}
	}
	o.who[h.X][p] = true
	if len(o.who) == 1 {
		return
	}
	for s := range r.sockets {
		if mine, other := o.against(s.p); other != "" && o.told[s.p] != other {
			o.told[s.p] = other
			s.say(wire.Differ{M: "differ", B: h.B, Ev: h.Ev, Yours: mine, Others: other})
		}
	}
}

// opinions are those of a moment; the oldest are forgotten for a new one.
func (r *room) opinions(m moment) *opinions {
	o := r.heard[m]
	if o == nil {
		if len(r.hashes.order) == hashKeys {
			delete(r.heard, r.hashes.order[0])
			r.hashes.order = r.hashes.order[1:]
		}
		o = &opinions{map[string]map[int]bool{}, map[int]string{}}
		r.heard[m] = o
		r.hashes.order = append(r.hashes.order, m)
	}
	return o
}

// against returns somebody's hash, and another that at least as many have; "" when there is none.
func (o *opinions) against(p int) (mine, other string) {
	for x, who := range o.who {
		if who[p] {
			mine = x
		}
	}
	if mine == "" {
		return "", ""
	}
	most := len(o.who[mine])
	for x, who := range o.who {
		if x != mine && (len(who) > most || len(who) == most && (other == "" || x < other)) {
			other, most = x, len(who)
		}
	}
	return mine, other
}
