package assignments

import (
	"sync"
	"sync/atomic"
)

// Locks coordinates the Stores of one process. The zero value is ready to use.
type Locks struct {
	stripes [256]stripe
}

// A stripe is shared by the assignments whose IDs hash to it.
type stripe struct {
	migrating sync.Mutex
	admitting sync.RWMutex // shared while there are places for everyone who is joining
	joining   atomic.Int64
}

func (l *Locks) of(id string) *stripe { return &l.stripes[hash(id)[0]] }
