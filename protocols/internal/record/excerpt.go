package record

import (
	"cmp"
	"maps"
	"slices"
	"sort"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
)

// The size of an excerpt. With every text at its longest and escaped, it is still within the format's limits.
const (
	messagesMax   = 5000
	causesMax     = 100 // of one cited message
	effectsMax    = 100 // of one cited message: its responses, and also what its receiver sent at once
	nodesMax      = 100 // that are kept without a message, which leaves room for clients
	faultBytesMax = 4 << 20
	logBytesMax   = 256 << 10
	showBytesMax  = 2 << 20
	stepLogsMax   = 50
	lineBytes     = 30 // about what a line takes without its text
)

// A selection is the part of a run that a recording has. A selected message has both its ends, and its hosts are selected.
type selection struct {
	run      *trace.Run
	hosts    map[string]bool
	messages map[int]bool // by ID
	faults   map[int]bool // by step
	logs     []trace.Log  // in order of their steps
	shows    []trace.Show // likewise
}

func emptySelection(run *trace.Run) *selection {
	return &selection{run: run, hosts: map[string]bool{}, messages: map[int]bool{}, faults: map[int]bool{}}
}

func everything(run *trace.Run) *selection {
	s := emptySelection(run)
	s.logs, s.shows = run.Logs, run.Shows
	for _, h := range hostsOf(run) {
		s.hosts[h.Name] = true
	}
	for i := range run.Messages {
		s.messages[i+1] = true
	}
	for _, step := range faultSteps(run) {
		s.faults[step] = true
	}
	return s
}

// selectExcerpt selects what matters most first. Without citations, that is the end of a run that failed, or the start of one that passed.
func selectExcerpt(run *trace.Run, finding *trace.Finding) *selection {
	s, citations := emptySelection(run), evidence(run, finding)
	var anchors []int // steps
	for _, c := range citations {
		if id := citedMessage(run, c); id != 0 {
			s.addMessage(id)
		} else if host := run.Steps[c.Step].Host; host != "" {
			s.addHosts(host)
		}
		anchors = append(anchors, run.Step(c))
	}
	switch {
	case finding == nil:
		anchors = []int{0}
	case len(anchors) == 0:
		anchors = []int{len(run.Steps)}
	}
	for _, c := range citations {
		if id := citedMessage(run, c); id != 0 {
			s.addCauses(id)
			s.addEffects(id)
		}
	}
	for _, node := range run.Nodes[:min(len(run.Nodes), nodesMax)] {
		s.addHosts(node)
	}
	outward(anchors, len(run.Messages), func(i int) int { return run.Messages[i].Sent }, func(i int) bool {
		s.addMessage(i + 1)
		return len(s.messages) < messagesMax
	})
	s.addFaults(anchors)
	s.addLogs(anchors)
	s.addShows(anchors)
	return s
}

// citedMessage returns the ID of a citation's message or of its step's, or 0.
func citedMessage(run *trace.Run, c trace.Citation) int {
	return cmp.Or(c.Message, run.Steps[run.Step(c)].Message)
}

// outward visits each of n items once, starting with those nearest to the anchors, until visit returns false. The items are in order
// of their steps.
func outward(anchors []int, n int, step func(i int) int, visit func(i int) bool) {
	var starts []int
	for _, anchor := range anchors {
		starts = append(starts, sort.Search(n, func(i int) bool { return step(i) >= anchor }))
	}
	visited := make([]bool, n)
	for distance := range n {
		for _, start := range starts {
			for _, i := range [...]int{start + distance, start - distance - 1} {
				if i < 0 || i >= n || visited[i] {
					continue
				}
				visited[i] = true
				if !visit(i) {
					return
				}
			}
		}
	}
}

// addHosts selects hosts if there is room for all of them, and reports whether they are selected.
func (s *selection) addHosts(names ...string) bool {
	count := len(s.hosts)
	for _, name := range names {
		if !s.hosts[name] {
			count++
		}
	}
	if count > recording.HostsMax2 {
		return false
	}
	for _, name := range names {
		s.hosts[name] = true
	}
	return true
}

