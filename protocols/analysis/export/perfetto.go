package export

import (
	"strings"

	"quorumlab/protocols/sim"
)

// A step takes no simulated time, but a flow needs a slice to attach to, and slices on one track must not overlap. These times are in
// nanoseconds.
const (
	sliceWidth = 100_000 // of a step, unless the node's next event comes sooner
	sliceStep  = 10      // between events of the same microsecond, which keeps them in order
	flowOffset = 2       // from the start of a slice to its flows, so that rounding leaves them inside
)

// writePerfetto writes the JSON object form of Chrome's trace event format: one process, with a thread per node.
func writePerfetto(r *run) {
	starts, widths := r.sliceTimes()
	named := make([]bool, len(r.world.Global().IDs)+1) // by slot+1
	r.put(`{"displayTimeUnit":"ms","traceEvents":[`, "\n", `{"ph":"M","pid":1,"name":"process_name","args":{"name":`, quoted(r.text(r.world.Protocol().Name)), "}}")
	var open []*sim.Op
	end := int64(0)
	for k := r.first; r.fits(k, len(r.out)); k++ {
		e, at := r.event(k), starts[k-r.first]
		if end = at; e.idle {
			continue
		}
		if !named[e.Node+1] {
			named[e.Node+1] = true
			r.putTraceEvent("M", "", "thread_name", e.Node, 0, `,"args":{"name":`+quoted(r.slotName(e.Node))+"}")
			r.putTraceEvent("M", "", "thread_sort_index", e.Node, 0, `,"args":{"sort_index":`+decimal(int64(e.Node))+"}")
		}
		args := `,"args":{"event":` + decimal(int64(k))
		if e.Cause != 0 {
			args += `,"cause":` + decimal(int64(e.Cause))
		}
		for _, f := range r.fields(e) {
			if f.value != "" {
				args += `,"` + f.name + `":` + quoted(f.value)
			}
		}
		args += "}"
		if e.Kind != sim.KindAction || len(e.sends) > 0 { // a crash can close connections
			r.putTraceEvent("X", e.Kind.String(), e.name, e.Node, at, `,"dur":`+thousandths(widths[k-r.first])+args)
		}
		if e.Kind == sim.KindAction {
			r.putInstant("action", e.detail, e.Node, at, args)
		}
		if e.failure != "" {
			r.putInstant("error", e.failure, e.Node, at, "")
		}
		for i := range e.lost {
			r.putInstant("lost", r.messageText(&e.lost[i]), e.Node, at, "")
		}
		if e.message != nil && e.Cause >= r.first {
			id := `,"id":` + decimal(int64(k))
			r.putTraceEvent("s", "message", e.message.kind, r.trace.Event(e.Cause).Node, starts[e.Cause-r.first]+flowOffset, id)
			r.putTraceEvent("f", "message", e.message.kind, e.Node, at+flowOffset, id+`,"bp":"e"`)
		}
		if e.Kind != sim.KindLost {
			for _, op := range e.calls {
				r.putOperation("b", op, at, "")
				open = append(open, op)
			}
		}
	}
	for _, op := range open {
		if r.completed(op) {
			r.putOperation("e", op, starts[op.Return-r.first]+flowOffset, r.response(op))
		} else {
			r.putOperation("e", op, max(end+flowOffset, int64(r.To)*1000), "(none)")
		}
	}
	r.put("]}\n")
}

// sliceTimes returns the start and width of each event's slice, in nanoseconds.
func (r *run) sliceTimes() (starts, widths []int64) {
	starts, widths = make([]int64, r.Of), make([]int64, r.Of)
	previous := make([]int, len(r.world.Global().IDs)+1) // by slot+1, the index+1 of the node's last event
	free := int64(0)
	for i := range starts {
		e := r.trace.Event(r.first + sim.EventID(i))
		starts[i], widths[i] = max(free, int64(e.At)*1000), sliceWidth
		free = starts[i] + sliceStep
		if p := previous[e.Node+1] - 1; p >= 0 {
			widths[p] = min(sliceWidth, starts[i]-starts[p]-sliceStep/2)
		}
		previous[e.Node+1] = i + 1
	}
	return starts, widths
}

// putTraceEvent writes a comma and an event on a node's thread. rest holds further members, each after a comma.
func (r *run) putTraceEvent(phase, category, name string, slot int32, at int64, rest string) {
	r.put(",\n", `{"ph":"`, phase, `","cat":"`, category, `","name":`, quoted(name), `,"pid":1,"tid":`, decimal(int64(slot)+3), // 1 would be the main thread
		`,"ts":`, thousandths(at), rest, "}")
}

// putInstant writes an instant event inside the slice that starts at the given time.
func (r *run) putInstant(category, name string, slot int32, at int64, args string) {
	r.putTraceEvent("i", category, name, slot, at+flowOffset+1, `,"s":"t"`+args)
}

// putOperation writes the beginning or end of a client operation, as an async slice. Perfetto groups those into tracks by name.
func (r *run) putOperation(phase string, op *sim.Op, at int64, response string) {
	arg := `"response":` + quoted(response)
	if phase == "b" {
		arg = `"request":` + quoted(r.request(op))
	}
	kind, _, _ := strings.Cut(r.request(op), " ")
	r.put(",\n", `{"ph":"`, phase, `","cat":"operation","name":`, quoted(r.nodeName(op.Client)+" "+kind), `,"pid":1,"tid":1,"ts":`, thousandths(at),
		`,"id2":{"local":"`, decimal(int64(op.ID)), `"},"args":{`, arg, "}}")
}
