// Package plan turns a design into machines. It resolves names, checks commands against the engines, and gives each node of each part a
// seat on a machine. A plan does not change during a run.
//
// There are two kinds of IDs. The simulator sees a [Machine]: it is what crashes, and what a partition separates. An engine sees its
// own nodes, numbered as if it ran alone. A [Seat] ties such a node to its machine. With `part db replication server=2` and a
// service api that has instances=2 and pool=2, and calls db:
//
//	machine  seats
//	api.1    db's clients c1 and c2
//	api.2    db's clients c3 and c4
//	db.n1    db's server n1
//	db.n2    db's server n2
//
// So a crash of api.2 takes two of the database's clients with it. Seats that share a machine each have a scope, a prefix that
// keeps their timers, disk keys and messages apart.
//
// Each statement becomes a [Step], with what can be known before a run: which parts it can reach, what a call means for the request's
// key ([KeyUse]), and which calls each route of the visitors leads to ([Reach]). The audit and package findings depend on these.
package plan

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/parts"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/backlog"
)

// MaxMachines limits a system.
const MaxMachines = 64

// AuditRoute is the visitors' handler that an audit runs for each request.
const AuditRoute = "audit"

// IsAudit reports whether a visitors' handler is for audits: it is AuditRoute, or a numbered one such as audit-2.
func IsAudit(route string) bool {
	number, numbered := strings.CutPrefix(route, AuditRoute+"-")
	return route == AuditRoute || numbered && number != "" && strings.Trim(number, "0123456789") == ""
}

// A Plan is a system's structure.
type Plan struct {
	Design   *design.Design
	Parts    []*Part
	Services []*Service
	Machines []*Machine // in the order of their IDs: visitors, services, then servers
	Steps    []*Step
	Settings *Settings // as declared

	// Lingers says that work for a request can go on after its visitor has seen nothing but success.
	Lingers bool
}

// A Part is a cluster of one engine.
type Part struct {
	Index    int
	Name     string
	Kind     *parts.Kind
	Protocol *engine.Protocol
	Options  PartOptions

	Seats   []*Seat // in the order of the engine's roles, then by number
	Members []engine.NodeID
	Servers []*Machine

	Subscriptions []Subscription
	Groups        []backlog.Group // one for each subscription, if there are several

	Feeds PartSet // the parts that its jobs can change
	Polls []any   // the commands with which periodic handlers take jobs from its tables

	line   int
	counts map[string]int // by role
	byID   map[engine.NodeID]*Seat

	statuses []string // the engine's, with the part's name in front
}

// Status returns the system's name for a status of the part's engine, or "" for any other word.
func (p *Part) Status(name string) string {
	for i := range p.statuses {
		if p.Protocol.Statuses[i].Name == name {
			return p.statuses[i]
		}
	}
	return ""
}

// PartOptions are the settings that every part has, besides its engine's.
type PartOptions struct {
	Serves engine.Dist `max:"1h" help:"CPU time that a server spends on each message from a client, one at a time; a chosen number, not a measurement"`
	Price  int         `min:"0" max:"1000000" help:"cost of one server, in no particular unit"`
}

// DefaultPartOptions are those of a part whose line gives none.
func DefaultPartOptions() PartOptions { return PartOptions{Price: 60} }

// A Service is a group of machines with the same handlers.
type Service struct {
	*design.Service
	Index    int
	Proxy    *Part
	Routes   []*Step // the handlers that take requests
	Periodic []*Step
	Steps    []*Step // all, handlers included
	Machines []*Machine
}

// A Step is a statement with its names resolved.
type Step struct {
	*design.Statement
	Index      int
	Part       *Part    // On, Call, Guard, Transaction
	Service    *Service // Ask
	Body, Else []*Step

	Calls     PartSet  // the parts that it can call, also through asks
	Variables []string // Call: those in its command
	// Counts says that the result of a call or an ask is a number of effects. ByID and ByKey say that it depends on the request, or on its key.
	Counts, ByID, ByKey bool

	KeyUse         // Call, Ask
	Reach   *Reach // On, of visitors
	Decided bool   // the innermost condition around it is a missing or an above, and not a try's else

	following []*Step // the rest of its block

	use      parts.Use // Call
	form     any       // Call: the command's defaults
	constant bool      // Call: the command has no variables, so form is the command itself
}

