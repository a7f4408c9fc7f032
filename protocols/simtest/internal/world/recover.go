package world

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/stacks"
)

// A Death says what a run was doing when the process that simulated it died.
type Death struct {
	InCrash bool            // a crashed host's goroutines were reacting to their crash
	InStep  bool            // a running host's code was at work
	Crashed map[string]bool // the processes that had crashed, by stacks.ProcessID
}

// Recover reads what a Recorder wrote. If its process died before the end, the recording ends with the event that explain returns.
func Recover(stream string, explain func(Death) recording.Event) (*recording.Recording, error) {
	r, ended, err := recording.ParsePartial(stream)
	if err != nil || ended {
		return r, err
	}
	whole := stream[:strings.LastIndexByte(stream, '\n')+1]
	var rest strings.Builder
	resumed := &Recorder{out: &rest, done: make(chan struct{}), last: r.End}
	lastLine := whole[strings.LastIndexByte(strings.TrimSuffix(whole, "\n"), '\n')+1:]
	death := Death{Crashed: crashedProcesses(r)}
	if clock, ok := strings.CutPrefix(lastLine, "#"); ok {
		if resumed.clock, err = engine.ParseTime(strings.TrimSpace(clock)); err != nil {
			return nil, err
		}
	} else if n := len(r.Steps); n > 0 {
		last := &r.Steps[n-1]
		death.InCrash = last.Is("crash")
		death.InStep = lastLine != "\n" && last.RunsCode()
		if death.InStep {
			resumed.host, resumed.events = last.Host, len(last.Events)
		}
	}
	resumed.add(resumed.host, explain(death))
	return recording.Parse(whole + rest.String())
}

func crashedProcesses(r *recording.Recording) map[string]bool {
	crashes, crashed := map[string]int{}, map[string]bool{}
	for _, s := range r.Steps {
		if s.Is("crash") {
			crashes[s.Host]++
			crashed[stacks.ProcessID(s.Host, crashes[s.Host])] = true
		}
	}
	return crashed
}
