package rpc

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/serving"
)

// writes counts harmed writes by the kind of the first: "2 charges were".
func writes(a *engine.Answer, harm []engine.Harm) string {
	if serving.Of[Charge](a.History.Op(harm[0].Op)) {
		return say.Count(len(harm), "charge was", "charges were")
	}
	return say.Count(len(harm), "update was", "updates were")
}

func explainLoss(a *engine.Answer) {
	acknowledged, services := a.Past.Returned(a.Lost[0].Op), a.OfRole("service")
	a.Conclude(engine.Broken, "Data lost", "% acknowledged, and then lost", writes(a, a.Lost))
	a.Explain("A service's data has no replica, and callers don't repeat a call that has succeeded.")
	a.Because(acknowledged, "", "%'s write is acknowledged", acknowledged.Node)
	if len(services) > 0 {
		a.Because(a.Past.Present(), engine.At(services[len(services)-1]), "No service has that write any more")
	}
}

func explainDuplicates(a *engine.Answer) {
	a.Conclude(engine.Broken, "Duplicated", "% applied more than once", writes(a, a.Duplicated))
	a.Explain("A caller that gets no response can't tell whether the work was done.")
	called := a.Past.Called(a.Duplicated[0].Op)
	retry := a.Past.Remembered(retried).From(called).First(func(m engine.Moment) bool {
		return m.Text == string(charge) || m.Text == string(put)
	})
	a.Because(retry, "", "% has no successful response, so it sends a call again", retry.Node)
	a.Because(a.Onset(), "", "The service takes another attempt for a new call, and applies it too")
}