// A Machine is one node of the simulator. A server's machine has one seat. A service's has a seat for each client, consumer and circuit
// breaker in its process.
type Machine struct {
	ID      engine.NodeID
	Name    string
	Service *Service // nil for a server
	Seats   []*Seat
	// Outlets lists, for each part, the seats through which the service calls it.
	Outlets [][]*Seat
}

// A Use is what a seat is for.
type Use uint8

// The uses of seats. The last two have no node: the service stands in for it.
const (
	Server   Use = iota
	Client       // takes commands from handlers
	Consumer     // hands its jobs to a handler
	Inline       // a circuit breaker
	Front        // sends requests to a proxy
	Back         // gets requests from a proxy
)

// A Seat places one node of a part on a machine. The node keeps its own ID in its state and its messages.
type Seat struct {
	Part    *Part
	ID      engine.NodeID
	Role    *engine.Role
	Use     Use
	Machine *Machine
	Index   int    // in Machine.Seats
	Rank    int    // in Part.Seats
	Handler *Step  // of a Consumer
	Group   string // of a Consumer, if its part has several

	// Guest has the seat's scope. That is empty for a server. For other seats it marks timers, disk keys and messages in both directions.
	Guest engine.Guest
	// Quiet is Guest for the steps whose notes are asides.
	Quiet engine.Guest
}

// Machine returns the machine with an ID, or nil.
func (p *Plan) Machine(id engine.NodeID) *Machine {
	if i := id.Index() - 1; id.Letter() == engine.MachineLetter && i < len(p.Machines) {
		return p.Machines[i]
	}
	return nil
}

// Part returns the part with a name, or nil.
func (p *Plan) Part(name string) *Part {
	if i := slices.IndexFunc(p.Parts, func(x *Part) bool { return x.Name == name }); i >= 0 {
		return p.Parts[i]
	}
	return nil
}

// Service returns the service with a name, or nil.
func (p *Plan) Service(name string) *Service {
	if i := slices.IndexFunc(p.Services, func(s *Service) bool { return s.Name == name }); i >= 0 {
		return p.Services[i]
	}
	return nil
}

// Cost is the price of all machines.
func (p *Plan) Cost() (cost int) {
	for _, part := range p.Parts {
		cost += part.Options.Price * len(part.Servers)
	}
	for _, s := range p.Services {
		cost += s.Options.Price * len(s.Machines)
	}
	return cost
}

// Seat returns the seat of one of the part's nodes, or nil.
func (p *Part) Seat(id engine.NodeID) *Seat { return p.byID[id] }

// Role returns one of the engine's roles, or nil.
func (p *Part) Role(name string) *engine.Role {
	for i := range p.Protocol.Roles {
		if r := &p.Protocol.Roles[i]; r.Name == name {
			return r
		}
	}
	return nil
}

// Route returns the handler for a route, or nil.
func (s *Service) Route(name string) *Step {
	for _, h := range s.Routes {
		if h.Target.Value == name {
			return h
		}
	}
	return nil
}

// RouteNames lists the service's routes.
func (s *Service) RouteNames() (names []string) {
	for _, h := range s.Routes {
		names = append(names, h.Target.Value)
	}
	return names
}

// SeatFor returns the seat whose scope a scope starts with, or nil. A scope starts with two characters for the seat's index, so that this
// needs no search.
func (m *Machine) SeatFor(scope string) *Seat {
	if len(scope) < scopeLength {
		return nil
	}
	return m.Seats[int(scope[0]-scopeBase)*scopeRadix+int(scope[1]-scopeBase)]
}
