package hooks

import (
	"time"

	"quorumlab/protocols/gotest/internal/guest/event"
	"quorumlab/protocols/gotest/internal/guest/kernel"
)

// Virtual time does not advance while code runs. These delays put back what the tests and the students' bugs depend on.
const (
	// With no latency, a clerk's loop would stop the clock, and the less there is, the more work it makes.
	latencyMin      = 50 * time.Microsecond
	clerkLatencyMax = time.Millisecond
	// A Raft may repair a log one entry at a time, and the tests of a lone server make 200,000 calls in two minutes.
	quickLatencyMax = 300 * time.Microsecond

	// A Raft gets slower as the log that it saves grows. That bounds the work of clients that write as fast as it commits.
	savePerCommand = 20 * time.Microsecond
	saveMax        = 12 * time.Millisecond

	// The speed tests need their 1,000 commands to be quick. Past that, saving slows again, since the work grows with the square of the log.
	longLog        = 1200 // commands
	longLogSaveMax = 40 * time.Millisecond

	// Without preemption, a goroutine would never lose the race for a mutex or a channel.
	lockOdds     = 32
	lockDelayMax = 200 * time.Microsecond
	stallOdds    = 16
	stallMax     = 20 * time.Millisecond
)

// stalls is set for even seeds.
var stalls bool

func upTo(d time.Duration) time.Duration { return time.Duration(kernel.Delays.Below(int64(d))) }

// travel takes as long as a message, which leaves after a wait.
func (e *end) travel(wait time.Duration) {
	longest := clerkLatencyMax
	if e.from != nil || layout == nil && inFlight == 1 { // without a layout, no Raft has been made
		longest = quickLatencyMax
	}
	time.Sleep(wait + latencyMin + upTo(longest-latencyMin))
}

// saveTime is how long a reply waits for its handler's save. It is not spent in Save, where a mutex is held.
func (s *server) saveTime() time.Duration {
	limit := saveMax
	if s.group.commands > longLog {
		limit = longLogSaveMax
	}
	return min(time.Duration(s.group.commands)*savePerCommand, limit)
}

// Locking comes before a goroutine locks the server's mutex.
func (s *server) Locking() {
	if kernel.Delays.Below(lockOdds) == 0 {
		time.Sleep(upTo(lockDelayMax))
	}
}

// Stall comes before a Raft sends on a channel.
func Stall(place string) {
	if stalls && kernel.Delays.Below(stallOdds) == 0 {
		pause := upTo(stallMax)
		emit(&event.Event{Kind: event.Stalled, Host: running().id(), Index: int(pause.Microseconds()), Text: place})
		time.Sleep(pause)
	}
}

// A search for a linearization can take exponential time. The tests give it a timeout, which expires only if its steps take time.
const (
	modelStepTime  = time.Microsecond
	modelStepRound = 1000 // steps between sleeps
)

var modelSteps int

// ModelStep begins the Step function of a model of porcupine.
func ModelStep() {
	if modelSteps++; modelSteps%modelStepRound == 0 {
		time.Sleep(modelStepRound * modelStepTime)
	}
}

const (
	// A loop is busy if its turns take less than this on average, for as many turns as its caller allows.
	busyTurn  = 100 * time.Microsecond
	loopRound = 100 // turns between looks at the clock
	busySleep = 2 * time.Millisecond
)

// busyLoops has the places of the loops that were found busy.
var busyLoops = map[string]bool{}

// A Loop is one execution of a for statement. One that never waits would stop the clock, though it may pass in real time. It is
// reported, and made to sleep from then on.
type Loop struct {
	turns int
	since time.Duration
	busy  bool
}

// Turn begins the loop's body.
func (l *Loop) Turn(place string, turnsMax int) {
	if l.turns++; l.busy || l.turns%loopRound == 0 {
		l.look(place, turnsMax)
	}
}

func (l *Loop) look(place string, turnsMax int) {
	fast := now()-l.since < time.Duration(l.turns)*busyTurn
	switch {
	case !fast:
		l.turns, l.since = 0, now()
	case l.busy && l.turns > 2:
		time.Sleep(busySleep)
		l.turns, l.since = 0, now()
	case busyLoops[place]:
		l.busy = true
	case l.turns >= turnsMax:
		busyLoops[place] = true
		emit(&event.Event{Kind: event.Spun, Host: running().id(), Text: place})
	}
}
