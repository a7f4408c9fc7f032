package rooms

import (
	"time"

	"golang.org/x/time/rate"

	"quorumlab/server/internal/coursework/classes"
)

// newClassJoins counts each address's joins of each class, in memory only. Its burst is well below classes.ReservedMax, so one address
// can't take the reserve either.
func newClassJoins() *meter { return newMeter(rate.Every(6*time.Hour), 10) }

// joinerStore returns the store for one request to join a class.
func (h *Rooms) joinerStore(from, class string) classes.Store {
	store := h.classStore()
	store.MayUseReserve = h.limits.classJoins.of(class + " " + from).Allow()
	return store
}
