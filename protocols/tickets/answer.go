package tickets

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/lives"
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
	a.CountDuplicated("Sold twice")
	a.CountLost("Sales lost")
	a.Count("Longest wait", "%", service.Slowest).When(service.Failing, engine.Degraded)

	office, fault, last := engine.ID('n', 1), cause.LastFault(a.Past), duplicates.Last(nil)
	cutOff, _ := cause.Absence(a.Past.Actions(), office)
	switch {
	case len(a.Duplicated) > 0:
		explainSecondSale(a, sales)
	case len(a.Lost) > 0:
		bought := a.Lost[len(a.Lost)-1].Op
		loss := a.Past.Actions().From(a.Past.Called(bought)).First(engine.Is("lose"))
		a.Conclude(engine.Broken, "Sales lost", "The office has forgotten %", say.Count(len(a.Lost), "sale", "sales"))
		a.Explain("Without its log, it can sell the same tickets again, and can't recognize a retry.")
		a.Because(a.Past.Returned(bought), "", "A client gets its ticket")
		a.BecauseOf(loss)
		a.Because(a.Past.Present(), engine.At(office), "The log has no record of that sale")
	case !cause.Runs(&a.Snapshot, office):
		fault = cause.Outage(a.Past.Actions(), office)
		a.Conclude(engine.Degraded, "Unavailable", "No ticket is sold twice, but none can be sold")
		a.Explain("A client can't tell a stopped office from a lost response, so it keeps retrying.")
		retry := a.Past.Handled(again{}).From(fault).First(nil)
		a.BecauseOf(fault)
		a.Because(retry, "", "% gets no response, and retries with the same request ID", retry.Node)
		a.Because(a.Past.Present(), engine.At(office), "The office is still not running")
	case last.Happened() && (!service.Failing && !cutOff.Happened() || service.Failing && last.Event > a.Past.Called(service.Stuck.ID).Event && last.Text == service.Stuck.Client.String()):
		explainRetry(a, sales, last, service.Failing)
	case service.Failing:
		a.Conclude(engine.Degraded, "Waiting", "No ticket is sold twice, but a client has no response")
		service.ExplainWait(a)
	case cutOff.Happened():
		a.Conclude(engine.Degraded, "Unavailable", "No ticket is sold twice, but no client can reach the office")
		a.Because(sales.Last(nil), "", "The office sells its last ticket so far")
		a.BecauseOf(cutOff)
		a.Because(a.Past.Present(), engine.At(office), "The office is still isolated")
	case len(sales) > 0:
		sale := sales.Last(nil)
		a.Conclude(engine.Good, "Sold once", "Every request has bought at most one ticket")
		a.BecauseOf(fault)
		a.Because(sale, "", "The office sells % a ticket, and logs its request ID", sale.Text)
		a.Because(a.Past.Present(), engine.At(office), "The log has at most one sale for each request")
	}
}

// sameRequest matches what the office has remembered about the same request as in m.
func sameRequest(m engine.Moment) func(engine.Moment) bool {
	return func(other engine.Moment) bool { return other.Text == m.Text && other.N == m.N }
}

func explainRetry(a *engine.Answer, sales engine.Moments, retry engine.Moment, failing bool) {
	client, _ := engine.ParseID(retry.Text)
	if failing {
		a.Conclude(engine.Degraded, "Still retrying", "A retry buys no second ticket, because the office knows its request ID")
		a.Explain("A client is still waiting for a response, and can't tell whether it has bought a ticket.")
	} else {
		a.Conclude(engine.Good, "Sold once", "The office recognized each retry, and sold only one ticket")
		a.Explain("A retry carries the same request ID, which the office finds in its log.")
	}
	sale := sales.Last(sameRequest(retry))
	began := a.Past.Handled(Buy{}).Before(sale).Last(func(m engine.Moment) bool { return m.Node == client })
	resent := a.Past.Handled(again{}).From(began).Before(retry).Last(func(m engine.Moment) bool { return m.Node == client })
	a.BecauseOf(cause.OfEvent(a.Past, began, resent, retry.Node, client))
	a.Because(sale, "", "The office sells % a ticket, and logs its request ID, %", client, lives.Count(int(retry.N)))
	if a.Because(resent, "", "% has no response, and retries with the same request ID", client); !resent.Happened() {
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
