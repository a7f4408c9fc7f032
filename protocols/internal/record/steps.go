package record

import (
	"slices"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
)

// A state is what the recording has said about a host's process so far.
type state uint8

const (
	unstarted state = iota
	running
	paused
	down
)

// addStep adds a step of the run with its selected events, unless nothing of it is selected or cited.
func (c *converter) addStep(index int, events []recording.Event) {
	from := &c.run.Steps[index]
	s := recording.Step{At: microseconds(from.At), Kind: from.Kind, Host: from.Host, Message: c.ids[from.Message]}
	shown := s.Message != 0
	switch s.Kind {
	case recording.Start:
		shown = c.hosts[s.Host] && c.states[s.Host] == unstarted
	case recording.Lose:
		s.Reason = lossReason(c.run.Message(from.Message).Fate)
	case recording.Inject:
		s.Host, s.Fault = from.Fault.Process(), c.selectedFault(index)
		shown = s.Fault != nil
	}
	_, cited := c.citedSteps[index]
	before := len(c.Steps)
	if shown && s.RunsCode() {
		s.Events = events
	} else if (len(events) > 0 || cited && !shown && c.hosts[s.Host]) && c.states[s.Host] != down {
		// This is a timer, or a step whose cause is left out.
		c.add(recording.Step{At: s.At, Kind: recording.Wake, Host: s.Host, Events: events})
	}
	if shown {
		c.add(s)
	}
	if cited && len(c.Steps) > before {
		c.citedSteps[index] = len(c.Steps) - 1
	}
}

func lossReason(fate trace.Fate) recording.Reason {
	switch fate {
	case trace.Dropped:
		return recording.RandomLoss
	case trace.NodeDown:
		return recording.MachineDown
	}
	return recording.Partitioned
}

// add appends a step, after a start if its host has had none.
func (c *converter) add(s recording.Step) {
	if s.Host != "" && s.Kind != recording.Lose && c.states[s.Host] == unstarted {
		c.states[s.Host] = running
		if s.Kind != recording.Start {
			c.Steps = append(c.Steps, recording.Step{At: s.At, Kind: recording.Start, Host: s.Host})
		}
	}
	switch {
	case s.Is("crash"):
		c.states[s.Host] = down
	case s.Is("pause"):
		c.states[s.Host] = paused
	case s.Is("restart") || s.Is("resume"):
		c.states[s.Host] = running
	}
	c.Steps = append(c.Steps, s)
}

// selectedFault returns a step's fault as far as it concerns the selected hosts, or nil. A restart or a resume is there exactly if its
// crash or pause is.
func (c *converter) selectedFault(index int) *recording.Fault {
	f := *c.run.Steps[index].Fault
	switch now := c.states[f.Process()]; {
	case f.Verb == "restart" && now == down, f.Verb == "resume" && now == paused:
		return &f
	case f.Verb == "restart", f.Verb == "resume", !c.faults[index]:
		return nil
	}
	leftOut := func(host string) bool { return !c.hosts[host] }
	if !slices.ContainsFunc(slices.Concat(f.Groups...), leftOut) {
		return &f
	}
	var groups [][]string
	for _, group := range f.Groups {
		if kept := slices.DeleteFunc(slices.Clone(group), leftOut); len(kept) > 0 {
			groups = append(groups, kept)
		}
	}
	if len(groups) < 2 { // only a partition has several
		return nil
	}
	f.Groups = groups
	return &f
}
