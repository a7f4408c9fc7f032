package eventsourcing

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// A client runs one operation at a time. It reads the log, validates the command, and appends one event.
type client struct {
	engine.Config[Params]
	restarts int // persisted
	count    int // operations started in this incarnation
	open     *operation
	known    Account // the state after the events read so far
}

// An operation is a client's operation in progress.
type operation struct {
	Op      engine.OpID
	Name    Name
	Command any     // Deposit, Withdraw, Correct or Balance
	Pending *Append // nil until the command is validated
}

// retry is the request timeout of clients and projections.
type retry struct{}

func (c *client) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		c.restarts = lives.Restarts(e, out)
	case Deposit, Withdraw, Correct, Balance:
		c.count++
		c.open = &operation{Op: in.Op, Name: Name{Client: c.ID, Life: c.restarts, N: c.count}, Command: e}
		c.send(out)
	case Events:
		if c.open != nil && c.open.Name == e.Name && c.open.Pending == nil {
			c.decide(&e, out)
		}
	case Reply:
		if c.open != nil && c.open.Name == e.Name {
			if read, ok := e.Result.(Amount); ok {
				c.narrateQuery(in.From, read, out)
			}
			c.end(e.Result, out)
		}
	case retry:
		c.onTimeout(out)
	}
}

// send sends the pending append, or else the read or query that the command needs.
func (c *client) send(out *engine.Out) {
	out.SetTimer(retry{}, c.Params.Retry)
	store, views := c.Of('n')[0], c.Of('p')
	b, asks := c.open.Command.(Balance)
	_, corrects := c.open.Command.(Correct)
	switch {
	case c.open.Pending != nil:
		out.Send(store, *c.open.Pending)
	case asks && b.At == 0 && len(views) > 0:
		out.Send(views[0], Query{c.open.Name})
	case asks || corrects:
		out.Send(store, Read{Name: c.open.Name, Whole: true})
	default:
		out.Send(store, Read{Name: c.open.Name, From: c.known.Next})
	}
}

func (c *client) onTimeout(out *engine.Out) {
	if c.open.Pending != nil && c.Params.Names == newNames {
		c.open.Name.Try++
		c.open.Pending = nil
		out.Remember(memoRenamed, "", 0)
		out.Note("%'s append times out, so it starts over with a new event ID.", c.ID)
	} else {
		out.Note("%'s request times out, so it retries.", c.ID)
	}
	c.send(out)
}

// narrateQuery says what a projection has returned.
func (c *client) narrateQuery(from engine.NodeID, read Amount, out *engine.Out) {
	if read.Version < 0 {
		out.Note("% gets a balance of % from %, which has applied no events.", c.ID, dollars(read.Dollars), from)
		return
	}
	out.Note("% gets a balance of % from %, as of version %.", c.ID, dollars(read.Dollars), from, read.Version)
}

// decide runs the command against the events that were read.
func (c *client) decide(read *Events, out *engine.Out) {
	switch e := c.open.Command.(type) {
	case Balance:
		events := read.Events
		if e.At > 0 && e.At < len(events) {
			events = events[:e.At+1]
		}
		was := fold(events)
		out.Note("% replays the log up to version % and gets a balance of %.", c.ID, was.Next-1, dollars(was.Balance))
		c.end(Amount{was.Balance, was.Next - 1}, out)
	case Correct:
		c.known = fold(read.Events)
		if !canCorrect(read.Events, e.Event) {
			out.Note("% rejects the correction: version % is not an uncorrected deposit or withdrawal.", c.ID, e.Event)
			c.end(NoSuchEvent{}, out)
			return
		}
		c.append(Event{Type: eventCorrected, Amount: -read.Events[e.Event].Amount, Corrects: e.Event}, out)
	case Deposit:
		c.catchUp(read)
		c.append(Event{Type: moneyDeposited, Amount: e.Amount}, out)
	case Withdraw:
		c.catchUp(read)
		c.append(Event{Type: moneyWithdrawn, Amount: -e.Amount}, out)
	}
}

// canCorrect reports whether an event is a deposit or withdrawal that has not been corrected.
func canCorrect(events []Event, version int) bool {
	if version >= len(events) || events[version].Type == eventCorrected || events[version].Amount == 0 {
		return false
	}
	for _, e := range events {
		if e.Corrects == version {
			return false
		}
	}
	return true
}

// catchUp applies newly read events.
func (c *client) catchUp(read *Events) {
	if c.known.Next == 0 {
		c.known = read.Before
	}
	for _, e := range read.Events {
		c.known.apply(e)
	}
}

// append sends an event to the store, unless it would overdraw the account.
func (c *client) append(e Event, out *engine.Out) {
	if e.Amount < 0 && c.known.Balance+e.Amount < 0 {
		out.Note("% rejects the command for insufficient funds: the balance is %.", c.ID, dollars(c.known.Balance))
		c.end(NotEnough{c.known.Balance}, out)
		return
	}
	e.Name, e.Any = c.open.Name, !c.Params.Expected
	c.open.Pending = &Append{e, c.known.Next - 1}
	c.send(out)
}

func (c *client) end(result any, out *engine.Out) {
	out.CancelTimer(retry{})
	out.Return(c.open.Op, result)
	c.open = nil
}
