package exercise

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// A watcher hears what services and visitors do. It changes nothing, so a run's text replays without it.
type watcher func(*plan.Machine, machine.Report)

func (w watcher) Process(m *plan.Machine, r machine.Report)                                { w(m, r) }
func (watcher) Server(*plan.Seat, engine.Node, engine.Input, []engine.Effect, *engine.Out) {}
func (watcher) Relayed(*plan.Seat, engine.NodeID, machine.Proxied)                         {}

// watch gives a service's running instances a watcher, or takes it away if that is nil.
func (d *driver) watch(service string, w machine.Watcher) {
	for _, m := range planOf(d.script).Service(service).Machines {
		node, _ := d.world.Node(m.ID)
		machine.Watch(node.Engine, w)
	}
}

const (
	inFlight = 100 * engine.Microsecond // less than the shortest network delay
	arrival  = 650 * engine.Microsecond // after that, the call has arrived, and the next one can't have
)

// untilCall advances until a call has been sent and has not arrived yet, for 10 s at most. For a call in a transaction, that is the
// commit, or in two-phase commit the prepare. It returns the caller, or any instance of the service if none has made the call.
func (d *driver) untilCall(c *call) (caller string) {
	patience, begun := 10*engine.Second, map[*plan.Seat]bool{}
	if c.compensates && c.background {
		patience *= 3 // a job is retried for 20 s first
	}
	sent := func(seat *plan.Seat, command any) bool {
		printed := engine.Print(command)
		switch {
		case c.prepares():
			return strings.Contains(printed, "PREPARE TRANSACTION")
		case !c.commits():
			return c.matches(printed)
		}
		begun[seat] = begun[seat] || !c.compensates || c.matches(printed) // the step that it compensates commits too
		return begun[seat] && engine.SameType(command, c.Part.Kind.Transaction.Commit)
	}
	d.watch(c.service.Name, watcher(func(m *plan.Machine, r machine.Report) {
		if caller == "" && r.Action == machine.Called && r.Seat.Part.Name == c.Part.Name && sent(r.Seat, r.Body) {
			caller = m.Name
		}
	}))
	for limit := (sim.Position{At: d.now + engine.Time(patience)}); caller == "" && d.running() && d.world.StepTo(limit); {
	}
	d.watch(c.service.Name, nil)
	if d.wait(engine.Duration(d.world.Now()-d.now) + inFlight); caller == "" {
		return c.service.Machines[0].Name
	}
	return caller
}

// busyPatience is longer than a consumer's pause after a failed job.
const busyPatience = 2 * engine.Second

// untilBusy advances until one of some instances is handling a request, for busyPatience at most.
func (d *driver) untilBusy(named []string) *driver {
	instances := slices.DeleteFunc(slices.Clone(planOf(d.script).Machines), func(m *plan.Machine) bool { return !slices.Contains(named, m.Name) })
	isBusy := func(m *plan.Machine) bool {
		node, _ := d.world.Node(m.ID)
		process, up := node.Engine.(*machine.Process)
		if !up {
			return false
		}
		busy, _ := process.Load()
		return busy > 0
	}
	for end := d.now + engine.Time(busyPatience); len(instances) > 0 && d.running() && d.now < end && !slices.ContainsFunc(instances, isBusy); {
		d.wait(engine.Millisecond)
	}
	return d
}

// commits reports whether a call takes effect only when its transaction commits.
func (c *call) commits() bool {
	return c.transaction != nil && c.transaction.Part == c.Part || c.prepares()
}

// prepares reports whether a call's database takes part in a two-phase commit around it.
func (c *call) prepares() bool {
	t := c.transaction
	return t != nil && t.Others != nil && (t.Target.Value == c.Part.Name || slices.ContainsFunc(t.Others, func(w engine.Word) bool { return w.Value == c.Part.Name }))
}

// matches reports whether a printed command is the call's, with any values for its variables.
func (c *call) matches(printed string) bool {
	command, err := c.Fill(func(string) string { return unknown })
	if err != nil {
		return strings.HasPrefix(printed, c.Command[0].Value)
	}
	pieces := strings.Split(strings.ReplaceAll(engine.Print(command), `"`, ""), unknown)
	rest, ok := strings.CutPrefix(strings.ReplaceAll(printed, `"`, ""), pieces[0])
	for _, piece := range pieces[1:] {
		if ok {
			_, rest, ok = strings.Cut(rest, piece)
		}
	}
	return ok
}

// A reading is one of the audit's calls for a request.
type reading struct {
	part    *plan.Part
	command any
	found   string
}

// watchAudit fills d.readings. The audit goes through a lost request twice, and only the first time is kept: it ends at what is missing.
func (d *driver) watchAudit() {
	d.readings = map[string][]reading{}
	passes, calls := map[string]int{}, map[engine.OpID]machine.Report{}
	d.watch(d.visitors, watcher(func(_ *plan.Machine, r machine.Report) {
		switch r.Action {
		case machine.AuditBegan:
			passes[r.ID]++
		case machine.Called:
			if passes[r.ID] == 1 {
				calls[r.Op] = r
			}
		case machine.Returned:
			if call, ok := calls[r.Op]; ok {
				found := strings.Join(r.Seat.Part.Kind.Read(r.Body).Values, " ")
				d.readings[call.ID] = append(d.readings[call.ID], reading{r.Seat.Part, call.Body, found})
			}
		}
	}))
}
