package exercise

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// cause says what in the finished run explains a missed check, or returns "".
func (d *driver) cause(c check) string {
	goal, _, _ := strings.Cut(c.target.goal, " ")
	t, atMost, when := d.tally(c), strings.HasPrefix(c.target.Bound, "<="), ""
	if c.target.window > 0 {
		when = say.Sprintf("From %s to %s: ", seconds(c.since), seconds(c.until))
	}
	switch {
	case goal == "cost":
		return "The design has more machines than the budget pays for."
	case goal == "lost" || goal == "still-waiting":
		return d.auditCause(goal == "lost")
	case goal == "stale-reads":
		return "Some reads ended without the value that an earlier request had stored and confirmed."
	case goal == "p50":
		return "More than half of the requests were slower than the limit."
	case goal == "p99":
		return say.Sprintf("The slowest request began at %d s, and took %d ms.", int(t.slowestAt/engine.Time(engine.Second)), int(t.slowest/engine.Time(engine.Millisecond)))
	case atMost && d.Exercise.record == nil:
		return when + say.Sprintf("Too few of the abuser’s requests were rejected: %d of %d.", t.failed, t.sent)
	case atMost:
		return say.Sprintf("%s for a seat that was already sold.", say.Count(t.repeated, "purchase was confirmed", "purchases were confirmed"))
	case goal == "acknowledged" && d.Exercise.record != nil:
		abandoned := len(slices.DeleteFunc(d.requests(), func(r request) bool { return r.confirmed || !r.seated }))
		if abandoned > 0 {
			when = say.Sprintf("The database has %s for fans who had given up or got an error, so nobody else could buy them. ",
				say.Count(abandoned, "seat claimed", "seats claimed"))
		}
	}
	if t.failed == 0 {
		return ""
	}
	return d.noFailover() + when + say.Sprintf("%d of %d requests failed. The commonest reason, for %d of them: %s.", t.failed, t.sent,
		t.reasons[t.commonest], d.script.Cluster.Protocol.System.Display(engine.Plain(t.commonest)))
}

// seconds writes a time such as 2.25 s.
func seconds(t engine.Duration) string {
	return t.Rounded().Readable()
}

// A tally sums up the requests that a check is about.
type tally struct {
	sent, failed       int
	repeated           int // confirmed with the key of an earlier confirmed request
	reasons            map[string]int
	commonest          string
	slowest, slowestAt engine.Time
}

func (d *driver) tally(c check) tally {
	t, confirmed := tally{reasons: map[string]int{}}, map[string]int{}
	for _, op := range d.world.Ops() {
		if visit, ok := op.In.(machine.Visit); !ok || !c.covers(visit, op.CallAt) {
			continue
		}
		t.sent++
		if took := op.ReturnAt - op.CallAt; took > t.slowest {
			t.slowest, t.slowestAt = took, op.CallAt
		}
		if refused, ok := op.Out.(machine.Refused); ok {
			op.Out = machine.Failed(refused)
		}
		switch out := op.Out.(type) {
		case machine.Confirmed:
			if confirmed[out.Key]++; confirmed[out.Key] > 1 {
				t.repeated++
			}
		case machine.Failed:
			t.failed++
			if t.reasons[out.Reason]++; t.reasons[out.Reason] > t.reasons[t.commonest] {
				t.commonest = out.Reason
			}
		}
	}
	return t
}

// auditCause groups the confirmed requests that the audit did not find: the lost ones by the first row or charge that they lack, or
// else the waiting ones by where they are.
func (d *driver) auditCause(lost bool) string {
	var texts []string
	ids := map[string][]string{}
	for _, p := range engine.Each[*machine.Process](d.world.Global()) {
		for _, v := range p.Audit.Verdicts {
			id, text := machine.RequestID(v.Op), ""
			switch read := d.readings[id]; {
			case lost && v.Lost:
				text = d.lack(read[len(read)-1]) + " %s, such as %s."
			case !lost && v.Waiting != "":
				text = "A minute after the faults ended, the audit found %s, such as %s, still waiting in " + v.Waiting + "."
			case v.Unchecked != "" && v.Outcome == machine.WasConfirmed:
				text = "The audit could not check %s, such as %s: " + engine.Plain(v.Unchecked) + "."
			default:
				continue
			}
			add(&texts, text)
			ids[text] = append(ids[text], id)
		}
	}
	for i, text := range texts {
		count := say.Count(len(ids[text]), "confirmed request", "confirmed requests")
		texts[i] = strings.Replace(text, "%s, such as %s", count+", such as "+ids[text][0], 1)
	}
	if lost && texts != nil {
		texts = append(texts, "Open the run and follow one to see what happened to it.")
	}
	return d.script.Cluster.Protocol.System.Display(strings.Join(texts, " "))
}

// lack starts a sentence about the requests whose audit ended in a certain way.
func (d *driver) lack(r reading) string {
	if isProvider(r.part) {
		return "The audit found no charge for"
	}
	a, place := accessOf(planOf(d.script), r.part, r.command), r.part.Name
	if a.table != "" {
		place = "the table " + a.table + " of " + place
	}
	switch {
	case r.found != "":
		return "The audit found another value than the request’s ID in " + place + " for"
	case a.guarded:
		return "The audit found no record with the last value that the design writes in " + place + " for"
	}
	return "The audit found no record in " + place + " for"
}

// noFailover is a sentence and a space if a part has lost its leader, and can't replace it.
func (d *driver) noFailover() string {
	switch p := d.leaderLost; {
	case p == nil:
	case len(stores(p)) == 1:
		return "No failover happened, because " + p.Name + " keeps its data on one server. "
	case p.Protocol.Name == "replication" && len(stores(p)) == len(p.Servers):
		return "No failover happened, because " + p.Name + " has no monitor. "
	}
	return ""
}
