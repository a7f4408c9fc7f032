package tickets

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
	"quorumlab/protocols/kit/lives"
)

// The topics that the office remembers. The text is the client, and the number its request ID.
const (
	sold      = "sold"
	duplicate = "duplicate"
)

// answer says what the clients' retries have bought.
func answer(a *engine.Answer) {
	params := a.Params.(Params)
	service := cause.Service(&a.Snapshot, params.Prints+2*engine.Second, func(op engine.Op) bool { return !op.Refused() })
	sales, duplicates := a.Past.Remembered(sold), a.Past.Remembered(duplicate)
	a.Count("Tickets sold", "%", len(sales))
	a.Count("Duplicates detected", "%", len(duplicates))
	a.CountDuplicated("Requests run twice")
	a.CountLost("Sales lost")
	a.Count("Longest wait", "%", service.Slowest).When(service.Failing, engine.Degraded)

	office, now := engine.ID('n', 1), a.Past.Present()
	stopped := a.Select(func(m engine.Member) bool { return m.Outside && (m.Down || m.Paused) })
	switch unserved := unservedClient(a, &service); {
	case len(a.Duplicated) > 0:
		explainSecondSale(a, sales)
	case len(a.Lost) > 0:
		bought := a.Past.Returned(a.Lost[len(a.Lost)-1].Op)
		a.Conclude(engine.Broken, "Sales lost", "The office has forgotten %", say.Count(len(a.Lost), "sale", "sales"))
		if n := resold(a); n > 0 {
			a.Explain("Without its log, it has sold % again.", say.Count(n, "ticket", "tickets"))
		} else {
			a.Explain("Without its log, it can sell the same tickets again, and can't recognize a retry.")
		}
		if !cause.Runs(&a.Snapshot, office) {
			a.Explain("For now, it is not running.")
		} else if unserved != nil {
			a.Explain("Also, % gets no response.", unserved.ID)
		}
		a.Because(bought, "", "% gets its ticket", bought.Node)
		a.Because(now, engine.At(office), "The log has no record of that sale")
	case !cause.Runs(&a.Snapshot, office):
		a.Conclude(engine.Degraded, "Unavailable", "No ticket is sold twice, but none can be sold")
		a.Explain("A client can't tell a stopped office from a lost response, so all it can do is retry.")
		explainResend(a, a.Past.Handled(again{}).From(cause.Outage(a.Past.Actions(), office)).First(nil))
		a.Because(now, engine.At(office), "The office is still not running")
	case unserved != nil:
		explainUnserved(a, unserved)
	case len(stopped) == len(a.Members)-1:
		a.Conclude(engine.Good, "No clients", "No ticket is sold twice, but no client is left to buy one")
		explainSale(a, sales.Last(nil))
		a.Because(now, engine.At(office), "The office is running, and gets no requests")
	default:
		explainService(a, sales, duplicates.Last(nil))
	}
	if len(stopped) > 0 {
		a.Explain("% no requests.", prose.NodesThat(stopped, "is stopped, and sends", "are stopped, and send"))
	}
}

// resold counts the tickets that more than one request has bought.
func resold(a *engine.Answer) (n int) {
	buyers := map[int]int{}
	for i := range a.History.Count() {
		b, ok := a.History.Op(engine.OpID(i + 1)).Out.(Bought)
		if !ok {
			continue
		}
		buyers[b.Ticket]++
		if buyers[b.Ticket] == 2 {
			n++
		}
	}
	return n
}

// unservedClient returns the running client whose request is overdue, or else one that can't reach the office, or else nil.
func unservedClient(a *engine.Answer, service *cause.Clients) (found *client) {
	for id, c := range engine.Each[*client](a.Running) {
		switch {
		case a.Member(id).Paused:
		case service.Failing && id == service.Stuck.Client:
			return c
		case (found == nil || found.op == 0) && cause.Severed(&a.Snapshot, id, c.office()):
			found = c
		}
	}
	return found
}

