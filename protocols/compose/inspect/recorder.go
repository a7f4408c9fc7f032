package inspect

import (
	"slices"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/compose/internal/parts"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// An entry is something that happened at a machine. what is a machine.Report, a *call, or one of the types below.
type entry struct {
	event   sim.EventID
	machine *plan.Machine
	what    any
}

// What happens to one request.
type (
	// returned is the result of a call.
	returned struct{ *call }
	// relayed is a proxy's request to a host, or its error response.
	relayed struct {
		to      engine.NodeID
		failure string
	}
	// stored is a disk write that contains the request's ID.
	stored struct {
		parts.Write
		appended bool
	}
)

// Incidents, which may concern any request.
type (
	crashed struct{}
	// restarted has the length of each log that the server found on its disk.
	restarted struct {
		lengths  map[string]int
		lostDisk bool
	}
	// shortened is a log's truncation to n records or, with front set, the removal of its first n.
	shortened struct {
		key   string
		n     int
		front bool
	}
	elected struct{ key string }
	// network lists the links that are cut from now on. Its entry has no machine.
	network struct{ cut []sim.LinkView }
)

// A call is a command that a service gave to a part's client.
type call struct {
	seat            *plan.Seat
	request         engine.OpID // whose handler made it; 0 for none
	command, result any
	start, end      sim.EventID // end is 0 while it is open
	filed           bool        // under its request
}

type callKey struct {
	seat *plan.Seat
	op   engine.OpID // 0 for a client that has one command at a time
}

// A request is what is known about one ID.
type request struct {
	entries  []entry
	parts    uint32 // a bit for each part that has been given the ID
	holders  uint64 // a bit for each machine that has written it
	auditing bool   // the audit's reads have the ID too, and are left out
}

// A recorder is the machine.Watcher that fills a journal.
type recorder struct {
	system    *plan.Plan
	world     *sim.World
	requests  []request // by operation
	incidents []entry
	calls     [][]*call // by part, in order
	open      map[callKey]*call
	machines  []machineState
}

type machineState struct {
	down    bool
	lengths map[string]int // of the logs on its disk
	leads   []string
}

func newRecorder(p *plan.Plan, w *sim.World) *recorder {
	r := &recorder{system: p, world: w, calls: make([][]*call, len(p.Parts)), open: map[callKey]*call{}, machines: make([]machineState, len(p.Machines))}
	for i := range r.machines {
		r.machines[i].lengths = map[string]int{}
	}
	r.acted(w.Count())
	return r
}

// request returns nil for an operation that has not begun.
func (r *recorder) request(op engine.OpID) *request {
	if op < 1 || int(op) > len(r.world.Ops()) {
		return nil
	}
	for len(r.requests) < int(op) {
		r.requests = append(r.requests, request{})
	}
	return &r.requests[op-1]
}

func (r *recorder) file(op engine.OpID, m *plan.Machine, what any) {
	if q := r.request(op); q != nil {
		q.entries = append(q.entries, entry{r.world.Count(), m, what})
	}
}

func (r *recorder) incident(m *plan.Machine, what any) {
	r.incidents = append(r.incidents, entry{r.world.Count(), m, what})
}

// Process implements machine.Watcher.
func (r *recorder) Process(m *plan.Machine, report machine.Report) {
	op := machine.RequestOf(report.ID)
	switch q := r.request(op); {
	case report.Action == machine.Called:
		r.called(m, &report, op)
	case report.Action == machine.Returned:
		key := keyOf(&report)
		if c := r.open[key]; c != nil {
			delete(r.open, key)
			if c.result, c.end = report.Body, r.world.Count(); c.filed {
				r.file(c.request, m, returned{c})
			}
		}
	case q == nil:
	case report.Action == machine.AuditBegan:
		q.auditing = true
	case report.Action == machine.AuditEnded:
		q.auditing = false
		r.file(op, m, report)
	case !q.auditing || report.Action == machine.Consumed || report.Action == machine.Processed || report.Action == machine.Nacked:
		r.file(op, m, report)
	}
}

func keyOf(report *machine.Report) callKey {
	if report.Seat.Role.Sequential {
		return callKey{seat: report.Seat}
	}
	return callKey{report.Seat, report.Op}
}

// called files a call under the request whose handler made it, and under those whose IDs it passes on, as an outbox's relay does.
func (r *recorder) called(m *plan.Machine, report *machine.Report, op engine.OpID) {
	part := report.Seat.Part.Index
	c := &call{seat: report.Seat, request: op, command: report.Body, start: r.world.Count()}
	r.calls[part], r.open[keyOf(report)] = append(r.calls[part], c), c
	if q := r.request(op); q != nil && q.auditing {
		return
	}
	c.filed = true
	r.file(op, m, c)
	for _, named := range machine.RequestsIn(engine.Print(c.command)) {
		if q := r.request(named); q != nil {
			if q.parts |= 1 << part; named != op {
				r.file(named, m, c)
			}
		}
	}
}

// Relayed implements machine.Watcher.
func (r *recorder) Relayed(seat *plan.Seat, to engine.NodeID, m machine.Proxied) {
	op, traffic := machine.RequestOf(m.Payload.ID), seat.Part.Kind.Gate.Read(m.Message)
	if q := r.request(op); q != nil && !q.auditing && (traffic.IsRequest || traffic.Failure != "") {
		r.file(op, seat.Machine, relayed{seat.Part.MachineID(to), traffic.Failure})
	}
}

// Server implements machine.Watcher.
func (r *recorder) Server(seat *plan.Seat, guest engine.Node, in engine.Input, effects []engine.Effect, out *engine.Out) {
	m, state := seat.Machine, &r.machines[seat.Machine.ID.Index()-1]
	if start, ok := in.Event.(engine.Start); ok {
		found := restarted{map[string]int{}, start.LostDisk}
		for key := range state.lengths { // order: writes to different keys
			state.lengths[key], found.lengths[key] = start.Disk.Len(key), start.Disk.Len(key)
		}
		state.leads = nil
		r.incident(m, found)
	}
	if leads := seat.Part.Kind.Trail.Leads; leads != nil {
		if keys, known := leads(seat.ID, guest, in.Event); known {
			for _, key := range keys {
				if !slices.Contains(state.leads, key) {
					r.incident(m, elected{key})
				}
			}
			state.leads = keys
		}
	}
	for i := range effects {
		switch e := &effects[i]; e.Kind {
		case engine.Append, engine.Persist:
			r.wrote(seat, &in, e, out.Bytes()[e.Off:e.Off+e.Len], state.lengths[e.Key])
			if e.Kind == engine.Append {
				state.lengths[e.Key]++
			}
		case engine.Truncate:
			state.lengths[e.Key] = min(state.lengths[e.Key], int(e.Off))
			r.incident(m, shortened{e.Key, int(e.Off), false})
		case engine.DropFirst:
			state.lengths[e.Key] = max(0, state.lengths[e.Key]-int(e.Off))
			r.incident(m, shortened{e.Key, int(e.Off), true})
		}
	}
}

// wrote files a disk write under each request that it contains. A value, such as a checkpoint, counts only if it is the machine's first
// copy.
func (r *recorder) wrote(seat *plan.Seat, in *engine.Input, e *engine.Effect, record []byte, index int) {
	bit := uint64(1) << (seat.Machine.ID.Index() - 1)
	for _, op := range machine.RequestsIn(record) {
		q := r.request(op)
		if q == nil || q.parts&(1<<seat.Part.Index) == 0 || e.Kind == engine.Persist && q.holders&bit != 0 {
			continue
		}
		from := seat.Part.Seat(in.From)
		q.holders |= bit
		r.file(op, seat.Machine, stored{parts.Write{ID: machine.RequestID(op), Key: e.Key, Index: index, Input: in.Event, FromClient: from != nil && from.Use == plan.Client}, e.Kind == engine.Append})
	}
}

// acted notes the crashes and network faults that an action has caused.
func (r *recorder) acted(event sim.EventID) {
	at := len(r.incidents)
	for at > 0 && r.incidents[at-1].event > event { // the steps that the action caused are filed already
		at--
	}
	var now network
	for _, l := range r.world.Links() {
		if l.State == sim.LinkCut {
			now.cut = append(now.cut, l)
		}
	}
	r.incidents = slices.Insert(r.incidents, at, entry{event, nil, now})
	for i, node := range r.world.Global().Nodes {
		if node == nil && !r.machines[i].down {
			r.incidents = slices.Insert(r.incidents, at, entry{event, r.system.Machines[i], crashed{}})
		}
		r.machines[i].down = node == nil
	}
}
