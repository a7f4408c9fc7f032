package recorded

import (
	"maps"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/history"
	"quorumlab/protocols/internal/recording"
)

const (
	reasonsMax  = 10
	chainMax    = 3 // messages that are followed back from a failure
	mentionsMax = 3

	repeatedDetailMax = 20 // a longer detail is shown only where its message is sent or received
)

// An explanation collects the steps that lead to a failure, most important first. Each states only what the recording has.
type explanation struct {
	*replay
	texts map[int]string // by step
}

// why returns a checker's citations, or else the reasons for a violation, in order of time.
func (r *replay) why() (reasons []engine.Reason) {
	if r.Checker != "" {
		return r.citations()
	}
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

// citations pins each reason to the sender and the receiver of its message, or to the host of its step. It marks the one at which the
// recording opens.
func (r *replay) citations() (reasons []engine.Reason) {
	for _, c := range r.Explanation.Citations {
		reason := r.reason(r.CitedStep(c), engine.Plain(c.Text))
		if c.Message != 0 {
			m := &r.Messages[c.Message-1]
			reason.Pins = slices.Compact([]engine.End{engine.At(r.id(m.From)), engine.At(r.id(m.To))})
		}
		reasons = append(reasons, reason)
	}
	if len(reasons) > 0 {
		opening := 0
		if r.Checker == raftChecker { // it ends the run at the first wrong step, and cites that last
			opening = len(reasons) - 1
		}
		reasons[opening].Moment.Name = recording.Cite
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

// addStep adds a step's headline. A crash comes with its restart, so that a crashed host doesn't seem to act.
func (x explanation) addStep(step int) {
	if step == none || x.Steps[step].Kind == recording.Test {
		return
	}
	s, text := &x.Steps[step], x.headline(step, brief)
	if (s.Kind == recording.Lose || s.Kind == recording.Retransmit) && len(x.message(step).Detail) > repeatedDetailMax {
		text = strings.TrimSuffix(text, ending(brief(x.message(step).Detail))) + "."
	}
	x.add(step, text)
	for next := step + 1; verb(s) == "crash" && next < x.verdict.Step; next++ {
		if verb(&x.Steps[next]) == "restart" && x.Steps[next].Host == s.Host {
			x.addStep(next)
			return
		}
	}
}

// addOperations explains a history: its witnesses, who answered the last of them, and the latest fault of a host that answered.
func (x explanation) addOperations() {
	var hosts []string
	for _, i := range slices.Backward(x.verdict.Ops) {
		if op := &x.Ops[i]; op.Returned != recording.Pending && op.Returned <= x.verdict.Step {
			text := resultText(op)
			if op.Write && op.Result == recording.OK && op.Called < op.Returned && x.Steps[op.Returned].Kind == recording.Receive {
				text = strings.TrimSuffix(text, ".") + " by " + x.message(op.Returned).From + "."
				hosts = append(hosts, x.message(op.Returned).From)
			}
			x.add(op.Returned, text)
		} else {
			x.add(op.Called, callText(op))
		}
	}
	step := x.verdict.Step
	if x.Steps[step].Kind == recording.Receive {
		response := x.original(step)
		step = response.Sent
		x.add(step, x.sendText(response, x.fieldsAt(step)))
		x.addLatestField(response.From, step)
	}
	x.addStep(x.faultBefore(step, append(hosts, x.Steps[step].Host)...))
}

// addFailure explains an assertion or a panic by the messages that led to it.
func (x explanation) addFailure() {
	failure := x.verdict.Step
	chain, root := x.chain(failure)
	repeats, likeliest := x.repeatedRequests()
	at := slices.IndexFunc(chain, func(step int) bool { return repeats[step] > 0 })
	switch {
	case at >= 0:
		if x.addRepeat(repeats[chain[at]], chain[at], ""); chain[at] == failure {
			return
		}
	case likeliest != none && (len(chain) == 0 || x.byName[x.Steps[failure].Host].Client): // totals are often checked at the end
		x.addRepeat(repeats[likeliest], likeliest, "Possibly related: ")
	}
	hosts := []string{x.Steps[failure].Host}
	x.addStep(failure)
	for _, step := range chain {
		x.addStep(step)
		hosts = append(hosts, x.message(step).From)
	}
	x.addStep(x.faultBefore(failure, hosts...))
	x.addMentions()
	for _, step := range chain {
		x.addLoss(x.original(step))
	}
	if root != none && !x.isPlumbing(root) { // the timer that opened a connection may belong to another request
		x.addStep(root)
	}
}

// chain follows a step's causes back. It returns those that receive data, latest first, and the step at which it stopped.
func (r *replay) chain(step int) (receives []int, root int) {
	for ; step != none && len(receives) < chainMax; step = r.cause(step) {
		if root = step; r.Steps[step].Kind == recording.Receive && r.message(step).Role.IsData() {
			receives = append(receives, step)
		}
	}
	return receives, root
}

// addMentions adds the latest logs and fields that have an identifier from the failure's message, such as tx29.
func (x explanation) addMentions() {
	ids := slices.DeleteFunc(x.Identifiers(x.verdict.Text), func(id string) bool { return id[0] <= '9' }) // bare numbers are too common
	for step, n := x.verdict.Step-1, 0; len(ids) > 0 && step >= 0 && n < mentionsMax; step-- {
		if x.addRemark(step, func(e recording.Event) bool { return x.mentions(e.Text, ids) }) {
			n++
		}
	}
}

// addRemark adds a step's last log or field that matches, and reports whether there is one.
func (x explanation) addRemark(step int, match func(recording.Event) bool) bool {
	for _, e := range slices.Backward(x.Steps[step].Events) {
		if (e.Kind == recording.Log || e.Kind == recording.Show) && match(e) {
			x.add(step, brief(x.eventText(&x.Steps[step], &e)))
			return true
		}
	}
	return false
}

// addLatestField adds a host's last change of a field before a step.
func (x explanation) addLatestField(host string, before int) {
	for step := before - 1; step >= 0; step-- {
		if x.Steps[step].Host == host && x.addRemark(step, func(e recording.Event) bool { return e.Kind == recording.Show }) {
			return
		}
	}
}

// mentions reports whether a text has one of the first few identifiers.
func (r *replay) mentions(text string, ids []string) bool {
	return slices.ContainsFunc(r.Identifiers(text), func(w string) bool { return slices.Contains(ids[:min(len(ids), mentionsMax)], w) })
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
		if f == nil || f.IsRepair() {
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
