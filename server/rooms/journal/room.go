package journal

import (
	"fmt"
	"time"
)

// A room is what this process knows of a room that it appends to or follows. Journal.mu guards all of it.
type room struct {
	name      string
	queue     []*write   // waiting for the message in flight
	waiting   int        // entries in queue
	saving    bool       // a goroutine publishes the queue
	sent      []*message // oldest first, those that some follower is still to get; only the last may not be stored yet
	followers map[*follower]bool

	gathering chan struct{} // set while the queue waits for more writes; closing it ends the wait
	took      time.Duration // the longest that saving a message has taken lately
}

func checkRoom(name string) error {
	if !isWord(name) {
		return fmt.Errorf("journal: room %q: expected 1 to 64 letters, digits, - and _", name)
	}
	return nil
}

// use returns the room, which stays known until leave finds nobody using it. The caller holds mu.
func (j *Journal) use(name string) *room {
	r := j.rooms[name]
	if r == nil {
		r = &room{name: name, followers: map[*follower]bool{}}
		j.rooms[name] = r
	}
	return r
}

// leave forgets a room that is no longer in use. The caller holds mu.
func (j *Journal) leave(r *room) {
	if !r.saving && len(r.followers) == 0 {
		delete(j.rooms, r.name)
	}
}

// settle forgets the messages that are stored and that all followers have got. The caller holds mu.
func (r *room) settle() {
	for len(r.sent) > 0 && r.sent[0].seq != 0 {
		for f := range r.followers {
			if f.got < r.sent[0].seq {
				return
			}
		}
		r.sent = r.sent[1:]
	}
}
