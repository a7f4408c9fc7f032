package scenario

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/sim"
)

// Recordings is the name under which a lookup function returns the protocol of package recorded, to accept recordings of real code.
// No other protocol can have this name.
const Recordings = "all recordings"

// RecordingMax takes the place of [TextMax] for a recording.
const RecordingMax = recording.BytesMax

// IsRecording reports whether a text is meant as a recording. It then has no cluster line, and no other lines of a scenario.
func IsRecording(text string) bool { return recording.Is(text) }

// RecordedEvidence returns the moment at which a recording opens: one that its failure cites, or else the failure itself.
// It has not happened if the protocol plays no recording, or if no event shows a failure.
func RecordedEvidence(p *engine.Protocol) (at engine.Moment, cited bool) {
	if p.Recorded == nil {
		return engine.Moment{}, false
	}
	if a := engine.AnswerOf(p, &engine.Snapshot{}); a != nil {
		for _, reason := range a.Why {
			if reason.Moment.Name == recording.Cite {
				return reason.Moment, true
			}
		}
	}
	return p.Recorded.Result, false
}

// parseRecording returns a script that only lets the recorded time pass.
func parseRecording(text string, lookup func(string) *engine.Protocol) (*Script, error) {
	p := lookup(Recordings)
	if p == nil || p.Recorded == nil {
		return nil, errorAt(1, 0, "the text is a recording, which can only be played; open it with `quorumlab run FILE`")
	}
	p, err := p.Recorded.Open(text)
	if err != nil {
		return nil, programError(err)
	}
	return &Script{
		Cluster:  Cluster{Line: 1, Protocol: p, Options: sim.Options{Seed: p.Recorded.Seed, Params: p.Params}},
		Branches: []Branch{{Name: Main, Items: []Item{{Line: 1, Do: Pass{engine.Duration(p.Recorded.End)}}}}},
	}, nil
}

// recordedFailure returns the verdict on a recording that failed or checked nothing, and otherwise nil.
func (s *Script) recordedFailure() *Error {
	r := s.Cluster.Protocol.Recorded
	if r == nil || r.Verdict == engine.Good {
		return nil
	}
	return &Error{Text: r.Result.Name + ": " + r.Result.Text}
}
