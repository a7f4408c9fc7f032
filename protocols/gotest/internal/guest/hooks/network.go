package hooks

import (
	"fmt"
	"reflect"

	"quorumlab/protocols/gotest/internal/guest/event"
	"quorumlab/protocols/gotest/internal/guest/kernel"
)

// A host is a server's name in one of labrpc's networks. It outlives crashes.
type host struct {
	id       int
	server   *server // nil while it is down
	commands int     // that Start has accepted, in the group of which it is the first member
}

// An end is a labrpc.ClientEnd.
type end struct {
	from    *server // nil unless it leads from one Raft to another
	to      *host
	enabled bool
}

var (
	hosts = map[[2]any]*host{} // by network and name
	ends  = map[any]*end{}     // by name
)

func hostNamed(network, name any) *host {
	key := [2]any{network, name}
	if hosts[key] == nil {
		hosts[key] = &host{id: len(hosts) + 1}
		emit(&event.Event{Kind: event.Named, Host: hosts[key].id, Text: fmt.Sprint(name)})
	}
	return hosts[key]
}

// Connect begins the method of labrpc.Network with that name, as do the next four.
func Connect(network, endName, serverName any) {
	ends[endName] = &end{to: hostNamed(network, serverName)}
}

// Enable switches a link on or off.
func Enable(_, endName any, enabled bool) {
	if e := ends[endName]; e != nil && e.enabled != enabled {
		e.enabled = enabled
		e.report()
	}
}

func (e *end) report() {
	if e.from.id() > 0 {
		emit(&event.Event{Kind: event.Linked, Host: e.from.id(), Peer: e.to.id, OK: e.enabled})
	}
}

// DeleteEnd forgets an end. Some tests make many, and measure the heap.
func DeleteEnd(_, endName any) { delete(ends, endName) }

// AddServer starts a server that has no Raft.
func AddServer(network, serverName, _ any) {
	if h := hostNamed(network, serverName); h.server == nil {
		h.start()
	}
}

// DeleteServer is a crash.
func DeleteServer(network, serverName any) { hostNamed(network, serverName).crash() }

func (h *host) start() *server {
	h.crash()
	h.server = &server{host: h}
	emit(&event.Event{Kind: event.Started, Host: h.id})
	return h.server
}

func (h *host) crash() {
	if h.server != nil {
		h.server.sample()
		h.server = nil
		emit(&event.Event{Kind: event.Crashed, Host: h.id})
	}
}

// endsOf returns the ends in a []*labrpc.ClientEnd, or nil if the test has not connected them all.
func endsOf(peers any) (all []*end) {
	for _, peer := range reflect.ValueOf(peers).Seq2() {
		if peer.IsNil() {
			return nil
		}
		name := peer.Elem().FieldByName("endname")
		e := ends[reflect.NewAt(name.Type(), name.Addr().UnsafePointer()).Elem().Interface()] // the field is not exported
		if e == nil {
			return nil
		}
		all = append(all, e)
	}
	return all
}

// running returns the server that the running goroutine works for, or nil.
func running() *server {
	s, _ := kernel.Running.Server.(*server)
	return s
}
