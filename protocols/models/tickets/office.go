package tickets

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/lives"
)

const diskLog = "log" // disk key for the log of sales

// A sale is an entry in the office's log. It identifies the request that bought a ticket: ticket k is the k-th sale.
type sale struct {
	Client engine.NodeID
	Number int
}

// printed is the timer that fires when a ticket is ready to send.
type printed struct {
	Client engine.NodeID
	Number int `id:"true"`
	Ticket int
}

type office struct {
	engine.Config[Params]
	log      []sale
	printing []int // tickets sold but not yet sent
}

func (o *office) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		o.log = engine.Records[sale](e.Disk, diskLog)
		if e.Restart {
			out.Note("% restarts and recovers % from its log.", o.ID, say.Count(len(o.log), "sale", "sales"))
		}
	case Request:
		o.handleRequest(sale{in.From, e.Number}, out)
	case printed:
		o.printing = slices.DeleteFunc(o.printing, func(t int) bool { return t == e.Ticket })
		out.Note("% sends ticket % to %.", o.ID, e.Ticket, e.Client)
		out.Send(e.Client, Ticket{e.Number, e.Ticket})
	}
}

// handleRequest sells a new ticket, or resends the earlier one if the request is a duplicate.
func (o *office) handleRequest(s sale, out *engine.Out) {
	t, ignores := o.ticketOf(s), o.Params.IgnoresNumbers
	if t > 0 && !ignores {
		s.remember(duplicate, out)
	}
	switch {
	case t > 0 && !ignores && slices.Contains(o.printing, t):
		out.Note("% ignores a duplicate of %'s request %, which it is still processing.", o.ID, s.Client, lives.Count(s.Number))
	case t > 0 && !ignores:
		out.Note("% recognizes %'s request % as a duplicate and resends the same ticket.", o.ID, s.Client, lives.Count(s.Number))
		out.Chapter("A duplicate is detected")
		out.Send(s.Client, Ticket{s.Number, t})
	case len(o.log) >= o.Params.Tickets:
		out.Note("% has no tickets left for %.", o.ID, s.Client)
		out.Send(s.Client, SoldOut{s.Number})
	default:
		s.remember(sold, out)
		o.log = append(o.log, s)
		t = len(o.log)
		o.printing = append(o.printing, t)
		out.Note("% sells ticket % to % and logs the sale.", o.ID, t, s.Client)
		if t == 1 || t == o.Params.Tickets {
			out.Chapter("Ticket % is sold", t)
		}
		out.Append(diskLog, &s)
		out.Work(printed{s.Client, s.Number, t}, engine.Exactly(o.Params.Prints))
	}
}

// remember records what became of a request, for the answer.
func (s sale) remember(topic string, out *engine.Out) {
	if out.Explains() {
		out.Remember(topic, s.Client.String(), int64(s.Number))
	}
}

// ticketOf returns the first ticket sold for a request, or 0 if there is none.
func (o *office) ticketOf(s sale) int { return slices.Index(o.log, s) + 1 }

// View draws the office and its sales.
func (o *office) View(v *engine.View) {
	v.Status("office")
	left := max(0, o.Params.Tickets-len(o.log))
	v.Tally("% left", left)
	v.Field("tickets left", left)
	row := v.Row("log")
	for _, s := range o.log {
		row.Cell(s.Client.String(), 0, engine.Committed)
	}
}
