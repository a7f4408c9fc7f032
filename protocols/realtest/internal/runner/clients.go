package runner

import (
	"sync"
	"sync/atomic"

	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/history"
	"quorumlab/protocols/sim"
)

// An operation is a command and its result. Call and Return order it among the others; the clock can't, because it may be stopped.
type operation struct {
	history.Op
	calledAt, returnedAt engine.Time
}

// operations is the clients' history.
type operations struct {
	mu     sync.Mutex
	all    []*operation
	events int64
}

func (h *operations) change(edit func(event int64)) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.events++
	edit(h.events)
}

func (h *operations) snapshot() []operation {
	h.mu.Lock()
	defer h.mu.Unlock()
	ops := make([]operation, len(h.all))
	for i, op := range h.all {
		ops[i] = *op
	}
	return ops
}

// report fills in the values of the checks of an operation's line.
func (h *operations) report(op *operation, checks []conformance.Check, values []string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for i, check := range checks {
		switch {
		case check.Kind == conformance.Result:
			values[i] = conformance.FormatResult(op.Out)
		case op.Out == nil:
			values[i] = conformance.Never
		default:
			values[i] = conformance.FormatDuration(engine.Duration(op.returnedAt - op.calledAt))
		}
	}
}

// History returns the clients' operations so far, in the order in which they were issued.
func (r *Run) History() []history.Op {
	var ops []history.Op
	for _, op := range r.history.snapshot() {
		ops = append(ops, op.Op)
	}
	return ops
}

// issue gives a node a command, and calls then, if not nil, when it completes.
func (r *Run) issue(to engine.NodeID, command any, then func()) *operation {
	op := &operation{Op: history.Op{Client: to, In: command, Return: history.Never}}
	call := func(event int64) { op.Call, op.calledAt = event, r.Now() }
	r.history.change(func(event int64) {
		call(event)
		r.history.all = append(r.history.all, op)
	})
	n, sequential := r.Node(to), r.isSequential(to)
	n.enqueue(func() {
		if sequential { // as in the simulator, its latency starts when the previous command has completed
			r.history.change(call)
		}
		incarnation, completed := n.Context(), make(chan struct{})
		complete := sync.OnceFunc(func() { close(completed) })
		r.driver.Do(n, command, func(result any) {
			r.history.change(func(event int64) {
				if result != nil && op.Out == nil {
					op.Out, op.Return, op.returnedAt = result, event, r.Now()
				}
			})
			r.Logf("%v: %s returned %s", to, engine.Print(command), conformance.FormatResult(result))
			if complete(); then != nil {
				then()
			}
		})
		if sequential {
			select {
			case <-completed:
			case <-incarnation.Done():
			}
		}
	})
	return op
}

func (r *Run) isSequential(id engine.NodeID) bool {
	for _, role := range r.Plan.Cluster.Protocol.Roles {
		if role.Letter == id.Letter() && role.Sequential {
			return true
		}
	}
	return false
}

// load issues commands as the simulator's load action does.
func (r *Run) load(a sim.Load) {
	var arrivals atomic.Int64
	next := func() (number int, ok bool) {
		number = int(arrivals.Add(1))
		return number, (a.Count == 0 || number <= a.Count) && (a.Until == 0 || r.Now() <= a.Until)
	}
	if !a.Every.IsZero() {
		go func() {
			for due := r.Now(); ; {
				due += engine.Time(r.Draw(a.Every) / r.Wall(1))
				if !r.sleepUntil(due) {
					return
				}
				number, ok := next()
				if !ok {
					return
				}
				r.issue(a.To[(number-1)%len(a.To)], engine.Numbered(a.Event, number), nil)
			}
		}()
		return
	}
	var loop func(client engine.NodeID)
	loop = func(client engine.NodeID) {
		if number, ok := next(); ok {
			r.issue(client, engine.Numbered(a.Event, number), func() {
				go func() {
					if Sleep(r.ctx, r.Draw(a.Think)) {
						loop(client)
					}
				}()
			})
		}
	}
	for _, client := range a.To {
		loop(client)
	}
}