func (s *selection) addMessage(id int) {
	if m := s.run.Message(id); s.addHosts(m.From, m.To) {
		s.messages[id] = true
	}
}

// addCauses selects the chain of messages that led to one, and the request that each of them answers.
func (s *selection) addCauses(id int) {
	for n := 0; id != 0 && n < causesMax; n++ {
		m := s.run.Message(id)
		s.addMessage(id)
		if m.Request != 0 {
			s.addMessage(m.Request)
		}
		id = cmp.Or(m.Cause, m.Request)
	}
}

func (s *selection) addEffects(id int) {
	responses, others := 0, 0
	for i := id; i < len(s.run.Messages); i++ {
		switch m := &s.run.Messages[i]; {
		case m.Request == id && responses < effectsMax:
			responses++
			s.addMessage(m.ID)
		case m.Cause == id && others < effectsMax:
			others++
			s.addMessage(m.ID)
		}
	}
}

func faultSteps(run *trace.Run) (steps []int) {
	for i := range run.Steps {
		if run.Steps[i].Kind == recording.Inject {
			steps = append(steps, i)
		}
	}
	return steps
}

// addFaults selects all faults, unless they alone would fill a recording.
func (s *selection) addFaults(anchors []int) {
	steps, bytes := faultSteps(s.run), 0
	outward(anchors, len(steps), func(i int) int { return steps[i] }, func(i int) bool {
		s.faults[steps[i]] = true
		bytes += lineBytes + len(s.run.Steps[steps[i]].Fault.String())
		return bytes < faultBytesMax
	})
}

// addLogs selects logs, other than those about a message that is left out.
func (s *selection) addLogs(anchors []int) {
	logs, bytes, perStep := s.run.Logs, 0, map[int]int{}
	var kept []int
	outward(anchors, len(logs), func(i int) int { return logs[i].Step }, func(i int) bool {
		step := &s.run.Steps[logs[i].Step]
		shown := s.hosts[step.Host] && (step.Message == 0 || s.messages[step.Message])
		if shown && perStep[logs[i].Step] < stepLogsMax {
			perStep[logs[i].Step]++
			kept = append(kept, i)
			bytes += lineBytes + min(len(logs[i].Text), logMax)
		}
		return bytes < logBytesMax
	})
	slices.Sort(kept)
	for _, i := range kept {
		s.logs = append(s.logs, logs[i])
	}
}

// addShows selects the values that the fields have at the selected steps, or only at the anchors if those are too many.
func (s *selection) addShows(anchors []int) {
	steps := slices.Concat(anchors, slices.Collect(maps.Keys(s.faults)))
	for id := range s.messages {
		steps = append(steps, s.run.Message(id).Sent, s.run.Message(id).Landed)
	}
	for _, log := range s.logs {
		steps = append(steps, log.Step)
	}
	s.shows = s.showsAt(steps)
	bytes := 0
	for _, show := range s.shows {
		bytes += lineBytes + min(len(show.Value), showMax)
	}
	if bytes > showBytesMax {
		s.shows = s.showsAt(anchors)
	}
}

// showsAt returns the shows of selected hosts that are the latest of their field after one of the steps, or at the end.
func (s *selection) showsAt(steps []int) (shows []trace.Show) {
	steps = slices.Sorted(slices.Values(steps))
	replaced := map[[2]string]int{} // the step of a field's next show
	for _, show := range slices.Backward(s.run.Shows) {
		host := s.run.Steps[show.Step].Host
		field := [2]string{host, show.Name}
		until, isReplaced := replaced[field]
		next, _ := slices.BinarySearch(steps, show.Step)
		if s.hosts[host] && (!isReplaced || next < len(steps) && steps[next] < until) {
			shows = append(shows, show)
		}
		replaced[field] = show.Step
	}
	slices.Reverse(shows)
	return shows
}

// messagesByStep returns the selected messages in order of their steps.
func (s *selection) messagesByStep() (messages []*trace.Message) {
	for id := range s.messages {
		messages = append(messages, s.run.Message(id))
	}
	slices.SortFunc(messages, func(a, b *trace.Message) int { return cmp.Or(a.Sent-b.Sent, a.ID-b.ID) })
	return messages
}
