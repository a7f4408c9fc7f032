package recorded

import (
	"maps"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/history"
	"quorumlab/protocols/internal/recording"
)

const (
	reasonsMax = 10
	chainMax   = 3 // messages that are followed back from a failure
)

// An explanation collects the steps that lead to a failure, most important first. Each states only what the recording has.
type explanation struct {
	*replay
	texts map[int]string // by step
}

// why returns the reasons for a violation, in order of time.
func (r *replay) why() (reasons []engine.Reason) {
	if r.verdict.Outcome != history.Violated {
		return nil
	}
	x := explanation{r, map[int]string{}}
	if len(r.verdict.Ops) > 0 {
		x.addOperations()
	} else {
		x.addFailure()
	}
	for _, step := range slices.Sorted(maps.Keys(x.texts)) {
		reasons = append(reasons, r.reason(step, x.texts[step]))
	}
	if len(r.verdict.Ops) == 0 {
		who := r.Steps[r.verdict.Step].Host
		if who == "" {
			who = "The test"
		}
		reasons = append(reasons, r.reason(r.verdict.Step, who+" fails"+ending(brief(r.verdict.Text))))
	}
	return reasons
}

func (r *replay) reason(step int, text string) engine.Reason {
	reason := engine.Reason{Moment: r.moment(step), Text: text}
	if s := &r.Steps[step]; s.Host != "" {
		reason.Pins = []engine.End{engine.At(r.id(s.Host))}
	} else if s.Fault != nil && len(s.Fault.Groups[0]) > 0 {
		reason.Pins = []engine.End{engine.At(r.id(s.Fault.Groups[0][0]))}
	}
	return reason
}

func (x explanation) add(step int, text string) {
	if x.texts[step] == "" && len(x.texts) < reasonsMax-1 {
		x.texts[step] = text
	}
}

func (x explanation) addStep(step int) {
	if step != none {
		x.add(step, x.headline(step, brief))
	}
}

// addOperations explains a history: its witnesses, who answered the last of them, and that host's latest fault.
func (x explanation) addOperations() {
	for _, i := range slices.Backward(x.verdict.Ops) {
		if op := &x.Ops[i]; op.Returned != recording.Pending && op.Returned <= x.verdict.Step {
			x.add(op.Returned, resultText(op))
		} else {
			x.add(op.Called, callText(op))
		}
	}
	step := x.verdict.Step
	if x.Steps[step].Kind == recording.Receive {
		response := x.original(step)
		step = response.Sent
		x.add(step, x.sendText(response, x.fieldsAt(step)))
	}
	x.addStep(x.faultBefore(step, x.Steps[step].Host))
}

// addFailure explains an assertion or a panic by the messages that led to it.
func (x explanation) addFailure() {
	var chain []int
	root := x.verdict.Step
	for step := root; step != none && len(chain) < chainMax; step = x.cause(step) {
		if root = step; x.Steps[step].Kind == recording.Receive && carriesData(x.message(step).Role) {
			chain = append(chain, step)
		}
	}
	repeats, latest := x.repeatedRequests()
	for i, step := range chain {
		if first, repeated := repeats[step]; repeated {
			x.addRepeat(first, step, "")
			for _, later := range chain[:i] {
				x.addStep(later)
			}
			return
		}
	}
	if x.Steps[x.verdict.Step].Kind != recording.Test {
		x.addStep(x.verdict.Step)
	}
	if latest != none && len(chain) == 0 { // a test often checks its totals only at the end
		x.addRepeat(repeats[latest], latest, "Possibly related: ")
		return
	}
	for _, step := range chain {
		x.addStep(step)
		x.addLoss(x.original(step))
	}
	if x.Steps[root].Kind != recording.Test {
		x.addStep(root)
	}
	x.addStep(x.faultBefore(x.verdict.Step, x.Steps[x.verdict.Step].Host))
}

// repeatedRequests maps each step that receives a request again, after trouble with one of the two, to the step that last received
// it. It also returns the latest such step, or none. Requests without a detail can't be told apart.
func (r *replay) repeatedRequests() (repeats map[int]int, latest int) {
	repeats, latest = map[int]int{}, none
	received := map[[4]string]int{}
	for step := range r.Steps {
		if r.Steps[step].Kind != recording.Receive || r.message(step).Role != recording.Request {
			continue
		}
		m := r.message(step)
		key := [4]string{m.From, m.To, m.Name, m.Detail}
		first, again := received[key]
		if received[key] = step; !again {
			continue
		}
		response := r.response(first)
		answered := response != nil && !r.isLost(response) && response.Landed != recording.Pending && response.Landed <= r.original(step).Sent
		if troubled := !answered || m.Original > 0; step == r.verdict.Step && (troubled || m.Detail != "") || troubled && m.Detail != "" {
			repeats[step], latest = first, step
		}
	}
	return repeats, latest
}

