package assignments

import (
	"context"
	"sync/atomic"
)

// ClassCache remembers the classes of recent assignments, which saves each hand-in a read before it can take its class's lock. The zero
// value is ready for concurrent use.
type ClassCache [256]atomic.Pointer[struct{ assignment, class string }]

// ClassOf returns the ID of an assignment's class, which never changes. The assignment may have been deleted.
func (s Store) ClassOf(ctx context.Context, id string) (string, error) {
	slot := &s.ClassCache[hash(id)[0]]
	if known := slot.Load(); known != nil && known.assignment == id {
		return known.class, nil
	}
	a, err := s.document(ctx, id)
	if err == nil {
		slot.Store(&struct{ assignment, class string }{id, a.Course})
	}
	return a.Course, err
}
