package plan

import (
	"reflect"
	"strconv"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/engine"
)

// A seat's scope is its index on its machine in two characters, and a slash.
const (
	scopeBase, scopeRadix = 'A', 26
	scopeLength           = 3
	maxSeats              = scopeRadix * scopeRadix // on one machine
)

// place makes the machines, and seats each part's nodes on them.
func (p *Plan) place() error {
	for _, visitors := range []bool{true, false} {
		for _, s := range p.Services {
			for i := 0; s.Visitors == visitors && i < s.Options.Instances; i++ {
				m, err := p.addMachine(s.Name+"."+strconv.Itoa(i+1), s.Line)
				if err != nil {
					return err
				}
				m.Service, s.Machines = s, append(s.Machines, m)
			}
		}
	}
	for _, part := range p.Parts {
		servers := ServerRoles(part.Kind)
		for i := range part.Protocol.Roles {
			r := &part.Protocol.Roles[i]
			if len(servers) > 0 && servers[0] == r {
				if err := p.placeServers(part, r); err != nil {
					return err
				}
				servers = servers[1:]
				continue
			}
			for _, s := range p.Services {
				if err := s.placeRole(part, r); err != nil {
					return err
				}
			}
		}
		part.formGroups()
		if g := part.Kind.Gate; g != nil && g.Inline { // each breaker has a client and a dependency of its own, in its process
			part.Members = append(part.Members, engine.ID(part.Role(g.Back).Letter, 1), engine.ID(part.Role(g.Front).Letter, 1))
		}
	}
	if len(p.Machines) == 0 {
		return design.ErrorAt(0, engine.Word{}, "the system has no machines; declare some below this line, as in `part db cassandra` or `visitors people`")
	}
	return nil
}

func (p *Plan) addMachine(name string, line int) (*Machine, error) {
	if len(p.Machines) == MaxMachines {
		return nil, design.ErrorAt(line, engine.Word{}, "too many machines (limit %d)", MaxMachines)
	}
	m := &Machine{ID: engine.ID(engine.MachineLetter, len(p.Machines)+1), Name: name, Outlets: make([][]*Seat, len(p.Parts))}
	p.Machines = append(p.Machines, m)
	return m, nil
}

func (p *Plan) placeServers(part *Part, r *engine.Role) error {
	n, given := part.counts[r.Name]
	if !given {
		n = r.Default
	}
	for range n {
		m, err := p.addMachine(part.Name+"."+part.nextID(r).String(), part.line)
		if err != nil {
			return err
		}
		part.seat(m, r, Server)
		part.Servers = append(part.Servers, m)
	}
	return nil
}

// placeRole gives the service's machines the seats of a role that its handlers need.
func (s *Service) placeRole(part *Part, r *engine.Role) error {
	use, n, kind := Back, 0, part.Kind
	if s.Proxy == part && r.Name == kind.Gate.Back {
		n = 1
	}
	var handler *Step
	for _, step := range s.Steps {
		switch {
		case step.Verb == design.Ask && step.Service.Proxy == part && r.Name == kind.Gate.Front:
			use, n = Front, 1
		case step.Part != part:
		case step.Verb == design.On && r.Name == kind.Consumer:
			use, n, handler = Consumer, 1, step
		case step.Verb == design.Guard && r.Name == kind.Gate.Middle:
			use, n = Inline, 1
		case (step.Verb == design.Call || step.Verb == design.Transaction) && r.Name == kind.Client:
			if use, n = Client, 1; r.Sequential {
				n = s.Options.Pool
			}
		}
	}
	for _, m := range s.Machines {
		if len(m.Seats)+n > maxSeats {
			return design.ErrorAt(s.Line, engine.Word{}, "an instance of %s has too many connections (limit %d); lower pool=", s.Name, maxSeats)
		}
		for range n {
			part.seat(m, r, use).Handler = handler
		}
	}
	return nil
}

func (p *Part) nextID(r *engine.Role) engine.NodeID {
	if n := len(p.Members); n > 0 && p.Members[n-1].Letter() == r.Letter {
		return p.Members[n-1] + 1
	}
	return engine.ID(r.Letter, 1)
}

func (p *Part) seat(m *Machine, r *engine.Role, use Use) *Seat {
	s := &Seat{Part: p, ID: p.nextID(r), Role: r, Use: use, Machine: m, Index: len(m.Seats), Rank: len(p.Seats)}
	s.Guest = engine.Guest{Rename: p.MachineID, Quiet: use == Client}
	if use != Server {
		s.Guest.Scope = string([]byte{scopeBase + byte(s.Index/scopeRadix), scopeBase + byte(s.Index%scopeRadix), '/'})
	}
	s.Quiet = engine.Guest{Scope: s.Guest.Scope, Rename: p.MachineID, Quiet: true}
	if use == Client || use == Inline || use == Front {
		m.Outlets[p.Index] = append(m.Outlets[p.Index], s)
	}
	m.Seats, p.Seats, p.Members, p.byID[s.ID] = append(m.Seats, s), append(p.Seats, s), append(p.Members, s.ID), s
	return s
}

// MachineID returns the machine of one of the part's nodes. An ID without a seat is returned as it is.
func (p *Part) MachineID(node engine.NodeID) engine.NodeID {
	if s := p.byID[node]; s != nil {
		return s.Machine.ID
	}
	return node
}

// Local returns a command or a goal's form with the part's own IDs in place of machines. A machine with several of the part's nodes
// stands for the first.
func (p *Part) Local(form any) any {
	if engine.NamedIn(form) == nil {
		return form
	}
	v := reflect.New(reflect.TypeOf(form)).Elem()
	v.Set(reflect.ValueOf(form))
	for i := range v.NumField() {
		id, _ := v.Field(i).Interface().(engine.NodeID)
		for j := len(p.Seats) - 1; j >= 0; j-- {
			if p.Seats[j].Machine.ID == id {
				v.Field(i).SetUint(uint64(p.Seats[j].ID))
			}
		}
	}
	return v.Interface()
}
