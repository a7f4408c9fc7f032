package roomlog

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
)

// Can is what a participant may do: a sum of the rights below. 0 is nothing: they have been sent out.
type Can int

// The rights. Who may teach may do everything.
const (
	CanWatch Can = 1 << iota // be here: look, and answer
	CanAct                   // do any action that is not locked
	CanDrive                 // let time go on, stop it, turn it back
	CanTeach
	server // which nobody is granted
	CanOwn // decide what reaches the nodes that one has. Who may act may do so, too

	canMax = CanWatch | CanAct | CanDrive | CanTeach
)

var errCan = say.Errorf("\"can\" must be from 0 to %d, plus %d for node ownership", int(canMax), int(CanOwn))

// granted tells whether somebody can be given these rights.
func (c Can) granted() bool { return c&^(canMax|CanOwn) == 0 }

// plays tells whether somebody may decide what reaches their nodes now. In logs of version 1 whoever is here may.
func (r *Room) plays(p *Participant) bool {
	if r.version < 2 {
		return p.Can != 0
	}
	return p.Can&(CanAct|CanTeach|CanOwn) != 0
}

// rights are those of an author.
func (r *Room) rights(by int) Can {
	if by == 0 {
		return canMax | server
	}
	can := r.participant(by).Can
	if can&CanTeach != 0 {
		return canMax
	}
	return can
}

// lacking says who may do what needs a right.
func lacking(c Can) Void {
	switch c {
	case CanWatch:
		return void(NoRight, "The teacher removed you from the room.")
	case CanDrive:
		return void(NoRight, "The teacher hasn't given you control of playback.")
	case CanTeach:
		return void(NoRight, "Only the teacher can do this.")
	}
	return void(NoRight, "Only the server can do this.")
}

// The classes of actions, which a grant can lock.
const (
	Clients = "clients" // what clients ask for
	Network = "network" // messages and links
	Nodes   = "nodes"   // processes, their clocks, timers and disks
	Cluster = "cluster" // parameters and members
)

// Classes are all of them.
func Classes() []string { return []string{Clients, Network, Nodes, Cluster} }

// Verbs are the first words of a class's actions.
func Verbs(class string) []string {
	switch class {
	case Clients:
		return strings.Fields("command load")
	case Network:
		return strings.Fields("deliver drop duplicate delay hold release partition isolate cut heal link")
	case Nodes:
		return strings.Fields("crash restart fail pause resume skew slow lose manual fire choose decide")
	}
	return strings.Fields("set reseed add remove region")
}

// Class is the class of an action.
func Class(a sim.Action) string {
	verb, _, _ := strings.Cut(sim.Line(a), " ")
	return classOf(verb)
}

func classOf(verb string) string {
	for _, class := range Classes() {
		if slices.Contains(Verbs(class), verb) {
			return class
		}
	}
	return Cluster
}

// Rights are what one grant gives.
type Rights struct {
	Can  Can
	Lock []string // classes of actions that CanAct does not allow

	budget int // for the network, shared by all to whom the grant has given it: the count of budgets with it; 0 for none
}

// Usual is what somebody may do who joins now.
func (r *Room) Usual() Rights { return r.usual }

// Left is how many actions on the network a participant has left; −1 where no budget bounds them.
func (r *Room) Left(p int) int {
	if b := r.participants[p-1].budget; b > 0 {
		return r.budgets[b-1]
	}
	return -1
}

// unrestricted reports whether an author may do every action, as often as they like.
func (r *Room) unrestricted(by int) bool {
	p := r.participant(by)
	return p == nil || p.Can&CanTeach != 0 || p.Can&CanAct != 0 && len(p.Lock) == 0 && p.budget == 0
}

// charge lets somebody do an action by what the teacher has given him, and takes it from his budget.
func (r *Room) charge(by int, class string) Void {
	can := r.rights(by)
	if can&CanTeach != 0 {
		return Void{}
	}
	p := r.participant(by)
	switch {
	case slices.Contains(p.Lock, class):
		return void(NoRight, "The teacher has restricted actions on the %s.", class)
	case class == Network && p.budget > 0:
		left := &r.budgets[p.budget-1]
		if *left == 0 {
			return void(Limit, "Your team has no network actions left.")
		}
		*left--
	case can&CanAct == 0:
		return void(NoRight, "The teacher hasn't given you permission to act on the %s.", class)
	}
	return Void{}
}

// grant says what some may do from here on, in place of what they could do before. Everyone is neither a teacher nor who has
// been sent out.
func (r *Room) grant(e *Entry) Void {
	switch {
	case !e.Can.granted(), r.version < 2 && e.Can > canMax:
		return malformed(errCan)
	case e.Net < 0 || len(e.To) == 0:
		return malformed(say.Errorf("\"to\" is required and \"net\" can't be negative"))
	}
	for _, class := range e.Lock {
		if !slices.Contains(Classes(), class) {
			return malformed(say.Errorf("lock: expected %s, %s, %s or %s, not %s", Clients, Network, Nodes, Cluster, engine.Quote(class)))
		}
	}
	given := Rights{Can: e.Can, Lock: e.Lock}
	for _, n := range e.To {
		if n != Everyone && r.participant(n) == nil {
			return void(Malformed, "There is no participant %d in this room.", n)
		}
		if n != Everyone && r.participant(n).Deleted {
			return void(Stale, "This student's data was deleted. They can join again with the join code.")
		}
	}
	if e.Net > 0 {
		r.budgets = append(r.budgets, e.Net)
		given.budget = len(r.budgets)
	}
	if slices.Contains(e.To, Everyone) {
		r.usual = given
	}
	for i := range r.participants {
		p := &r.participants[i]
		if slices.Contains(e.To, i+1) || slices.Contains(e.To, Everyone) && p.Can != 0 && p.Can&CanTeach == 0 {
			p.Rights = given
		}
	}
	r.mind()
	r.seatArrivals()
	return Void{}
}
