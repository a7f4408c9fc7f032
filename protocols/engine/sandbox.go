package engine

// A Sandbox is a protocol's playground page: a healthy cluster that is already running, a few settings and some incidents.
type Sandbox struct {
	// Question is what a visitor can find out here, in at most 48 characters: "Can an acknowledged record be lost?"
	Question string

	// Scenario starts a healthy cluster under a light load that never ends. It has no run, at or expect lines, and must be valid with every
	// choice of the Settings.
	Scenario string

	// Probe is a command for a Scenario whose load does end: "propose value=probe". After the run, a copy of it gives the command to
	// every running node that takes it. The verdict is not good unless one of them succeeds.
	Probe string

	Settings  []Setting  // up to 6
	Incidents []Incident // up to 10; the first should answer the Question

	// RewindReason tells the reader why a missed incident has to rewind the run: "A chosen value never changes". It is optional.
	RewindReason string

	// Warmup is how long the cluster needs to reach its steady state. The page opens at that time.
	Warmup Duration
	// Settle is how long the effects of an incident take to play out. Playback stops that long after the last one, and shows the outcome.
	Settle Duration

	// Fixes are changes to the cluster line that may prevent harm or an outage, best first: "acks=all min-insync-replicas=2". After a run
	// whose verdict is not good, the page tries them, and offers the first with which the same faults get a better one.
	Fixes []string
}

// A Setting is one of the few settings that a sandbox shows.
type Setting struct {
	Param   string   // its name in a cluster line: a parameter, a role for its node count, or a setting of the simulator
	Name    string   // its name in the real system: "min.insync.replicas"
	Choices []string // in scenario syntax and in order; they include the value that the Scenario starts with

	// Size says that it divides the data or the work, as a number of partitions does. Another value could avoid a fault only by chance, so
	// it is never offered as a fix. That also holds for a node count, which needs no mark.
	Size bool
}

// An Incident is a fault, or a repair, that takes one press.
type Incident struct {
	Title string // an imperative of at most 20 characters: "Kill the leader"
	// Chapter is the title of the chapter that it begins, as a clause. % stands for the first node that its actions name: "% crashes".
	Chapter string
	// Icon is the action whose icon the button shows: crash, restart, pause, cut, heal, slow, load, add, remove, skew, disk or command.
	Icon string

	// Lines returns the actions that cause it, in scenario syntax, or nil while it does not apply. It picks nodes by their role and state,
	// so that it works with any settings.
	Lines func(s *Snapshot) []string
	// When, if set, ties the incident to a phase of the protocol. After a press, the run goes on until When holds and Lines applies, and
	// the actions happen there. If that takes longer than the sandbox's Settle, the incident is refused.
	When func(s *Snapshot) bool
	// Missed, if set, reports that the phase for the incident is over for good, as in a protocol that decides only once. A press then
	// rewinds the run to one Warmup after its last action, provided that the incident applies there and is not missed there too.
	Missed func(s *Snapshot) bool

	// After is the title of an earlier fault that makes this one more dangerous. The table of all incidents gets a further row, in which
	// this incident follows that one.
	After string

	// Caveat states an assumption on which its outcome depends, in a sentence or two. The table of all incidents shows it.
	Caveat string

	// Interactive says that it only prepares a run that the reader then steps through, so it has no verdict by itself.
	Interactive bool

	// Question replaces the sandbox's as the page's headline, from this incident on. It has at most 52 characters, and is optional.
	Question string
	// Repairs says that it ends a fault. The end card offers the first such incident that applies.
	Repairs bool
	// Compare lists the same fault in other protocols' sandboxes. The end card links to them.
	Compare []Comparison
}

// A Comparison is an incident of another protocol's sandbox.
type Comparison struct {
	Label    string // completes "Same crash" or "Same fault": "under 3PC"
	Protocol string
	Incident string // its title
}
