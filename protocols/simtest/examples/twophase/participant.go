package twophase

import (
	"sync"
	"time"
)

// A Participant has one resource, which a prepared transaction locks until it is decided.
type Participant struct {
	Host        Host
	Coordinator string                       // its address
	OnChange    func(id string, state State) // called after each new state is saved

	mu sync.Mutex
}

// Prepare votes: Prepared is yes, and Aborted is no.
func (p *Participant) Prepare(id string, vote *State) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case p.state(id) != "": // the abort arrived first
	case p.lockHolder() != "":
		p.setState(id, Aborted)
	default:
		p.Host.Save("lock", []byte(id))
		p.setState(id, Prepared)
	}
	*vote = p.state(id)
	return nil
}

// Decide applies the coordinator's decision, unless the transaction is already decided here.
func (p *Participant) Decide(d Decision, _ *struct{}) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if state := p.state(d.ID); state == "" || state == Prepared {
		p.setState(d.ID, d.Outcome)
	}
	return nil
}

// Resolve asks the coordinator about any transaction that stays prepared, until the host stops.
func (p *Participant) Resolve() {
	for p.Host.Context().Err() == nil {
		d := Decision{ID: p.lockHolder()}
		if time.Sleep(timeout); d.ID == "" || d.ID != p.lockHolder() {
			continue
		}
		err := Call(p.Host, timeout, p.Coordinator, "Coordinator.Outcome", d.ID, &d.Outcome)
		if err == nil && d.Outcome != Undecided {
			p.Decide(d, nil)
		}
	}
}

// lockHolder returns the prepared transaction, or "".
func (p *Participant) lockHolder() string {
	if id := string(p.Host.Load("lock")); p.state(id) == Prepared {
		return id
	}
	return ""
}

func (p *Participant) state(id string) State { return State(p.Host.Load("state/" + id)) }

func (p *Participant) setState(id string, state State) {
	p.Host.Save("state/"+id, []byte(state))
	p.OnChange(id, state)
}
