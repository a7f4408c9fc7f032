package hooks

import (
	"cmp"
	"reflect"
	"unsafe"

	"quorumlab/protocols/gotest/internal/guest/event"
	"quorumlab/protocols/gotest/internal/guest/inspect"
	"quorumlab/protocols/gotest/internal/guest/kernel"
)

// A server is a host from one start to the next crash.
type server struct {
	host  *host
	group *host // the first of its peers

	raft      *inspect.Reader // nil until Make returns
	guard     *kernel.Mutex
	places    event.Places
	rolePlace string // as last reported
}

var (
	servers = map[unsafe.Pointer]*server{} // by Raft, by Persister and by applyCh
	layout  *inspect.Layout
)

// id returns the server's host as events name it. s may be nil.
func (s *server) id() int {
	switch {
	case s == nil:
		return event.Test
	case s.host.server != s:
		return event.Gone
	}
	return s.host.id
}

// enter makes the running goroutine work for a server, if s is not nil, until leave is called.
func (s *server) enter() (leave func()) {
	before := kernel.Running.Server
	if s != nil {
		kernel.Running.Server = s
	}
	return func() { kernel.Running.Server = before }
}

func serverOf(pointer any) *server { return servers[reflect.ValueOf(pointer).UnsafePointer()] }

// owner returns the server that has these peers, and starts it if they are new.
func owner(peers []*end, me int) *server {
	if me < 0 || me >= len(peers) {
		return nil
	}
	if peers[me].from == nil {
		s := peers[me].to.start()
		s.group = peers[0].to
		for _, e := range peers {
			e.from = s
			e.report()
		}
	}
	return peers[me].from
}

// Construct begins a function that makes a service on top of Raft, such as StartKVServer. That defers the result.
func Construct(peers any, me int) func() { return owner(endsOf(peers), me).enter() }

// Make begins raft.Make, which defers the returned function with the address of its result.
func Make(peers any, me int, persister interface{ RaftStateSize() int }, applyCh any) func(result any) {
	all := endsOf(peers)
	s := owner(all, me)
	if s == nil {
		return func(any) {}
	}
	made := event.Event{Kind: event.Made, Host: s.id(), Index: me, OK: persister.RaftStateSize() > 0}
	for _, e := range all {
		made.Peers = append(made.Peers, e.to.id)
	}
	emit(&made)
	servers[reflect.ValueOf(applyCh).UnsafePointer()] = s
	leave := s.enter()
	return func(result any) {
		leave()
		if raft := reflect.ValueOf(result).Elem(); !raft.IsNil() {
			s.observe(reflect.ValueOf(raft.Interface()), persister)
		}
	}
}

func (s *server) observe(raft reflect.Value, persister any) {
	if layout == nil {
		layout = inspect.NewLayout(raft)
	}
	s.raft = &inspect.Reader{Layout: layout, Raft: raft}
	servers[raft.UnsafePointer()], servers[reflect.ValueOf(persister).UnsafePointer()] = s, s
	for _, address := range layout.Mutexes(raft) {
		mutex := (*kernel.Mutex)(address) // it comes first in a sync.Mutex
		mutex.Watcher = s
		s.guard = cmp.Or(s.guard, mutex)
	}
	s.sample()
}

// Unlocked comes when a goroutine unlocks one of the server's mutexes.
func (s *server) Unlocked() {
	if s.guard.Holder == nil {
		s.sample()
	}
}

// sample reports the Raft's state if it has changed, unless another goroutine may be halfway through a change. Only the first mutex,
// which the course declares, says so: others can be held for long.
func (s *server) sample() {
	if s.id() <= 0 || s.raft == nil || s.guard != nil && s.guard.Holder != nil && s.guard.HolderID != kernel.Running.ID {
		return
	}
	state, changed := s.raft.Read(s.places[event.LogPart] != "")
	state.Places, s.places = s.places, event.Places{event.MatchPart: s.places[event.MatchPart], event.RolePart: s.places[event.RolePart]}
	if changed || state.Places[event.RolePart] != s.rolePlace {
		s.rolePlace = state.Places[event.RolePart]
		e := event.Event{Kind: event.Changed, Host: s.id(), State: state}
		if c, ok := kernel.Running.Call.(*Call); ok {
			e.Call = c.id
		}
		emit(&e)
	}
}

// Save begins a method of Persister that saves Raft's state. A tester saves an empty one for a Raft that has never saved.
func Save(persister any, state []byte) {
	if s := serverOf(persister); s.id() > 0 && len(state) > 0 {
		saves++
		emit(&event.Event{Kind: event.Saved, Host: s.id(), State: layout.End(s.raft.Raft, new([1]event.Entry))})
	}
}

// Enter begins a method of Raft that the test calls, which defers the result.
func Enter(raft any) func() { return serverOf(raft).enter() }

// Kill begins Raft.Kill.
func Kill(raft any) {
	if s := serverOf(raft); s.id() > 0 {
		emit(&event.Event{Kind: event.Killed, Host: s.id()})
	}
}

// Snapshot begins Raft.Snapshot.
func Snapshot(index int) {
	if layout != nil {
		layout.ExpectSnapshot(index)
	}
}

// Start is deferred by Raft.Start.
func Start(raft, command any, index, term *int, leader *bool) {
	if s := serverOf(raft); s.id() > 0 && *leader {
		s.group.commands++
		s.sample()
		s.raft.Accepted(*index)
		entry := event.Entry{Term: *term, Command: inspect.Hash(reflect.ValueOf(command))}
		emit(&event.Event{Kind: event.Accepted, Host: s.id(), Index: *index, Entry: entry})
	}
}

// GetState is deferred by Raft.GetState.
func GetState(raft any, term *int, leader *bool) {
	if s := serverOf(raft); s.id() > 0 {
		s.sample()
		emit(&event.Event{Kind: event.Reported, Host: s.id(), OK: *leader, Entry: event.Entry{Term: *term}})
	}
}
