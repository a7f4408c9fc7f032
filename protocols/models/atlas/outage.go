package atlas

import (
	"cmp"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/callers"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/serving"
)

// An outage is how the service is doing for its clients.
type outage struct {
	serving.Traffic // its figures for one incident begin at since

	lasts       bool          // requests fail, or would if they were sent
	unreachable bool          // an instance is stopped, or cut off from a client
	since       engine.Moment // when the oldest of the instances' current troubles began, if they have any
}

func outageOf(a *engine.Answer) (o outage) {
	actions := a.Past.Actions()
	consider := func(m engine.Moment) {
		if m.Happened() && (!o.since.Happened() || m.Event < o.since.Event) {
			o.since = m
		}
	}
	for _, id := range a.OfRole("instance") {
		consider(cause.Outage(actions, id))
		for _, client := range a.OfRole("visitors") {
			if cause.Severed(&a.Snapshot, client, id) {
				consider(cause.FellSilent(a.Past, client, id, a.Past.Present()))
			}
		}
	}
	o.unreachable = o.since.Happened()
	consider(failingSince(a, a.Past.Present()))
	broken, slow := o.since.Happened(), slowSince(actions)
	if !broken {
		o.since = slow
	}
	o.Traffic = serving.Measure(&a.Snapshot, o.since, a.Params.(Params).Patience, func(op engine.Op) bool {
		return serving.Of[Get](op) && !cause.Abandoned(&a.Snapshot, op)
	})
	// A slow instance fails only the odd request, so the last few need not show it.
	o.lasts = broken || !callers.AllStopped(a) && (o.Failing() || slow.Happened() && o.FailedSince > 0)
	return o
}

// failingSince returns the oldest fail command that is still in effect at an event.
func failingSince(a *engine.Answer, at engine.Moment) engine.Moment {
	at.Event++
	return a.Past.Handled(Fail{}).Before(at).First(func(fail engine.Moment) bool {
		onInstance := func(m engine.Moment) bool { return m.Node == fail.Node }
		crashes := func(m engine.Moment) bool { return onInstance(m) && engine.Is("crash", "lose")(m) }
		recovered := a.Past.Handled(Recover{}).Before(at).From(fail).First(onInstance)
		return !recovered.Happened() && !a.Past.Actions().Before(at).From(fail).First(crashes).Happened()
	})
}

func ofInstance(verb string) func(engine.Moment) bool {
	return func(m engine.Moment) bool { return m.Name == verb && m.Node.Letter() == 'i' && cause.IsFault(m) }
}

// slowSince returns the last action that has an instance slow after some actions.
func slowSince(actions engine.Moments) engine.Moment {
	return actions.Last(func(m engine.Moment) bool { return ofInstance("slow")(m) && !cause.Repair(actions, m).Happened() })
}

// A detection is the latest alert, and the start of the trouble that its rule measures.
type detection struct {
	fired, onset engine.Moment
	what         string // words the onset: "i1 starts failing"
}

func detectionOf(a *engine.Answer) (d detection) {
	alerts := a.Past.Remembered(alertFired)
	last := alerts.Last(nil)
	actions := a.Past.Actions().Before(last)
	fail := cmp.Or(failingSince(a, last), a.Past.Handled(Fail{}).Before(last).Last(nil))
	slow := cmp.Or(slowSince(actions), actions.Last(ofInstance("slow")))
	pause, load := actions.Last(ofInstance("pause")), actions.Last(engine.Is("load"))
	switch {
	case !last.Happened():
	case fail.Happened() && !strings.Contains(last.Text, cpu):
		d.onset, d.what = fail, fail.Node.String()+" starts failing"
	case slow.Event > pause.Event || slowSince(actions).Happened() && strings.Contains(last.Text, cpu):
		d.onset, d.what = slow, slow.Node.String()+" slows down"
	case pause.Happened():
		d.onset, d.what = pause, pause.Node.String()+" pauses"
	case load.At > 0:
		d.onset, d.what = load, "the load changes"
	}
	d.fired = last
	if d.onset.Happened() { // the same rule may have fired more than once since
		d.fired = alerts.From(d.onset).First(func(m engine.Moment) bool { return m.Text == last.Text })
	}
	return d
}

func (d detection) delay() engine.Duration { return cause.Between(d.onset, d.fired) }

func (d detection) becauseFired(a *engine.Answer) {
	a.Because(d.fired, "", "% fires, because %", d.fired.Node, d.fired.Text)
}
