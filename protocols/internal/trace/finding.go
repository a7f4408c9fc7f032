package trace

// A Severity says what a finding means for the verdict.
type Severity uint8

// The severities.
const (
	Failure    Severity = iota
	NotChecked          // the run has no verdict, which says nothing about the node
)

// EvidenceMax is the most citations that a finding has.
const EvidenceMax = 8

// A Finding is one thing that is wrong with a run.
type Finding struct {
	Severity Severity

	// Kind is a few fixed words that start with a lower-case ASCII letter, such as "lost value". It is the verdict's title, and a
	// shortened run must have the same one.
	Kind string
	Text string // one sentence, without its period, that gives the facts: who, which value, and what was expected

	// Hint is at most two sentences that say what the evidence suggests is wrong with the node. It claims only what the run shows.
	Hint string
	// Rule quotes or paraphrases the rule of the protocol that was broken, and Lesson is the name of the lesson that teaches it.
	Rule, Lesson string
	// Symptom says what the user's own test made of the run, in whole sentences.
	Symptom string
	// Detail has further lines as the node printed them, such as a stack trace.
	Detail string

	Evidence []Citation // the messages at fault, in order of time
}

// A Citation points at one end of a message, or else at a step.
type Citation struct {
	Message int    // its ID, or 0
	Step    int    // the index of a step, if Message is 0; a citation with neither is left out
	Landed  bool   // its arrival or loss is meant, and not its sending; the message is not InFlight
	Text    string // one sentence in the present tense, with its period, that makes sense without the message
}

// Step returns the index of the step that a citation points at.
func (r *Run) Step(c Citation) int {
	if c.Message == 0 {
		return c.Step
	}
	if c.Landed {
		return r.Message(c.Message).Landed
	}
	return r.Message(c.Message).Sent
}
