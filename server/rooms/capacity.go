package rooms

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/rooms/wire"
)

// capacity is how much one server holds at once. Meetings go beyond it, by their rank.
type capacity struct {
	rooms     int // in use
	sockets   int // that have said a valid hello
	greetings int // sockets that haven't yet
}

// A rank says by how many eighths a room may exceed the server's capacity. Whatever the lower ranks take, the last eighth is left for it.
type rank int

const (
	visitorsRoom rank = iota
	newMeeting        // of a class that a stranger may have just created
	establishedMeeting
)

func (r rank) limit(capacity int) int { return capacity + int(r)*capacity/8 }

// rankOf takes the ID of the class whose meeting a room is, or "".
func (h *Rooms) rankOf(ctx context.Context, class string) (rank, error) {
	if class == "" {
		return visitorsRoom, nil
	}
	if h.OpenKey != "" {
		return establishedMeeting, nil
	}
	holder, err := h.holderOf(ctx, classes.Owner(class))
	if holder.Established(h.now()) {
		return establishedMeeting, nil
	}
	return newMeeting, err
}

func serverFull(limit int, what string) farewell {
	return farewell{wire.Full, fmt.Sprintf("This server has reached its limit of %d %s. Try again later.", limit, what), 60_000}
}

// greet notes a new connection. Nobody knows yet whether it is for a meeting, so when too many wait, the oldest makes way. The caller holds h.mu.
func (h *Rooms) greet(s *socket) {
	if len(h.greetings) >= h.capacity.greetings {
		oldest := slices.MinFunc(slices.Collect(maps.Keys(h.greetings)), func(a, b *socket) int { return h.greetings[a].Compare(h.greetings[b]) })
		delete(h.greetings, oldest)
		oldest.bye(errLate.code, errLate.say, soon())
	}
	h.greetings[s] = time.Now()
}

// seat counts a connection against the server's capacity, until its end.
func (h *Rooms) seat(ctx context.Context, s *socket, class string) error {
	r, err := h.rankOf(ctx, class)
	if err != nil {
		return err
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if limit := r.limit(h.capacity.sockets); len(h.seated) >= limit {
		return serverFull(limit, "connections")
	}
	delete(h.greetings, s)
	h.seated[s] = true
	return nil
}
