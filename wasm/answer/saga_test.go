package answer_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/saga"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/clicktest"
	"quorumlab/wasm/internal/explain/story"
)

// sagaSettings include those that the sandbox doesn't offer.
var sagaSettings = []string{
	"style=orchestrated", "style=choreographed", "style=orchestrated pending=true", "style=choreographed no-keys=true",
	"style=orchestrated no-keys=true refunds-more=true", "style=choreographed no-outbox=true",
}

func TestASagasCardAgreesWithItsChairsAndMoney(t *testing.T) {
	t.Parallel()
	for seed := *firstSeed; seed < *firstSeed+10**seeds; seed++ {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			protocol, box := saga.Protocol, *saga.Protocol.Sandbox
			protocol.Sandbox = &box
			box.Scenario = strings.Replace(box.Scenario, "style=orchestrated", sagaSettings[seed%len(sagaSettings)], 1)
			v, err := clicktest.Play(&protocol, seed, 12)
			if err != nil {
				t.Fatal(err)
			}
			_, runner := runText(t, v.Text)
			run := runner.Recording()
			a := story.ExamineEnd(run.Head(), run.Head().Now()).Answer
			checkClaims(t, run)
			checkSagaCounters(t, a, narrationOf(run))
			checkSagaRepeats(t, a, run)
			// No card can foresee the errors that a load of fail commands has yet to cause, or who gets a truck's last place.
			foreseeable := !regexp.MustCompile(` load n|truck room=[1-9]\b`).MatchString(v.Text) && !strings.HasPrefix(a.Label, "Customer")
			if a.Verdict == engine.Good && a.Title != "" && foreseeable && !sellsAChair(run) {
				t.Error("the card is green, but no further order completes")
			}
			if t.Failed() {
				t.Logf("\n%s\n%s: %s", v.Text, a.Label, a.Title)
			}
		})
	}
}

func narrationOf(run *sim.Recording) string {
	var notes []byte
	for k := sim.EventID(1); k <= run.Head().Count(); k++ {
		e := run.Trace().Event(k)
		notes = append(notes, run.Trace().Bytes(e.Notes, uint32(e.NotesLen))...)
	}
	return engine.Plain(string(notes))
}

// The nodes' sentences for each local transaction. % stands for the order.
const (
	saysCharged  = `card for %`
	saysRefunded = `refunds \$40 to \S+ to compensate %`
	saysReserved = `reserves a chair for %`
	saysReleased = `compensates % by releasing`
	saysShipped  = `ships the parcel for %`
)

// ordersIn returns the order of each sentence that matches a pattern.
func ordersIn(narration, pattern string) (names []string) {
	for _, match := range regexp.MustCompile(strings.Replace(pattern, "%", `(o[\d.]*\d)`, 1)).FindAllStringSubmatch(narration, -1) {
		names = append(names, match[1])
	}
	return names
}

// checkSagaCounters counts what the nodes said as they acted, whereas the answer reads their books.
func checkSagaCounters(t *testing.T, a *engine.Answer, narration string) {
	orders := func(pattern string) []string { return ordersIn(narration, pattern) }
	distinct := func(names []string) []string { return slices.Compact(slices.Sorted(slices.Values(names))) }
	charged, refunded := orders(saysCharged), orders(saysRefunded)
	reserved, released := orders(saysReserved), orders(saysReleased)
	shipped, takenBack := orders(saysShipped), orders(`cancels %, so`)
	kept := func(names []string) int {
		return len(slices.DeleteFunc(distinct(names), func(name string) bool { return slices.Contains(takenBack, name) }))
	}
	for i, want := range []int{
		kept(orders(`marks % as completed`)),
		len(refunded) + len(released),
		40 * max(0, len(charged)-len(refunded)-kept(shipped)),
		max(0, len(reserved)-len(released)-len(shipped)),
	} {
		c := a.Counters[i]
		if got, _, _ := strings.Cut(strings.TrimPrefix(c.Value, "$"), " "); got != fmt.Sprint(want) && c.Note != "on record" {
			t.Errorf("%s is %s, but the narration gives %d", c.Name, c.Value, want)
		}
	}
}

// checkSagaRepeats counts the purchases for which a step ran twice, in one order or in several. The audit reads the services' books,
// so it can't see what one of them has lost, or match orders to purchases once the Order service has forgotten them twice.
func checkSagaRepeats(t *testing.T, a *engine.Answer, run *sim.Recording) {
	losses := slices.DeleteFunc(slices.Clone(a.Past.Actions()), func(m engine.Moment) bool { return !engine.Is("lose", "remove")(m) || m.Node.Letter() == 'c' })
	if len(losses) > 1 || len(losses) == 1 && losses[0].Node != engine.ID('n', 1) {
		return
	}
	requestOf := map[string]engine.OpID{}
	for _, m := range a.Past.Handled(saga.PlaceOrder{}) {
		e := run.Trace().Event(sim.EventID(m.Event))
		for _, name := range ordersIn(engine.Plain(string(run.Trace().Bytes(e.Notes, uint32(e.NotesLen)))), `creates pending order %`) {
			requestOf[name] = m.Value.(saga.PlaceOrder).Op
		}
	}
	narration, repeated := narrationOf(run), map[engine.OpID]bool{}
	for _, pattern := range []string{saysCharged, saysReserved, saysShipped, saysRefunded, saysReleased} {
		times := map[engine.OpID]int{}
		for _, name := range ordersIn(narration, pattern) {
			if times[requestOf[name]]++; times[requestOf[name]] > 1 {
				repeated[requestOf[name]] = true
			}
		}
	}
	if len(a.Duplicated) != len(repeated) {
		t.Errorf("%d purchases count as executed twice, but the narration gives %d", len(a.Duplicated), len(repeated))
	}
}

// sellsAChair lets a run go on, and reports whether an order that is placed from now on completes.
func sellsAChair(run *sim.Recording) bool {
	from := len(run.Head().Ops())
	run.Run(run.Head().Now() + engine.Time(engine.Minute))
	return slices.ContainsFunc(run.Head().Ops()[from:], func(op sim.Op) bool { return op.Out == saga.Bought{} })
}
