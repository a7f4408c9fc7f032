package saga

import "quorumlab/protocols/engine"

// A wish is what a customer waits for.
type wish uint8

const (
	nothing wish = iota
	buying
	cancelling
	looking
	doubting // was told that there is no chair, and will look again
)

// A customer buys chairs, looks for them, and changes its mind.
type customer struct {
	engine.Config[Params]
	wish wish
	op   engine.OpID // that is open
	last engine.OpID // of its last order
}

// Step is one input.
func (c *customer) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case Buy:
		out.Note("% orders a chair.", c.ID)
		c.last = in.Op
		c.want(buying, in.Op, out)
	case Cancel:
		if c.last == 0 {
			out.Return(in.Op, Denied{"there is no order to cancel"})
			return
		}
		out.Note("% asks to cancel its order.", c.ID)
		c.want(cancelling, in.Op, out)
	case Look:
		out.Note("% asks Inventory how many chairs are in stock.", c.ID)
		c.want(looking, in.Op, out)
	case OrderOver:
		c.over(e, out)
	case StockReply:
		c.told(e, out)
	case retry:
		if c.wish != nothing {
			out.Aside("% gets no response and retries.", c.ID)
			c.ask(out)
		}
	case reread:
		if c.wish == doubting {
			out.Note("% rereads the stock level.", c.ID)
			c.ask(out)
		}
	}
}

func (c *customer) want(w wish, op engine.OpID, out *engine.Out) {
	c.wish, c.op = w, op
	c.ask(out)
}

// request returns the message for what the customer waits for, and its receiver.
func (c *customer) request() (to engine.NodeID, message any) {
	switch c.wish {
	case buying:
		return Ordering.at(), PlaceOrder{c.op}
	case cancelling:
		return Ordering.at(), CancelOrder{c.last}
	}
	return Reserving.at(), StockRequest{c.op}
}

func (c *customer) ask(out *engine.Out) {
	out.Send(c.request())
	out.SetTimer(retry{}, c.Params.Retry)
}

func (c *customer) over(e OrderOver, out *engine.Out) {
	switch {
	case c.wish == buying && e.Op == c.op && e.Cancelled:
		out.Note("% learns that its order was canceled: %.", c.ID, reason(e.Why))
		c.close(Cancelled{e.Why}, out)
	case c.wish == buying && e.Op == c.op:
		out.Note("% learns that its chair has shipped.", c.ID)
		c.close(Bought{}, out)
	case c.wish == cancelling && e.Op == c.last && e.Cancelled:
		out.Note("% learns that its order was canceled.", c.ID)
		c.close(TakenBack{}, out)
	case c.wish == cancelling && e.Op == c.last:
		out.Note("% learns that its order cannot be canceled.", c.ID)
		c.close(Denied{"the order cannot be canceled"}, out)
	default:
		out.Aside("% ignores a late response.", c.ID)
	}
}

// told takes the number of chairs. Where none is left, and the customer rereads, it believes only the second answer.
func (c *customer) told(e StockReply, out *engine.Out) {
	switch {
	case e.Op != c.op || c.wish != looking && c.wish != doubting:
		out.Aside("% ignores a late response.", c.ID)
	case c.wish == looking && e.Free == 0 && c.Params.Reread > 0:
		out.Note("% sees no chairs in stock. It will reread the stock level before it gives up.", c.ID)
		c.wish = doubting
		out.CancelTimer(retry{})
		out.SetTimer(reread{}, c.Params.Reread)
	default:
		switch {
		case e.Free > 0:
			out.Note("% sees that a chair is in stock.", c.ID)
		case e.Pending > 0:
			out.Note("% sees that the last chair is reserved for a pending order and may become available.", c.ID)
		default:
			out.Note("% sees no chairs in stock and gives up.", c.ID)
		}
		c.close(Stock{chairs(e.Free, e.Pending)}, out)
	}
}

func (c *customer) close(result any, out *engine.Out) {
	out.CancelTimer(retry{})
	out.Return(c.op, result)
	c.wish, c.op = nothing, 0
}