func explainUnserved(a *engine.Answer, c *client) {
	request := engine.Moment{Text: c.ID.String(), N: int64(c.lastID)}
	sale, retry := a.Past.Remembered(sold).Last(sameRequest(request)), a.Past.Remembered(duplicate).Last(sameRequest(request))
	resent := a.Past.Handled(again{}).From(a.Past.Called(c.op)).Last(func(m engine.Moment) bool { return m.Node == c.ID })
	switch {
	case c.op == 0:
		a.Conclude(engine.Degraded, "No response", "No ticket is sold twice, but % is cut off from the office", c.ID)
		explainSale(a, sale)
		a.Because(a.Past.Present(), engine.At(c.ID), "%'s next request would get no response", c.ID)
	case retry.Happened() && a.Since(retry) <= 2*c.Params.Retry:
		a.Conclude(engine.Degraded, "Still retrying", "A retry buys no second ticket, because the office knows its request ID")
		a.Explain("% is still waiting for a response, and can't tell whether it has bought a ticket.", c.ID)
		explainDuplicate(a, retry)
	default:
		a.Conclude(engine.Degraded, "No response", "No ticket is sold twice, but % has no response", c.ID)
		explainSale(a, sale)
		explainResend(a, resent)
		a.Because(a.Past.Present(), engine.At(c.ID), "% has been waiting for %", c.ID, a.Since(a.Past.Called(c.op)))
	}
}

// explainService describes an office that serves its clients: by the last duplicate, or else by the last retry that bought a ticket.
func explainService(a *engine.Answer, sales engine.Moments, retry engine.Moment) {
	var resent engine.Moment
	late := sales.Last(func(sale engine.Moment) bool {
		resent = resendBefore(a, sale, sale)
		return resent.Happened()
	})
	switch {
	case retry.Happened():
		a.Conclude(engine.Good, "Deduplicated", "The office recognized each duplicate, and sold one ticket per request")
		a.Explain("A duplicate carries the same request ID, which the office finds in its log.")
		explainDuplicate(a, retry)
		return
	case late.Happened():
		a.Conclude(engine.Good, "Retried", "A client had to retry, and bought only one ticket")
		explainResend(a, resent)
		explainSale(a, late)
	default:
		a.Conclude(engine.Good, "Sold once", "Every request has bought at most one ticket")
		explainSale(a, sales.Last(nil))
	}
	a.Because(a.Past.Present(), engine.At(engine.ID('n', 1)), "The log has at most one sale for each request")
}

// sameRequest matches what the office has remembered about the same request as in m.
func sameRequest(m engine.Moment) func(engine.Moment) bool {
	return func(other engine.Moment) bool { return other.Text == m.Text && other.N == m.N }
}

// resendBefore returns the client's last retry, before a moment, of the request that led to a sale.
func resendBefore(a *engine.Answer, sale, until engine.Moment) engine.Moment {
	client := cause.Subject(sale)
	own := func(m engine.Moment) bool { return m.Node == client }
	began := a.Past.Handled(Buy{}).Before(sale).Last(own)
	if next := a.Past.Handled(Buy{}).From(sale).Before(until).First(own); next.Happened() {
		until = next
	}
	return a.Past.Handled(again{}).From(began).Before(until).Last(own)
}

func explainSale(a *engine.Answer, sale engine.Moment) {
	a.Because(sale, "", "The office sells % a ticket, and logs its request ID, %", sale.Text, lives.Count(int(sale.N)))
}

func explainResend(a *engine.Answer, m engine.Moment) {
	a.Because(m, "", "% has no response, and retries with the same request ID", m.Node)
}

func explainDuplicate(a *engine.Answer, retry engine.Moment) {
	sale := a.Past.Remembered(sold).Before(retry).Last(sameRequest(retry))
	resent := resendBefore(a, sale, retry)
	explainSale(a, sale)
	explainResend(a, resent)
	if !resent.Happened() {
		a.Because(retry, "", "The network delivers a second copy of the request")
	}
	a.Because(retry, "", "The office finds that ID in its log, and sells no second ticket")
}

func explainSecondSale(a *engine.Answer, sales engine.Moments) {
	for i, second := range sales {
		if first := sales[:i].First(sameRequest(second)); first.Happened() {
			a.Conclude(engine.Broken, "Sold twice", "One request from % bought two tickets", second.Text)
			a.Because(first, "", "The office sells % a ticket", first.Text)
			a.Because(second, "", "The same request arrives again")
			a.Because(second, "", "The office doesn't recognize it, and sells another ticket")
			return
		}
	}
}