// response returns what a host sent back in the step in which it received a request, or nil.
func (r *replay) response(step int) *recording.Message {
	for _, e := range r.Steps[step].Events {
		if e.To == r.message(step).From && (e.Role == recording.Response || e.Role == recording.Error) {
			return &r.Messages[e.ID-1]
		}
	}
	return nil
}

func (r *replay) isLost(m *recording.Message) bool {
	return m != nil && m.Landed != recording.Pending && r.Steps[m.Landed].Kind != recording.Receive
}

// addRepeat explains how a host came to receive the same request at two steps.
func (x explanation) addRepeat(first, second int, caveat string) {
	early, late := x.original(first), x.original(second)
	if late.Sent < early.Sent {
		early, late = late, early
	}
	m := x.original(second)
	x.add(second, caveat+m.To+" receives "+brief(m.Name)+" from "+m.From+" again, in the copy sent at "+x.time(m.Sent)+ending(brief(m.Detail)))
	x.addStep(first)
	x.add(early.Sent, x.sendText(early, ""))
	x.add(late.Sent, x.sendText(late, " again, as a new request"))
	if x.message(second).Original > 0 {
		x.addStep(x.message(second).Sent)
	}
	if x.isLost(early) {
		x.addLoss(early)
	} else if response := x.response(first); x.isLost(response) {
		x.addLoss(response)
	} else if fault := x.faultBefore(late.Sent, m.From, m.To); fault > early.Sent {
		x.addStep(fault)
	}
}

// addLoss adds the loss of a transmission, if it was lost, and the latest fault of a kind that loses messages in that way.
func (x explanation) addLoss(m *recording.Message) {
	if !x.isLost(m) {
		return
	}
	x.addStep(m.Landed)
	verbs := []string{"crash"}
	switch x.Steps[m.Landed].Reason {
	case recording.Partitioned:
		verbs = []string{"partition", "isolate", "cut"}
	case recording.RandomLoss:
		verbs = []string{"link", "set"}
	case recording.Closed:
		return
	}
	fault := x.faultBefore(m.Landed, m.From, m.To)
	for fault != none && !(slices.Contains(verbs, verb(&x.Steps[fault])) && affects(x.Steps[fault].Fault, m)) {
		fault = x.faultBefore(fault, m.From, m.To)
	}
	x.addStep(fault)
}

// affects reports whether a fault that names an end of a message applies to its way.
func affects(f *recording.Fault, m *recording.Message) bool {
	side := func(host string) int {
		return slices.IndexFunc(f.Groups, func(g []string) bool { return slices.Contains(g, host) })
	}
	switch from, to := side(m.From), side(m.To); f.Verb {
	case "partition":
		return from >= 0 && to >= 0 && from != to
	case "cut", "link":
		return from == to && (f.Both || f.Groups[0][0] == m.From)
	case "crash":
		return to == 0
	}
	return true
}

// faultBefore returns the latest fault before a step that concerns one of the hosts, or any for "". Repairs don't count.
func (r *replay) faultBefore(step int, hosts ...string) int {
	for step--; step >= 0; step-- {
		f := r.Steps[step].Fault
		if f == nil || f.Verb == "heal" || f.Verb == "restart" {
			continue
		}
		if f.Verb == "set" || slices.ContainsFunc(hosts, func(h string) bool { return h == "" || slices.Contains(slices.Concat(f.Groups...), h) }) {
			return step
		}
	}
	return none
}

func (r *replay) sendText(m *recording.Message, remark string) string {
	return m.From + " sends " + brief(m.Name) + " to " + m.To + remark + ending(brief(m.Detail))
}

// fieldsAt lists what the card of a step's host shows: ", with state = Leader".
func (r *replay) fieldsAt(step int) (text string) {
	h, separator := r.byName[r.Steps[step].Host], ", with "
	for _, f := range h.fields[:min(len(h.fields), cardFieldsMax)] {
		if value, shown := h.value(f, r.Steps[step].At); shown {
			text, separator = text+separator+brief(f.name+" = "+value), ", "
		}
	}
	return text
}
