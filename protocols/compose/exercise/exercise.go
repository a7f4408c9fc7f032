// Package exercise grades system designs. An exercise fixes the visitors, the load, the audit, the prices and the minimum work, and the
// learner declares parts and services. A grade is a series of runs whose faults are derived from the design.
// web/docs/users/writing-exercises.md describes the method.
//
//	submission, err := exercise.Find("checkout").Submit(text, exercise.DefaultSeed)
//	for i := range submission.Runs() {
//		result := submission.Run(i)
//	}
//
// Designs differ, so no fixed scenario can test them. [Exercise.Submit] first traces the flow: the services, parts and writes that
// the visitors' requests can reach. From that it writes the audit's handler, and lists the trials. A trial is one run, with its load,
// its faults and the targets that apply to it. A driver plays it, choosing victims as it goes, such as a part's current leader, and
// records what it did as scenario lines, so that the learner can replay the run.
//
// For example, a checkout whose api writes to a replicated database db gets, among others, the trials "No faults", "An instance of
// api crashes", "The database is down for 10 s" and "db’s leader is cut off, then crashes". Adding a queue adds a failover of the queue.
package exercise

import (
	"strings"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// An Exercise is a design problem with measurable targets.
type Exercise struct {
	Name, Title string
	Summary     string    // one sentence, for lists
	Keywords    []string  // for search
	Brief       []string  // paragraphs; `backticks` mark scenario text
	Targets     []*Target // the last is the budget
	Hints       []string
	Discussion  []string // paragraphs about the reference design

	routes   []route
	visitors string              // their handlers, with {ROUTE} for the service and route to ask
	load     []string            // of the starting text
	fixed    map[string][]string // by engine: settings that the learner can't choose
	record   *record             // nil if nothing is audited
	trials   func(*flow, inventory) []trial

	loadPercent int    // 0 unless a spec has scaled the load
	unscaled    string // a kind of visit whose rate is part of the problem
}

// A route is a kind of request that the design has to handle.
type route struct {
	name string
	work string // the least that its handler works
}

// A Target is a bound on a goal of the scenario language.
type Target struct {
	Name  string // in a spec
	Title string
	Bound string // as on an expect line: ">= 95%"

	goal   string          // or the name of a finding
	window engine.Duration // unless 0, it has to be met in every window of this length
	safety bool            // any other bound would accept a wrong result, or reject a correct one
}

// All lists the exercises in the order in which they are offered.
func All() []*Exercise { return []*Exercise{checkout(), ticketSale(), rateLimiter(), urlShortener()} }

// Find returns the exercise with a name, or nil.
func Find(name string) *Exercise {
	for _, e := range All() {
		if e.Name == name {
			return e
		}
	}
	return nil
}

// providerTime is how long a payment provider takes to charge a card.
const providerTime = "network-time=50ms..100ms"

// slowDatabases fixes the CPU time that every kind of database spends on a client's message.
func slowDatabases(serves string) map[string][]string {
	setting := []string{"serves=" + serves}
	return map[string][]string{"cassandra": setting, "replication": setting, "transactions": setting}
}

func target(name, title, bound, goal string) *Target {
	return &Target{Name: name, Title: title, Bound: bound, goal: goal, safety: bound == "= 0"}
}

func inEvery(seconds engine.Duration, name, title, bound, goal string) *Target {
	return &Target{Name: name, Title: title, Bound: bound, goal: goal, window: seconds * engine.Second}
}

func budgetTarget(budget int) *Target {
	title := say.Sprintf("Budget, at %d a server and %d a service instance", plan.DefaultPartOptions().Price, design.DefaultOptions().Price)
	return &Target{Name: "budget", Title: title, Bound: say.Sprintf("<= %d", budget), goal: "cost"}
}

// Start returns the text that a learner starts from: the visitors, their load, and a service that does no more than the minimum work.
func (e *Exercise) Start() string {
	service := "service api\n"
	for _, r := range e.routes {
		service += "  on " + r.name + "\n    work " + r.work + "\n"
	}
	return e.scenario(e.Title, service)
}

// Reference returns the text of a design that passes.
func (e *Exercise) Reference() string {
	return e.scenario(e.Title+": the reference design", referenceDesign(e.Name))
}

// scenario completes declarations whose service api handles all routes.
func (e *Exercise) scenario(title, declarations string) string {
	var asks []string
	for _, r := range e.routes {
		asks = append(asks, "api "+r.name)
	}
	return "# Title: " + clip(title) + "\n" + systemLine(DefaultSeed) + "\n" + declarations + "\n" + e.declareVisitors("people", asks) + "\n" + strings.Join(e.load, "\n") + "\n"
}

func systemLine(seed uint64) string { return say.Sprintf("system seed=%d latency=300us..700us", seed) }

// declareVisitors writes the visitors' declaration. asks has the service and its route for each of the exercise's routes.
func (e *Exercise) declareVisitors(name string, asks []string) string {
	text := e.visitors
	for i, r := range e.routes {
		text = strings.ReplaceAll(text, "{"+r.name+"}", asks[i])
	}
	return "visitors " + name + text + "\n"
}
