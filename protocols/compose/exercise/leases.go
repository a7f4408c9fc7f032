package exercise

import (
	"slices"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
)

// longestLease is the longest TTL that a run waits for. It bounds the events that heartbeats and polling use during the pause. The run
// lowers a longer TTL to this, because a longer lease only takes a longer pause to do the same harm.
const longestLease = 2 * engine.Minute

// markCriticalSections takes the calls that a handler has reached, and gives each of its locks those that are made while it is held.
func markCriticalSections(handler *plan.Step, calls []*call) {
	for i, lock := range calls {
		if lock.handler != handler || !lock.Acquires() {
			continue
		}
		for _, c := range calls[i+1:] {
			if c.Releases() && c.sure && c.handler == handler && c.Part == lock.Part && c.lock == lock.lock {
				break
			}
			if c.background == lock.background && !c.Acquires() && !c.Releases() {
				lock.critical = append(lock.critical, c)
			}
		}
	}
}

// A pausePoint is a call after which a lock's holder can act on stale data.
type pausePoint struct {
	*call
	writes bool // the call's own handler makes the write that follows
}

// pausePoints lists the last read before each write under a lock. If there is no such read, it is the call that takes the lock.
func pausePoints(lock *call) (points []pausePoint) {
	var read *call
	for _, c := range lock.critical {
		if c.verb == reads {
			read = c
		} else if read != nil {
			points, read = append(points, pausePoint{read, read.handler == c.handler}), nil
		}
	}
	if points == nil {
		return []pausePoint{{lock, true}}
	}
	return points
}

// expireLeases adds the runs in which a lock's holder pauses until its lease has expired, and then carries on.
func (b *breakage) expireLeases(lock *call) {
	ttl, _ := engine.ParseDuration(fieldOf(b.plan.Settings.Params[lock.Part.Index], "ttl")) // the engine has printed it
	for _, point := range pausePoints(lock) {
		c := *point.call
		c.transaction = nil // the pause follows the read itself, and not the commit
		who := lock.service.Name + " pauses"
		if point.writes && c.service != lock.service {
			who = lock.service.Name + " and " + c.service.Name + " pause"
		}
		title := who + " after " + b.name(&c) + ", holding a lock"
		if ttl > longestLease {
			title += " (TTL lowered to " + seconds(longestLease) + " for this run)"
		}
		if slices.ContainsFunc(b.trials, func(t trial) bool { return t.title == title }) {
			continue
		}
		contended := b.rivals != "" && !c.background
		b.boxes = append(b.boxes, b.box)
		b.trials = append(b.trials, trial{title, func(d *driver) {
			if ttl > longestLease {
				d.at(1).do("set %s.ttl=%v", lock.Part.Name, longestLease)
			}
			if contended {
				// Only one request: another would wait for the lock, and take the key after its visitor has left.
				d.at(5000).visit(b.rivals + " count=1")
			} else {
				b.load(d)
			}
			holder := d.watchHolder(lock)
			if !contended {
				d.wait(warmUp)
			}
			if c.primary != nil {
				d.chapter(c.primary.Name + " is down, so requests fall back").crash(stores(c.primary)...)
			}
			paused := []string{d.untilCall(&c)}
			if last := holder(); c.service != lock.service && point.writes {
				paused = append(paused, last)
			} else if c.service != lock.service {
				paused[0] = last
			}
			d.chapter("The lock’s holder pauses").doEach("pause", paused)
			if d.wait(min(ttl, longestLease) + outage); contended {
				d.chapter("More requests arrive").visit(b.rivals + " count=14")
				d.wait(quietSeconds * engine.Second)
			}
			d.chapter("It carries on").doEach("resume", paused)
			d.wait(engine.Second)
		}, b.checks})
	}
}

// watchHolder returns a function that ends the watch, and names the instance that took a lock last, or any if none has.
func (d *driver) watchHolder(lock *call) func() string {
	holder := lock.service.Machines[0].Name
	d.watch(lock.service.Name, watcher(func(m *plan.Machine, r machine.Report) {
		if r.Action == machine.Returned && r.Seat.Part.Name == lock.Part.Name && lock.Part.Kind.Read(r.Body).Token != "" {
			holder = m.Name
		}
	}))
	return func() string {
		d.watch(lock.service.Name, nil)
		return holder
	}
}

func (d *driver) doEach(action string, machines []string) {
	for _, m := range machines {
		d.do("%s %s", action, m)
	}
}
