package world

import (
	"iter"
	"slices"
	"time"
)

// A Script has the faults of each call of RandomFaults in a run, as lines for Do.
type Script []Call

// A Call is one call of RandomFaults.
type Call struct {
	Start, Length time.Duration
	Steps         []Step // in order of time
}

// A Step is one call of Do. Its times count from the beginning of its Call.
type Step struct {
	Fault    FaultID // shared with the steps that repair it
	Line     string
	At, Done time.Duration // they differ for a crash that waits for a Save
}

// A FaultID identifies a fault within a Script.
type FaultID struct{ Call, Number int }

func (s Script) add(step Step) {
	call := &s[step.Fault.Call]
	call.Steps = append(call.Steps, step)
}

// Faults lists the script's faults, each once.
func (s Script) Faults() (all []FaultID) {
	for _, call := range s {
		for _, step := range call.Steps {
			if !slices.Contains(all, step.Fault) {
				all = append(all, step.Fault)
			}
		}
	}
	return all
}

func withoutFault(steps []Step, id FaultID) []Step {
	return slices.DeleteFunc(slices.Clone(steps), func(s Step) bool { return s.Fault == id })
}

// Without returns a copy that lacks a fault. The others keep their times.
func (s Script) Without(id FaultID) Script {
	s = slices.Clone(s)
	s[id.Call].Steps = withoutFault(s[id.Call].Steps, id)
	return s
}

// Until returns a copy without the faults that begin after a time of the run.
func (s Script) Until(end time.Duration) Script {
	for _, id := range s.Faults() {
		call := s[id.Call]
		first := slices.IndexFunc(call.Steps, func(step Step) bool { return step.Fault == id })
		if call.Start+call.Steps[first].At > end {
			s = s.Without(id)
		}
	}
	return s
}

// Last returns a copy with only the last n faults.
func (s Script) Last(n int) Script {
	faults := s.Faults()
	for _, id := range faults[:max(0, len(faults)-n)] {
		s = s.Without(id)
	}
	return s
}

// Skipping returns a copy that lacks a fault, and the time that it lasted. If the fault held up all traffic, the later ones then still
// meet the same requests.
func (s Script) Skipping(id FaultID) Script {
	var from, to time.Duration
	for _, step := range s[id.Call].Steps {
		if step.Fault == id && from == 0 {
			from = step.Done
		}
		if step.Fault == id {
			to = step.Done
		}
	}
	s = s.Without(id)
	earlier := func(t time.Duration) time.Duration { return t - (min(max(t, from), to) - from) }
	for i := range s[id.Call].Steps {
		step := &s[id.Call].Steps[i]
		step.At, step.Done = earlier(step.At), earlier(step.Done)
	}
	return s
}

// Moves yields each line for Do, with the time to sleep before it. The last line is "", and its sleep fills the call's length.
func (c Call) Moves() iter.Seq2[time.Duration, string] {
	return func(yield func(time.Duration, string) bool) {
		var now time.Duration
		for _, step := range append(slices.Clone(c.Steps), Step{At: c.Length}) {
			if !yield(max(0, step.At-now).Round(grain(c.Length)), step.Line) {
				return
			}
			now = step.Done
		}
	}
}

// grain is the unit of the pauses in a call of this length, which keeps the printed ones short.
func grain(length time.Duration) time.Duration {
	if length < time.Second {
		return time.Microsecond
	}
	return time.Millisecond
}

// replay does exactly what the lines would do in a test.
func (w *World) replay(c Call) error {
	for sleep, line := range c.Moves() {
		time.Sleep(sleep)
		if line == "" {
			break
		}
		if err := w.Do(line); err != nil {
			return err
		}
	}
	return nil
}
