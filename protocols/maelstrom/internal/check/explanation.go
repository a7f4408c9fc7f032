package check

import "quorumlab/protocols/internal/trace"

// An explanation is the mechanism behind a finding. The zero value says that none was found.
type explanation struct {
	hint      string
	citations []trace.Citation // the most important first
}

func because(hint string, citations ...trace.Citation) explanation {
	return explanation{hint, citations}
}

// firstExplanation returns the first explanation that has a hint.
func firstExplanation(candidates ...explanation) explanation {
	for _, e := range candidates {
		if e.hint != "" {
			return e
		}
	}
	return explanation{}
}

// explain completes a finding with the citations that state its facts, and with the mechanism.
func (e explanation) explain(run *trace.Run, f trace.Finding, facts ...trace.Citation) trace.Finding {
	f.Hint = e.hint
	f.Evidence = evidence(run, append(facts, e.citations...)...)
	return f
}
