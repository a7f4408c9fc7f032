package edit

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/plan"
)

// The variables that the canvas stores a request under: its own ID, or the key that its load has drawn.
const ownID, drawnKey = "$id", "$key"

// A source is a load, with the handler of the visitors that it starts.
type source struct {
	line    int
	handler *plan.Step
	keys    string // as written; "" if the line has no keys=
	after   string
}

// keyed reports whether the load says which keys it has. Without that, all its requests have the same $key, which then means nothing.
func (s source) keyed() bool { return s.keys != "" || s.after != "" }

// drawsKeys reports whether the load picks from a fixed number of keys, which another can share.
func (s source) drawsKeys() bool { return s.keys != "" && s.keys != "0" && s.after == "" }

func (d *document) sources() (all []source) {
	for _, m := range d.timeline() {
		visit, ok := visitOf(m)
		if !ok {
			continue
		}
		for _, s := range d.plan.Services {
			if h := s.Route(visit.Route); s.Visitors && h != nil && d.mentions(m, s.Name) {
				all = append(all, source{m.Line, h, option(d.words(m.Line), "keys"), visit.After})
			}
		}
	}
	return all
}

// keyIn returns the variable that a handler stores its request under. It is $key if a load's key gets that far, through requests and
// queues. A handler that nothing leads to yet, or a nil one, gets $key if any load has keys.
func (d *document) keyIn(h *plan.Step) string {
	if d.keys == nil {
		d.keys = d.traceKeys()
	}
	if key, reached := d.keys[h]; reached {
		return key
	}
	return d.keys[nil]
}

func (d *document) traceKeys() map[*plan.Step]string {
	keys := map[*plan.Step]string{nil: ownID}
	var pass func(h *plan.Step, key string)
	pass = func(h *plan.Step, key string) {
		if keys[h] == key || keys[h] == drawnKey {
			return
		}
		keys[h] = key
		walk(h.Body, func(s *plan.Step) {
			switch s.Verb {
			case design.Ask:
				pass(askedRoute(s), key)
			case design.Call:
				sent := ownID
				if option(s.Command, "key") == drawnKey {
					sent = key
				}
				for _, next := range s.Part.Subscriptions {
					pass(next.Handler, sent)
				}
			}
		})
	}
	for _, load := range d.sources() {
		if load.keyed() {
			keys[nil] = drawnKey
			pass(load.handler, drawnKey)
		} else {
			pass(load.handler, ownID)
		}
	}
	for _, s := range d.plan.Services {
		for _, h := range handlers(s) {
			if losesKey(h) {
				pass(h, ownID)
			}
		}
	}
	return keys
}

// carriesKeys reports whether a queue's records have a key.
func carriesKeys(queue *plan.Part) bool { return strings.Contains(templateOf(queue.Kind).write, "KEY") }

func (at site) key() string { return at.d.keyIn(at.h) }

// followKeys rewrites the canvas's steps in each handler whose key a gesture has changed. A step is the canvas's if it is exactly what
// the canvas would have written before. Any other is the reader's, and stays as it is.
func (d *document) followKeys(before *document) {
	for {
		changed := false
		for _, s := range d.plan.Services {
			for _, h := range onHandlers(s) {
				if was, found := (site{d: d, s: s, h: h}).in(before); found {
					changed = site{d: d, s: s, h: h}.rekey(was) || changed
				}
			}
		}
		// A send that has its key now passes it on to the queue's consumers.
		if !changed || !d.commit() {
			return
		}
	}
}

// in finds a handler in an earlier version of the document. One gesture either renames or adds and removes, so a handler with a new
// name still has its place.
func (at site) in(before *document) (was site, found bool) {
	was = site{d: before, s: before.plan.Service(at.s.Name)}
	if was.s == nil && len(before.plan.Services) == len(at.d.plan.Services) {
		was.s = before.plan.Services[at.s.Index]
	}
	if was.s == nil {
		return was, false
	}
	old, now := onHandlers(was.s), onHandlers(at.s)
	i := slices.IndexFunc(old, func(h *plan.Step) bool { return handlerName(h) == handlerName(at.h) })
	if i < 0 && len(old) == len(now) {
		i = slices.Index(now, at.h)
	}
	if i < 0 {
		return was, false
	}
	was.h = old[i]
	return was, true
}

// rekey rewrites the steps that depend on the handler's key, and reports whether there were any.
func (at site) rekey(was site) (changed bool) {
	d := at.d
	replace := func(s *plan.Step, old, statement string) bool {
		if old == statement || d.code(d.declared(s.Line)) != old {
			return false
		}
		d.setCode(d.declared(s.Line), statement)
		changed = true
		return true
	}
	oldLock, lock, relocked := was.lockName(), at.lockName(), false
	walk(at.h.Body, func(s *plan.Step) {
		switch {
		case s.Verb != design.Call:
		case s.Acquires():
			relocked = !at.sharesLock(s) && replace(s, d.lockCall(s.Part, oldLock), d.lockCall(s.Part, lock))
		case isFence(s) && relocked:
			replace(s, fenceCheck(s.Part, oldLock)[0], fenceCheck(s.Part, lock)[0])
		case was.key() != at.key():
			for _, command := range templateOf(s.Part.Kind).keyed() {
				replace(s, d.call(s.Part, command, was.key()), d.call(s.Part, command, at.key()))
			}
		}
	})
	return changed
}

// sharesLock reports whether another service takes a lock with the same fixed name, which only the reader can have arranged.
func (at site) sharesLock(lock *plan.Step) bool {
	name := option(lock.Command, "name")
	return name != drawnKey && slices.ContainsFunc(at.d.plan.Steps, func(s *plan.Step) bool {
		return s.Acquires() && s.Part == lock.Part && option(s.Command, "name") == name && !slices.Contains(at.s.Steps, s)
	})
}
